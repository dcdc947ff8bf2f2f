/** Collects the daemons that end by themselves with an error. */

import { isDaemonRole } from '../../plugin/loading/registry.ts';
import type { AbortResult } from '../../result/result.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { Collector } from './collector.ts';

export function abortsCollector(): Collector {
  const aborts: AbortResult[] = [];
  return {
    attach({ timeline, registry, view }) {
      timeline.on(EVENT_KIND.exited, ({ lane, time, data }) => {
        const [role, code] = [data.program, Number(data.code)];
        // A JVM that is stopped by the signal N returns 128 + N.
        const isError = (code >= 1 && code <= 127) || code === 255;
        if (isError && isDaemonRole(registry, role))
          aborts.push({ host: view.hostOf(lane), role, atMs: time / 1_000 });
      });
    },
    collect: () => ({ result: { aborts } }),
  };
}
