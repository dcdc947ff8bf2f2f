/** Groups services into programs, so that a selector such as `leader Etcd` covers all members of one service. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { builtInPluginOf } from '../../../core/plugin/loading/reserved.ts';
import { SELECTOR_KEYWORDS } from '../../../core/plugin/matchers/selector.ts';
import { describingText, findKnownService, setUpKnownService } from './known/recognise.ts';
import type { KnownService, KnownSetup } from './known/setup.ts';
import { freeName, type PlannedService, type Reading, repositoryName } from './service.ts';

/** A role of this name would take the selector `each member`. */
const RESERVED_NAMES = [...SELECTOR_KEYWORDS, 'member'];

const ROLE_NAME = /primary|master|leader|replica|standby|slave|secondary|follower/i;

export interface ProgramGroup {
  readonly name: string;
  readonly services: readonly PlannedService[];
  readonly known: KnownSetup | undefined;
}

export function groupServices(
  services: readonly PlannedService[],
  reading: Reading,
): ProgramGroup[] {
  const known = setUpKnownServices(services, reading);
  const takenNames = [
    ...RESERVED_NAMES,
    ...[...known.values()].flatMap(({ setup }) => Object.keys(setup.clients ?? {})),
    ...services.flatMap(({ name }) => reading.additions.of(name).clients.map(({ key }) => key)),
  ];
  const keyOf = (service: PlannedService) =>
    known.get(service)?.store ??
    JSON.stringify(service.isJob ? service.name : [stemOf(service), service.image]);

  return groupBy(services, keyOf).map((members) => {
    const { program = programName(members[0]!), setup } = known.get(members[0]!) ?? {};
    if (builtInPluginOf(program)) takenNames.push(program);
    return { name: freeName(program, takenNames), services: members, known: setup };
  });
}

interface KnownMembers {
  /** Identifies the store. Those of different kinds may want the same name. */
  readonly store: string;
  readonly program: string;
  readonly setup: KnownSetup;
}

function setUpKnownServices(
  services: readonly PlannedService[],
  reading: Reading,
): Map<PlannedService, KnownMembers> {
  const textOf = new Map(services.map((service) => [service, describingText(service, reading)]));
  const projectText = [...textOf.values()].join('\n');
  const kindOf = (service: PlannedService): KnownService | undefined =>
    service.isJob ? undefined : findKnownService(service, textOf.get(service)!);

  const known = new Map<PlannedService, KnownMembers>();
  for (const kind of unique(services.flatMap((service) => kindOf(service) ?? []))) {
    const ofKind = services.filter((service) => kindOf(service) === kind);
    const stores = splitIntoStores(ofKind, kind, textOf);

    for (const members of stores) {
      const first = members[0]!;
      const suffix = stores.length > 1 ? programName(first) : '';
      const texts = members.map((service) => textOf.get(service)!);
      const hasNeighbours = services.some((other) => !other.isJob && !members.includes(other));
      const setup = setUpKnownService(kind, {
        services: members,
        texts,
        projectText,
        hasNeighbours,
        suffix,
      });

      const code = typeof setup === 'string' ? setup : setup.remark;
      if (code) reading.remarks.push({ code, subject: first.name, at: first.at });
      if (typeof setup === 'string') continue;
      for (const service of members)
        known.set(service, {
          store: kind.program + suffix,
          program: suffix || kind.program,
          setup,
        });
    }
  }
  return known;
}

/**
 * Services such as `orders-db` and `users-db` are independent, unless a name or a setting suggests replication. A cache
 * beside a replicated pair is too, if the replicas name their primary: otherwise it might be that primary.
 */
function splitIntoStores(
  services: readonly PlannedService[],
  { replication }: KnownService,
  textOf: ReadonlyMap<PlannedService, string>,
): (readonly PlannedService[])[] {
  if (!replication) return [services];

  const settings = [...textOf.values()].filter((text) => replication.test(text));
  const namedHosts = settings.join('\n').split(/[^\w.-]+/);
  const isReplica = (service: PlannedService) => replication.test(textOf.get(service)!);
  const replicated = services.filter(
    (service) =>
      isReplica(service) ||
      ROLE_NAME.test(service.name) ||
      [service.name, ...service.hosts].some((name) => namedHosts.includes(name)),
  );
  if (settings.length + replicated.length === 0) return groupBy(services, programName);

  const isComplete = replicated.some(isReplica) && !replicated.every(isReplica);
  if (!isComplete) return [services];
  const others = services.filter((service) => !replicated.includes(service));
  return [replicated, ...groupBy(others, programName)];
}

/** Returns `consul-server` for `consul-server2`. */
function stemOf({ name }: PlannedService): string {
  return name.replace(/\d+/g, '');
}

/** A stem such as the `n` of `n1` says less than the image does. */
function programName(service: PlannedService): string {
  const stem = service.isJob ? service.name : stemOf(service);
  const text = /[a-z]{2}/i.test(stem) ? stem : repositoryName(service.image);
  const parts = text.match(/[a-z][a-z\d]*/gi) ?? ['service'];
  return parts.map((part) => part[0]!.toUpperCase() + part.slice(1)).join('');
}
