/** Defines a service for the program that has a `workload`, so that `assess` and `explore` can run its clients. */

import { loadModel, type ProgramPlan, type WorkloadPlan } from '../../../core/plugin/guest.ts';
import {
  type ClusterPlan,
  defineWorkload,
  type HandOver,
  type PluginDefinition,
  t,
} from '../../../core/plugin/index.ts';
import { leadingStatesOf } from '../role.ts';
import { Clients } from './clients.ts';

/** Election attempts allowed per host. Each attempt elects the target with a probability of at least 1 / hosts. */
const ROUNDS_PER_HOST = 8;

const WORKLOAD = 'node/clients';

export function serviceOf(
  programs: readonly ProgramPlan[],
): Pick<PluginDefinition, 'workloads' | 'service' | 'storms'> {
  const served = programs.find(({ workload }) => workload);
  if (!served?.workload) return {};
  const { name } = served;
  const masters = programs.filter(
    (program) => program === served || leadingStatesOf(program).length > 0,
  );
  const entry = (cluster: ClusterPlan, options?: object) =>
    hostsOf(name, cluster).length > 0 ? { workload: WORKLOAD, ...options } : undefined;
  return {
    storms: {
      workloads: (cluster) => ({
        clients: entry(cluster, hostsOf(name, cluster).length > 1 ? { staying: true } : {}),
      }),
    },
    workloads: { clients: workloadOf(served, served.workload) },
    service: {
      name,
      masters: Object.fromEntries(masters.map((program) => [program.name, 'one'])),
      workload: (cluster) => entry(cluster),
      handOver: (wanted, cluster) => handOver(wanted, programs, cluster),
    },
  };
}

const SHARED_OBJECT =
  'operations without a key would disturb the history of another workload: list all hosts in one';

function workloadOf({ name, http }: ProgramPlan, plan: WorkloadPlan) {
  const hasKeys = plan.operations.every(({ fields }) => fields.includes('key'));
  return defineWorkload({
    summary:
      'Sends the operations of the cluster file, and checks that their history is linearizable',
    options: {
      clients: t.int({
        about: 'the number of clients on each host',
        min: 1,
        default: `${plan.clients}`,
      }),
      keys: t.int({ about: 'the number of keys', min: 1, default: `${plan.keys}` }),
      every: t.duration({
        about: "the average pause between a client's operations",
        positive: true,
        default: `${plan.every}us`,
      }),
      timeout: t.duration({
        about: 'how long a client waits for a response',
        positive: true,
        default: `${plan.timeout}us`,
      }),
      servers: t.list(t.host(), {
        about: 'the hosts that clients send requests to; default: all hosts with the role',
        optional: true,
      }),
      staying: t.bool({
        about: 'adds one client pinned to each server',
        optional: true,
      }),
    },
    example: { workload: WORKLOAD },
    model: () => loadModel(plan.model),
    fromCluster: (_, cluster) => ({ servers: hostsOf(name, cluster) }),
    // Other servers may be another cluster, whose only object is not shared.
    placeOfKeys: ({ servers = [] }) => (hasKeys ? '' : servers.toSorted().join()),
    async main(sys, { clients, keys, every, timeout, servers = [], staying }, operations) {
      if (servers.length === 0) return sys.fail(1, `no host has the role ${name}`);
      if (!hasKeys && operations.keySuffix !== '') return sys.fail(1, SHARED_OBJECT);
      const settings = { plan, port: http, servers, keys, everyMs: every, timeoutMs: timeout };
      await new Clients(sys, operations, settings).run(clients, staying ? servers : []);
      return 0;
    },
  });
}

function hostsOf(role: string, { hosts }: ClusterPlan): string[] {
  return hosts.filter(({ roles }) => roles.includes(role)).map(({ name }) => name);
}

/** Pauses each leader until the wanted host is elected. Stopping all other hosts would leave no majority. */
function handOver({ role, to }: HandOver, programs: readonly ProgramPlan[], cluster: ClusterPlan) {
  const states = leadingStatesOf(programs.find(({ name }) => name === role)!);
  const hosts = hostsOf(role, cluster);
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
