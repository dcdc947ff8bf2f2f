/** Defines a service for the program that has a `workload`, so that `assess` and `explore` can run its clients. */

import {
  hasKnownWorkload,
  hostsWithRole,
  isCollectionName,
  knownWorkloadName,
  loadModel,
  mainWorkloadOwner,
  NO_MODEL,
  type ProgramPlan,
  sharedWorkload,
  TIMED_OUT,
  type WorkloadPlan,
} from '../../../core/plugin/guest.ts';
import type {
  ClusterPlan,
  PluginDefinition,
  System,
  WorkloadDefinition,
} from '../../../core/plugin/index.ts';
import type { HandOver } from '../../../core/plugin/internal.ts';
import { leadingStatesOf } from '../role.ts';
import { adapterInvariant, requireAdapter, startAdapter } from './adapter.ts';
import { outcomeOf } from './answers.ts';
import { Login } from './login.ts';
import { send } from './send.ts';

/** Election attempts allowed per host. Each attempt elects the target with a probability of at least 1 / hosts. */
const ROUNDS_PER_HOST = 8;

const WORKLOAD = 'node/clients';
const TIMEOUTS = 'requests that a running, reachable server did not answer within `timeout`';

export function serviceOf(
  programs: readonly ProgramPlan[],
): Pick<PluginDefinition, 'workloads' | 'service' | 'storms' | 'invariants'> {
  const served = mainWorkloadOwner(programs);
  if (!served?.workload) return {};

  const { name, workload } = served;
  const adapter = programs.find((program) => program.name === workload.adapter);
  const masters = programs.filter(
    (program) => program === served || leadingStatesOf(program).length > 0,
  );
  const entry = (cluster: ClusterPlan, options?: object) =>
    hostsWithRole(name, cluster).length > 0 ? { workload: WORKLOAD, ...options } : undefined;
  const ofKnownStores = programs
    .filter(hasKnownWorkload)
    .map((store) => [knownWorkloadName(store.name), workloadOf(store, store.workload!, undefined)]);

  return {
    storms: {
      workloads: (cluster) => ({
        clients: entry(cluster, hostsWithRole(name, cluster).length > 1 ? { staying: true } : {}),
      }),
    },
    workloads: {
      clients: workloadOf(served, workload, adapter),
      ...Object.fromEntries(ofKnownStores),
    },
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
  const { model, operations, firstValue, login, mustAnswer = false } = plan;
  const logins = new WeakMap<System, Login>();
  // An application may redirect to its login page, whose status of 200 would look like a success.
  const followsRedirects = firstValue === undefined && !login && model !== NO_MODEL;
  const context = { model, firstValue, isReal: command !== undefined };

  const shared = sharedWorkload({
    role: name,
    model,
    operations,
    firstValue,
    defaults: plan,
    pinsByDefault: isCollectionName(model),
    offersBursts: true,
    loadModel,
    async perform(sys, request) {
      const operation = operations.find((known) => known.name === request.op)!;
      const recipient = adapter ? { server: '127.0.0.1', port: adapter.http } : { port: http };
      const target = { ...request, ...recipient, followsRedirects };

      const ownLogin = login && logins.getOrInsertComputed(sys, () => new Login(sys, login));
      const session = await ownLogin?.open(target);
      const answer =
        session && 'why' in session
          ? session
          : await send(sys, operation, { ...request }, { ...target, session });
      if (adapter && 'why' in answer) requireAdapter(sys, adapter);

      const outcome = outcomeOf(answer, operation, context);
      if (outcome.end === 'acknowledged' || !ownLogin) return outcome;

      ownLogin.onFailure(answer);
      return { ...outcome, why: ownLogin.withoutSecrets(outcome.why) };
    },
  });

  return {
    ...shared,
    ...(adapter && { prepare: (sys) => startAdapter(sys, adapter) }),
    countsTimeouts: true,
    measures: { [TIMED_OUT]: { about: TIMEOUTS, unit: 'count', isHarm: mustAnswer } },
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
