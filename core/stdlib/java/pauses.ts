/** The JVM pause monitor of Hadoop and ZooKeeper, which logs when a short sleep takes too long. */

import type { System } from '../../simulator/host/system.ts';

/** Subtracted from each pause: on average, this much of it overlaps the monitor's sleep and goes unmeasured. */
const UNNOTICED_MS = 250;

export function monitorPauses(
  sys: System,
  limits: () => { readonly infoMs: number; readonly warnMs: number },
  log: (level: 'info' | 'warn', text: string) => void,
): void {
  sys.onPause((pausedMs) => {
    const { infoMs, warnMs } = limits();
    const ms = Math.round(pausedMs) - UNNOTICED_MS;
    if (ms <= Math.min(infoMs, warnMs)) return;
    const text = `Detected pause in JVM or host machine (eg GC): pause of approximately ${ms}`;
    log(ms > warnMs ? 'warn' : 'info', text);
  });
}
