/** The background work of an active NameNode: block replication, and recovery of abandoned files. */

import { LeaseMonitor } from './lease-monitor.ts';
import type { Namesystem } from './namesystem.ts';

/** Starts the background work once the edit log is writable. Returns a function that stops the work. */
export function startActiveWork(ns: Namesystem): () => void {
  const { blocks, settings, sys } = ns;
  const leases = new LeaseMonitor(ns);

  let isActive = true;
  const every = (periodMs: number, work: () => Promise<void>): void => {
    sys.timer(periodMs, () => {
      if (isActive) void work().then(() => every(periodMs, work));
    });
  };

  blocks.inTransition = false;
  blocks.safeMode.review();
  ns.leases.renewAll();
  every(settings.redundancyIntervalMs, () => ns.locked(() => blocks.monitor.work()));
  every(settings.leaseRecheckMs, () => leases.check());

  return () => {
    isActive = false;
    blocks.active = false;
    blocks.redundancy.clear();
  };
}
