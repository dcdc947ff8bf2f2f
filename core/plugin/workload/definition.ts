/** Defines the workload that real processes, Node programs and plugins share. */

import type { ClusterPlan } from '../cluster-plan.ts';
import type { WorkloadDefinition } from '../declarations/workload.ts';
import { ALLOWANCES, type AllowedAnomaly, isCollectionName } from '../history/collections/types.ts';
import type { Model } from '../history/model.ts';
import type { ModelName } from '../history/models.ts';
import { t } from '../values/types.ts';
import { runClients } from './clients.ts';
import { NO_MODEL, type ServiceClient } from './operations.ts';
import { Requests } from './requests.ts';

/** What a scenario gets unless it sets the option. Durations are in microseconds. */
export interface ClientDefaults {
  readonly clients: number;
  readonly keys: number;
  readonly every: number;
  readonly timeout: number;
  readonly allow?: readonly AllowedAnomaly[] | undefined;
  readonly 'catch-up'?: number | undefined;
}

export const CLIENT_DEFAULTS = { clients: 3, keys: 3, every: 1_000_000, timeout: 2_000_000 };
const CATCH_UP_US = 10_000_000;

/** The options that only `set` and `append` have. */
export const COLLECTION_OPTIONS = {
  allow: t.list(t.oneOf(...ALLOWANCES), {
    about: 'with `set` or `append`: the anomalies that the service may have',
    optional: true,
  }),
  'catch-up': t.duration({
    about: 'with `set` or `append`: the pause before the final reads; default: `10s`',
    // A workload has five minutes to end, and may pause twice.
    maxSeconds: 90,
    optional: true,
  }),
};

const BURST_OPTIONS = {
  bursts: t.bool({
    about:
      'follows each successful write with more, without a pause; not for queues or custom models',
    optional: true,
  }),
};

const SHARED_OBJECT =
  'operations without a key would disturb the history of another workload: list all hosts in one';

interface SharedWorkload extends ServiceClient {
  /** The role of the servers. */
  readonly role: string;
  readonly defaults: ClientDefaults;
  /** Whether several servers get pinned clients unless the scenario says otherwise. */
  readonly pinsByDefault: boolean;
  /** Adds the option `bursts`. A plugin's workload lacks it, since the plugin may have given that name another meaning. */
  readonly offersBursts?: boolean;
  /** Needed if `model` may be a script. */
  loadModel?(name: string): Promise<Model>;
}

export function sharedWorkload(service: SharedWorkload): WorkloadDefinition {
  const { role, model, defaults, pinsByDefault, offersBursts = false } = service;
  const hasKeys = service.operations.every(({ fields }) => fields.includes('key'));
  const collectionOptions = isCollectionName(model) ? COLLECTION_OPTIONS : {};
  const options = {
    ...clientOptions(defaults),
    ...((offersBursts ? BURST_OPTIONS : {}) as typeof BURST_OPTIONS),
    ...(collectionOptions as typeof COLLECTION_OPTIONS),
  };

  const definition: WorkloadDefinition<typeof options> = {
    summary: `Sends random operations to ${role}, and checks their history`,
    options,
    example: {},
    ...(model === NO_MODEL
      ? { countsLosses: false, isWrite: () => false }
      : { model: ({ allow = defaults.allow }) => modelOf(service, allow) }),
    serverRole: role,
    fromCluster: (_, cluster) => ({ servers: hostsWithRole(role, cluster) }),
    // A model without keys has one object per cluster. Workloads with different servers may use different clusters.
    placeOfKeys: ({ servers = [] }) => (hasKeys ? '' : servers.toSorted().join()),
    async main(sys, given, operations) {
      const { clients, keys, every: everyMs, timeout: timeoutMs, servers = [] } = given;
      if (servers.length === 0) return sys.fail(1, `no host has the role ${role}`);
      const sharesObject = model !== NO_MODEL && !hasKeys && operations.keySuffix !== '';
      if (sharesObject) return sys.fail(1, SHARED_OBJECT);

      const catchUpMs = given['catch-up'] ?? (defaults['catch-up'] ?? CATCH_UP_US) / 1_000;
      // Each order of concurrent enqueues is another state, so bursts would make a queue's history too hard to check.
      const hasBursts = offersBursts && given.bursts === true && model !== 'queue';
      const settings = { service, servers, keys, everyMs, timeoutMs, catchUpMs, hasBursts };
      const pinsClients = given.staying ?? (pinsByDefault && servers.length > 1);
      const pinnedServers = pinsClients ? servers : [];

      await runClients(new Requests(sys, operations, settings), clients, pinnedServers);
      return 0;
    },
  };
  return definition;
}

function modelOf(service: SharedWorkload, allow: ClientDefaults['allow']) {
  const { model } = service;
  if (isCollectionName(model)) return { collection: model, allow };
  return service.loadModel?.(model) ?? (model as ModelName);
}

function clientOptions({ clients, keys, every, timeout }: ClientDefaults) {
  return {
    clients: t.int({ about: 'the number of clients on each host', min: 1, default: `${clients}` }),
    keys: t.int({ about: 'the number of keys', min: 1, default: `${keys}` }),
    every: t.duration({
      about: "the average pause between a client's operations",
      positive: true,
      default: `${every}us`,
    }),
    timeout: t.duration({
      about: 'how long a client waits for a response',
      positive: true,
      default: `${timeout}us`,
    }),
    servers: t.list(t.host(), {
      about: 'the hosts that clients send requests to; default: all hosts with the role',
      optional: true,
    }),
    staying: t.bool({ about: 'adds one client pinned to each server', optional: true }),
  };
}

export function hostsWithRole(role: string, { hosts }: ClusterPlan): string[] {
  return hosts.filter(({ roles }) => roles.includes(role)).map(({ name }) => name);
}
