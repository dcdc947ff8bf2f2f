/** Defines a service for the program that has a `workload`, so that `assess` and `explore` can run its clients. */

import {
  hostsWithRole,
  isCollectionName,
  loadModel,
  type ProgramPlan,
  sharedWorkload,
  type WorkloadPlan,
} from '../../../core/plugin/guest.ts';
import type {
  ClusterPlan,
  PluginDefinition,
  WorkloadDefinition,
} from '../../../core/plugin/index.ts';
import type { HandOver } from '../../../core/plugin/internal.ts';
import { leadingStatesOf } from '../role.ts';
import { adapterInvariant, requireAdapter, startAdapter } from './adapter.ts';
import { outcomeOf } from './answers.ts';
import { send } from './send.ts';

/** Election attempts allowed per host. Each attempt elects the target with a probability of at least 1 / hosts. */
const ROUNDS_PER_HOST = 8;

const WORKLOAD = 'node/clients';

export function serviceOf(
  programs: readonly ProgramPlan[],
): Pick<PluginDefinition, 'workloads' | 'service' | 'storms' | 'invariants'> {
  const served = programs.find(({ workload }) => workload);
  if (!served?.workload) return {};

  const { name, workload } = served;
  const adapter = programs.find((program) => program.name === workload.adapter);
  const masters = programs.filter(
    (program) => program === served || leadingStatesOf(program).length > 0,
  );
  const entry = (cluster: ClusterPlan, options?: object) =>
    hostsWithRole(name, cluster).length > 0 ? { workload: WORKLOAD, ...options } : undefined;

  return {
    storms: {
      workloads: (cluster) => ({
        clients: entry(cluster, hostsWithRole(name, cluster).length > 1 ? { staying: true } : {}),
      }),
    },
    workloads: { clients: workloadOf(served, workload, adapter) },
    ...(adapter && { invariants: { adapter: adapterInvariant(adapter) } }),
    service: {
      name,
      masters: Object.fromEntries(masters.map((program) => [program.name, 'one'])),
      workload: (cluster) => entry(cluster),
      handOver: (wanted, cluster) => handOver(wanted, programs, cluster),
    },
  };
}

function workloadOf(
  { name, http, command }: ProgramPlan,
  plan: WorkloadPlan,
  adapter: ProgramPlan | undefined,
): WorkloadDefinition {
  const { model, operations } = plan;
  const shared = sharedWorkload({
    role: name,
    model,
    operations,
    defaults: plan,
    pinsByDefault: isCollectionName(model),
    offersBursts: true,
    loadModel,
    async perform(sys, request) {
      const operation = operations.find((known) => known.name === request.op)!;
      const recipient = adapter ? { server: '127.0.0.1', port: adapter.http } : { port: http };
      const answer = await send(sys, operation, { ...request }, { ...request, ...recipient });
      if (adapter && 'why' in answer) requireAdapter(sys, adapter);
      return outcomeOf(answer, operation, { model, isReal: command !== undefined });
    },
  });

  return {
    ...shared,
    ...(adapter && { prepare: (sys) => startAdapter(sys, adapter) }),
    example: { workload: WORKLOAD },
  };
}

/** Pauses each leader until the wanted host is elected. Stopping all other hosts would leave no majority. */
function handOver({ role, to }: HandOver, programs: readonly ProgramPlan[], cluster: ClusterPlan) {
  const states = leadingStatesOf(programs.find(({ name }) => name === role)!);
  const hosts = hostsWithRole(role, cluster);
  const others = hosts.filter((host) => host !== to.name);
  const steps = [
    ...others.flatMap((host) =>
      states.map((state) => ({
        fault: 'pause',
        process: `${state} ${role}`,
        host,
        'if possible': true,
      })),
    ),
    { wait: '1s' },
    { expect: { cluster: 'led' }, within: '5m' },
    { heal: 'everything' },
    { wait: '2s' },
  ];

  return [
    { repeat: ROUNDS_PER_HOST * hosts.length, steps },
    { expect: { any: states.map((is) => ({ role, host: to.name, is })) } },
  ];
}
