/** Collects the members that end by themselves with an error. A client's exit status is only its answer. */

import { isDaemonRole } from '../../plugin/loading/registry.ts';
import type { AbortResult } from '../../result/result.ts';
import type { ClusterModel } from '../../scenario/model.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { Collector } from './collector.ts';

export function abortsCollector(): Collector {
  const aborts: AbortResult[] = [];
  /** By lane and pid: the workloads and all that they start. One program can be both the server and its client. */
  const clients = new Set<string>();

  return {
    attach({ timeline, registry, view, scenario }) {
      timeline.on(EVENT_KIND.started, ({ lane, pid, data }) => {
        if (registry.workloads.has(data.program) || clients.has(`${lane}/${data.ppid}`))
          clients.add(`${lane}/${pid}`);
      });

      timeline.on(EVENT_KIND.exited, ({ lane, pid, time, data }) => {
        if (clients.delete(`${lane}/${pid}`)) return;

        const [role, code] = [data.program, Number(data.code)];
        // A JVM that is stopped by the signal N returns 128 + N.
        const isError = (code >= 1 && code <= 127) || code === 255;
        if (isError && isDaemonRole(registry, role) && !isClientProgram(role, scenario.cluster))
          aborts.push({ host: view.hostOf(lane), role, atMs: time / 1_000 });
      });
    },
    collect: () => ({ result: { aborts } }),
  };
}

/** Every entry of `programs` is a role. It is only a client if no host has that role, and it declares no service. */
function isClientProgram(name: string, { programs = [], hosts }: ClusterModel): boolean {
  const program = programs.find((candidate) => candidate.name === name);
  if (!program || program.states || program.workload || program.http !== undefined) return false;
  return !hosts.some(({ roles }) => roles.includes(name));
}
