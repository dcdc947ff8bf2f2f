/**
 * Nodes and ApplicationMasters hold a lease, which each heartbeat renews. Leases are checked three times
 * per term, so an expiry is noticed up to a third of a term late.
 */

import { msg } from '../../../core/plugin/internal.ts';
import type { DaemonLoop, HadoopKey, HadoopProcess } from '../../hadoop-common/api.ts';

export const CHECKS_PER_TERM = 3;

export class LivenessMonitor {
  /** Node or attempt id -> the expiry time of its lease. */
  private readonly leases = new Map<string, number>();
  readonly termMs: number;

  constructor(
    private readonly process: HadoopProcess,
    readonly key: HadoopKey<number>,
    private readonly expired: (name: string) => void,
  ) {
    this.termMs = process.conf.read(key);
  }

  renew(name: string): void {
    this.leases.set(name, this.process.sys.clock.monotonic() + this.termMs);
  }

  /** The time since the last renewal; 0 without a lease. */
  silenceMs(name: string): number {
    const endMs = this.leases.get(name);
    return endMs === undefined ? 0 : this.process.sys.clock.monotonic() - (endMs - this.termMs);
  }

  forget(name: string): void {
    this.leases.delete(name);
  }

  async run(loop: DaemonLoop): Promise<void> {
    const { log, sys } = this.process;
    const limitMs = this.termMs;
    while (loop.running) {
      await loop.sleep(Math.floor(limitMs / CHECKS_PER_TERM));
      const now = sys.clock.monotonic();
      for (const [name] of [...this.leases].filter(([, endMs]) => loop.running && endMs < now)) {
        this.forget(name);
        const text = `Expired:${name} Timed out after ${Math.floor(limitMs / 1_000)} secs`;
        log.info('util.AbstractLivelinessMonitor', text);

        // Expires through a zero-delay timer, so that the trace shows the configuration key of the time-out.
        const awaits = name.includes(':') ? name.split(':')[0]! : [];
        sys.timer(0, () => this.expired(name), {
          label: `no heartbeat of ${name}`,
          description: msg`[no-heartbeat] a heartbeat from ${name}`,
          key: this.key.name,
          limitMs,
          awaits,
        });
      }
    }
  }
}
