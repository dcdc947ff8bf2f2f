/** `MemoryRMStateStore`: all state is lost when the ResourceManager exits or becomes standby. */

import type { StateBackend } from './state-backend.ts';

export class MemoryBackend implements StateBackend {
  private readonly records = new Map<string, Uint8Array>();

  async open(): Promise<void> {}

  async read(path: string): Promise<Uint8Array | undefined> {
    return this.records.get(path);
  }

  async list(path: string): Promise<readonly string[]> {
    const below = [...this.records.keys()].filter((key) => key.startsWith(`${path}/`));
    return below.map((key) => key.slice(path.length + 1)).filter((name) => !name.includes('/'));
  }

  async write(path: string, data: Uint8Array): Promise<void> {
    this.records.set(path, data);
  }

  async remove(path: string): Promise<void> {
    for (const key of [...this.records.keys()]) {
      if (key === path || key.startsWith(`${path}/`)) this.records.delete(key);
    }
  }

  async close(): Promise<void> {}
}
