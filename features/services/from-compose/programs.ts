/** Groups services into programs, so that a selector such as `leader Etcd` covers all members of one service. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { SELECTOR_KEYWORDS } from '../../../core/plugin/matchers/selector.ts';
import {
  describingText,
  findKnownService,
  type KnownService,
  type KnownSetup,
  type StarterPrograms,
  setUpKnownService,
} from './known-services.ts';
import { type Conversion, type ConvertedService, repositoryName } from './service.ts';
import {
  formatMillis,
  inImage,
  joinCommand,
  type Places,
  type Plain,
  settingsOf,
} from './settings.ts';

/** A word that stands where a host can: alone, or before a port. */
const HOST_LIKE = /^[\w.-]*\d$|[\w.-]+(?=:\d)/g;
const MIN_READY_WITHIN_MS = 120_000;

export interface ProgramGroup {
  readonly name: string;
  readonly services: readonly ConvertedService[];
  readonly known: KnownSetup | undefined;
  /** Its entry under `programs`. */
  readonly keys: Plain;
  readonly readyWithinMs: number;
  /** The client that runs the healthcheck. A poll's answer may be stale, and a leader check takes the poll's place. */
  readonly healthClient: string | undefined;
}

export interface ConvertedPrograms {
  readonly groups: readonly ProgramGroup[];
  readonly clients: Readonly<Record<string, Plain>>;
}

export interface ProgramContext extends Conversion {
  readonly places: Places;
  readonly starter: StarterPrograms;
  /** Those of the built-in plugins, which no program may have. */
  readonly roleNames: readonly string[];
}

export function convertPrograms(
  services: readonly ConvertedService[],
  context: ProgramContext,
): ConvertedPrograms {
  const known = setUpKnownServices(services, context);
  const clients: Record<string, Plain> = {};
  for (const { setup, members } of known.values())
    Object.assign(clients, clientsOf(setup, members, context.places));

  const takenNames = [...SELECTOR_KEYWORDS, ...context.roleNames, ...Object.keys(clients)];
  const keyOf = (service: ConvertedService) =>
    known.get(service)?.program ??
    JSON.stringify(
      service.isJob ? service.name : [stemOf(service), service.image, pollOf(service)],
    );

  const groups = groupBy(services, keyOf).map((members): ProgramGroup => {
    const first = members[0]!;
    const { program, setup } = known.get(first) ?? {};
    const name = freeName(program ?? programName(first), takenNames);

    const checked = members.filter(({ healthcheck }) => healthcheck);
    const healthClient =
      checked.length > 0 && !first.isJob ? freeName(`${name}Health`, takenNames) : undefined;
    if (healthClient) clients[healthClient] = healthProgram(checked, context.places);

    const patienceMs = checked.map(({ healthcheck }) => healthcheck!.patienceMs);
    const readyWithinMs = Math.max(MIN_READY_WITHIN_MS, ...patienceMs);
    const stateKeys = setup?.keys ?? (first.isJob ? undefined : healthKeys(first));
    const keys = {
      ...settingsOf(members, context.places),
      ...(stateKeys && { ...stateKeys, 'ready-within': formatMillis(readyWithinMs) }),
    };
    return {
      name,
      services: members,
      known: setup,
      keys: inImage(first.image, keys, context.places),
      readyWithinMs,
      healthClient,
    };
  });
  return { groups, clients };
}

interface KnownMembers {
  readonly program: string;
  readonly members: readonly ConvertedService[];
  readonly setup: KnownSetup;
}

function setUpKnownServices(
  services: readonly ConvertedService[],
  context: ProgramContext,
): Map<ConvertedService, KnownMembers> {
  const { remarks, starter } = context;
  const textOf = new Map(services.map((service) => [service, describingText(service, context)]));
  const projectText = [...textOf.values()].join('\n');
  const kindOf = (service: ConvertedService): KnownService | undefined =>
    service.isJob ? undefined : findKnownService(service, textOf.get(service)!);

  const known = new Map<ConvertedService, KnownMembers>();
  for (const kind of unique(services.flatMap((service) => kindOf(service) ?? []))) {
    const members = services.filter((service) => kindOf(service) === kind);
    const texts = members.map((service) => textOf.get(service)!);
    const setup = setUpKnownService(kind, { services: members, texts, projectText, starter });

    const code = typeof setup === 'string' ? setup : setup.remark;
    if (code) remarks.push({ code, subject: members[0]!.name, at: members[0]!.at });
    if (typeof setup === 'string') continue;
    for (const service of members) known.set(service, { program: kind.program, members, setup });
  }
  return known;
}

function clientsOf(
  { clients = {}, loginOf }: KnownSetup,
  [first]: readonly ConvertedService[],
  places: Places,
): Record<string, Plain> {
  const { env, 'env-file': envFiles } = loginOf ? settingsOf([loginOf], places) : ({} as Plain);
  const login = { ...(envFiles ? { 'env-file': envFiles } : {}), ...(env ? { env } : {}) };
  return Object.fromEntries(
    Object.entries(clients).map(([name, keys]) => [
      name,
      inImage(first!.image, { ...keys, ...login }, places),
    ]),
  );
}

/** Members whose healthchecks differ only in their own name can share a poll. */
function pollOf({ healthcheck, hosts }: ConvertedService): string | undefined {
  const [host, replica] = hosts;
  const generalized = (word: string) =>
    word.replace(HOST_LIKE, (name) => (name === host!.name && !replica ? '${{ host }}' : name));
  return healthcheck && joinCommand(healthcheck.argv.map(generalized));
}

/** Only the exit status counts, so any answer means healthy. Docker's `interval` would only make a test slower. */
function healthKeys(service: ConvertedService): Plain | undefined {
  if (!service.healthcheck) return undefined;
  const timeout = formatMillis(service.healthcheck.timeoutMs);
  return {
    poll: { command: pollOf(service), every: '1s', timeout },
    states: { healthy: { matches: '^' } },
  };
}

function healthProgram(services: readonly ConvertedService[], places: Places): Plain {
  const [shared, ...others] = services.map(pollOf);
  const hosts = services.flatMap((service) =>
    pollOf(service) === shared
      ? []
      : service.hosts.map(({ name }) => [name, { entrypoint: pollOf(service) }]),
  );
  const differs = others.some((command) => command !== shared);
  const keys = { entrypoint: shared, ...(differs && { hosts: Object.fromEntries(hosts) }) };
  return inImage(services[0]!.image, keys, places);
}

/** Returns `consul-server` for `consul-server2`. */
function stemOf({ name }: ConvertedService): string {
  return name.replace(/\d+/g, '');
}

/** A stem such as the `n` of `n1` says less than the image does. */
function programName(service: ConvertedService): string {
  const stem = service.isJob ? service.name : stemOf(service);
  const text = /[a-z]{2}/i.test(stem) ? stem : repositoryName(service.image);
  const parts = text.match(/[a-z][a-z\d]*/gi) ?? ['service'];
  return parts.map((part) => part[0]!.toUpperCase() + part.slice(1)).join('');
}

/** Adds the result to `taken`. Names that differ only in case are the same. */
export function freeName(wanted: string, taken: string[]): string {
  const isTaken = (name: string) =>
    taken.some((other) => other.toLowerCase() === name.toLowerCase());
  let name = wanted;
  for (let number = 2; isTaken(name); number++) name = `${wanted}${number}`;
  taken.push(name);
  return name;
}
