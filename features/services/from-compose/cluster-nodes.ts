/** Writes the services as the sections of a cluster file. Each value has the place of its service, or of the user's addition. */

import { unique } from '../../../core/base/util/lists.ts';
import type {
  ComposedProgram,
  ServiceSettings,
} from '../../../core/plugin/declarations/containers.ts';
import type { MapEntry, MapNode, SourceNode, Span } from '../../../core/plugin/values/source.ts';
import { toSourceNode } from '../../../core/scenario/load/plain.ts';
import { formatFlow } from '../../../core/scenario/load/write-yaml.ts';
import { HOST_NAME_PATTERN } from '../../../core/scenario/validate/hosts.ts';
import { HOST_KEYS } from '../../../core/scenario/validate/program-image.ts';
import type { ComposeHost } from './attachments.ts';
import type { ProgramGroup } from './programs.ts';
import { type Plain, type PlannedService, type Reading, volumesOfClient } from './service.ts';
import { formatMillis, patienceMsOf } from './start-order.ts';

/** The additions that apply to one service, although others share its program. */
const PER_HOST_KEYS: readonly string[] = [...HOST_KEYS, 'args', 'env'];

export interface ComposedEntry {
  /** Under `programs`. */
  readonly entry: MapEntry;
  readonly image: string;
  readonly compose: ComposedProgram;
}

/** The program of the group, and its clients. */
export function programEntries(group: ProgramGroup, reading: Reading): ComposedEntry[] {
  const { name, services, known } = group;
  const first = services[0]!;
  const added = services.flatMap((service) => reading.additions.of(service.name).programEntries);
  const hasOwnStates = added.some(({ key }) => key === 'states');
  const hasKnownWorkload = !!known?.workload && !added.some(({ key }) => key === 'workload');

  const derived = entriesOf(first.at, {
    image: first.image,
    ...(!hasOwnStates && known?.keys),
    ...(hasKnownWorkload && { workload: known.workload }),
    'ready-within': formatMillis(
      Math.max(...services.map((service) => patienceMsOf(service, reading))),
    ),
  });
  const shared = added.filter(({ key }) => !PER_HOST_KEYS.includes(key));
  checkAgreement(shared, name, reading);
  const hosts = mapEntry(
    'hosts',
    first.at,
    services.flatMap((service) => hostEntries(service, reading)),
  );
  const entries = [
    ...new Map([...derived, ...shared, hosts].map((entry) => [entry.key, entry])).values(),
  ];

  const byHost = services.flatMap(({ hosts: names, settings }) =>
    names.map((host) => [host, settings]),
  );
  const compose = {
    services: Object.fromEntries(byHost),
    elsewhere: asClient(first.settings),
    hasKnownWorkload,
  };
  const knownClients = Object.entries(known?.clients ?? {}).map(([key, keys]) =>
    clientOf(known!.loginOf ?? first, mapEntry(key, first.at, entriesOf(first.at, keys))),
  );
  const ownClients = services.flatMap((service) =>
    reading.additions
      .of(service.name)
      .clients.map(({ key, keyAt, value }) =>
        clientOf(service, mapEntry(key, keyAt, [{ key: 'entrypoint', keyAt, value }])),
      ),
  );

  const isReplaced = ({ entry }: ComposedEntry) =>
    ownClients.some((own) => own.entry.key === entry.key);
  return [
    { entry: mapEntry(name, first.at, entries), image: first.image, compose },
    ...knownClients.filter((client) => !isReplaced(client)),
    ...ownClients,
  ];
}

function checkAgreement(entries: readonly MapEntry[], program: string, { project }: Reading): void {
  for (const { key, keyAt, value } of entries) {
    const first = entries.find((entry) => entry.key === key)!;
    if (formatFlow(first.value) !== formatFlow(value))
      project.input.report('cluster/services-differ', { key, program }, keyAt);
  }
}

function hostEntries({ name, hosts, at }: PlannedService, { additions }: Reading): MapEntry[] {
  const own = additions.of(name).programEntries.filter(({ key }) => PER_HOST_KEYS.includes(key));
  return own.length > 0 ? hosts.map((host) => mapEntry(host, at, own)) : [];
}

function clientOf(
  { image, settings, at }: PlannedService,
  { key, keyAt, value }: MapEntry,
): ComposedEntry {
  const entry = mapEntry(key, keyAt, [...entriesOf(at, { image }), ...(value as MapNode).entries]);
  return { entry, image, compose: { services: {}, elsewhere: asClient(settings) } };
}

function asClient(settings: ServiceSettings): ServiceSettings {
  const { name, user, workdir, variables } = settings;
  return {
    name,
    entrypoint: undefined,
    command: undefined,
    user,
    workdir,
    envFiles: [],
    variables,
    volumes: volumesOfClient(settings),
  };
}

export function hostEntry(
  { name, service, attachment, address }: ComposeHost,
  program: string,
): MapEntry {
  const names = unique(Object.values(attachment.networks).flat());
  const aliases = names.filter((alias) => alias !== name && HOST_NAME_PATTERN.test(alias));
  const roles = service.isJob ? undefined : program;
  return mapEntry(name, service.at, entriesOf(service.at, { roles, aliases, ip: address }));
}

export function restartPolicyNode({ definition, hosts, isJob, at }: PlannedService): SourceNode[] {
  const { restartPolicy: policy } = definition;
  if (!policy || isJob) return [];

  // Docker limits only the retries of `on-failure`.
  const retries = policy.when === 'on-failure' ? policy.retries : undefined;
  return [toSourceNode({ hosts, runtime: 'docker', restart: policy.when, retries }, at)];
}

export function mapEntry(key: string, at: Span, entries: readonly MapEntry[]): MapEntry {
  return { key, keyAt: at, value: { kind: 'map', entries, at } };
}

export function listEntry(key: string, at: Span, items: readonly SourceNode[]): MapEntry {
  return { key, keyAt: at, value: { kind: 'list', items, at } };
}

function entriesOf(at: Span, keys: Plain): readonly MapEntry[] {
  return (toSourceNode(keys, at) as MapNode).entries;
}
