/** The source `-` of `-put` and `-appendToFile`. Its data is written as it comes, so the file is open meanwhile. */

import type { System } from '../../../../core/plugin/index.ts';
import { joinBytes } from '../../../hadoop-common/api.ts';
import type { FileReader } from './file-system.ts';

/** Input that ends within this time is written in one piece, which costs fewer events. */
const GATHER_MS = 2_000;
const EXIT_CODES = { INT: 130, TERM: 143 } as const;

export class StandardInput implements FileReader {
  private parts: Uint8Array[] = [];
  private isEnded = false;
  private isGathering = true;
  private exitCode: number | undefined;
  private wake = (): void => {};

  private constructor(private readonly sys: System) {}

  static async open(sys: System): Promise<StandardInput> {
    const input = new StandardInput(sys);
    await input.gather();
    return input;
  }

  /** A signal ends the input, and then the process: the JVM's shutdown hook closes the file, and nothing more. */
  onWritten(): void {
    if (this.exitCode !== undefined) this.sys.exit(this.exitCode);
  }

  async read(_from: number, bytes: number): Promise<Uint8Array> {
    while (this.parts.length === 0 && !this.isEnded) await this.change();
    const all = this.parts.length === 1 ? this.parts[0]! : joinBytes(this.parts);
    this.parts = all.length > bytes ? [all.subarray(bytes)] : [];
    return all.subarray(0, bytes);
  }

  private async gather(): Promise<void> {
    const { sys } = this;
    const timer = sys.timer(GATHER_MS, () => this.wake());
    void this.receive();
    await this.change();
    timer.cancel();
    this.isGathering = false;

    for (const signal of this.isEnded ? [] : (['INT', 'TERM'] as const)) {
      sys.onSignal(signal, () => {
        if (this.isEnded) sys.exit(EXIT_CODES[signal]);
        this.exitCode = EXIT_CODES[signal];
        this.end();
      });
    }
  }

  private async receive(): Promise<void> {
    const { stdin } = this.sys;
    for (let part = await stdin.readSome(); part.length > 0; part = await stdin.readSome()) {
      if (this.isEnded) return;
      this.parts.push(part);
      if (!this.isGathering) this.wake();
    }
    this.end();
  }

  private end(): void {
    this.isEnded = true;
    this.wake();
  }

  private change(): Promise<void> {
    return this.sys.promise((resolve) => {
      this.wake = resolve;
    });
  }
}
