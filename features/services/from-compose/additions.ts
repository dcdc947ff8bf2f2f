/** What a cluster file adds to its Compose project under `services` and `settled`. */

import { posix } from 'node:path';
import { msg } from '../../../core/base/errors/message.ts';
import type { Port } from '../../../core/plugin/declarations/containers.ts';
import { didYouMean, reportInvalidChoice } from '../../../core/plugin/values/names.ts';
import { readOptions } from '../../../core/plugin/values/options.ts';
import { type ProblemSink, report } from '../../../core/plugin/values/problem.ts';
import type { MapEntry, MapNode, ScalarNode } from '../../../core/plugin/values/source.ts';
import { plainContext } from '../../../core/plugin/values/type.ts';
import { CLUSTER_KEYWORDS } from '../../../core/scenario/grammar/cluster-words.ts';
import { REMOVED } from '../../../core/scenario/validate/host-layers.ts';
import { PROGRAM_OPTIONS } from '../../../core/scenario/validate/programs.ts';
import { SERVICE_ONLY_OPTIONS, SERVICE_OPTIONS } from '../../../core/scenario/validate/services.ts';
import {
  checkKeys,
  entryOf,
  expectMap,
  mapAt,
  scalarsAt,
} from '../../../core/scenario/validate/shape.ts';
import { parsePorts } from '../../compose/keys/ports.ts';

export interface ServiceAdditions {
  readonly isJob?: boolean | undefined;
  readonly ports?: readonly Port[] | undefined;
  readonly readyWithinMs?: number | undefined;
  /** The paths of its `volumes`, each of which replaces the Compose file's mount there. */
  readonly mountTargets: readonly string[];
  /** Each has the name of a client, and its command. */
  readonly clients: readonly MapEntry[];
  /** The keys of a program, which the loader checks. */
  readonly programEntries: readonly MapEntry[];
}

const NOTHING: ServiceAdditions = { mountTargets: [], clients: [], programEntries: [] };

export class Additions {
  readonly removed: string[] = [];
  private readonly settled: readonly ScalarNode[];
  private readonly doubtedIds: string[] = [];
  readonly readyWithinMs: number | undefined;
  private readonly byService = new Map<string, ServiceAdditions>();

  constructor(
    cluster: MapNode,
    private readonly serviceNames: readonly string[],
    private readonly reporter: ProblemSink,
  ) {
    this.settled = scalarsAt(cluster, 'settled', reporter);

    const limit = entryOf(cluster, 'ready-within')?.value;
    const limitUs =
      limit && CLUSTER_KEYWORDS['ready-within'].takes.read(limit, plainContext(reporter));
    this.readyWithinMs = limitUs && limitUs / 1_000;

    const services = mapAt(cluster, 'services', reporter)?.entries ?? [];
    for (const { key: name, keyAt, value } of services) {
      if (!serviceNames.includes(name))
        reportInvalidChoice(reporter, { text: name, at: keyAt }, serviceNames);
      else if (value.kind === 'scalar' && value.text === REMOVED) this.removed.push(name);
      else {
        const wanted = msg`[map-of-additions] a map, such as \`{ volumes: [/data] }\`, or \`removed\``;
        const map = expectMap(value, `\`${name}\``, reporter, wanted);
        if (map) this.byService.set(name, readAdditions(map, reporter));
      }
    }
  }

  /** @param id of a key that is not honoured */
  isSettled(id: string): boolean {
    this.doubtedIds.push(id);
    return this.settled.some(({ text }) => text === id);
  }

  /** Call once all keys have been seen. An entry for a service that is not started may be needed another time. */
  reportUnusedSettled(startedNames: readonly string[]): void {
    const others = this.serviceNames.filter((name) => !startedNames.includes(name));
    for (const { text: id, at } of this.settled) {
      if (!this.doubtedIds.includes(id) && !others.some((name) => id.startsWith(`${name}.`)))
        report(
          this.reporter,
          'cluster/nothing-to-settle',
          { id },
          at,
          didYouMean(id, this.doubtedIds),
        );
    }
  }

  of(service: string): ServiceAdditions {
    return this.byService.get(service) ?? NOTHING;
  }
}

function readAdditions(map: MapNode, reporter: ProblemSink): ServiceAdditions {
  const owner = msg`[a-service] a service`;
  checkKeys(map, Object.keys(SERVICE_OPTIONS), owner, reporter);

  const options = { ...SERVICE_ONLY_OPTIONS, 'ready-within': PROGRAM_OPTIONS['ready-within'] };
  const entries = map.entries.filter(({ key }) => Object.hasOwn(options, key));
  const values = readOptions(options, { owner, entries, at: map.at }, plainContext(reporter));

  const ports = scalarsAt(map, 'expose', reporter).flatMap(({ text, at }) => {
    const facts = { what: '`expose`', wanted: msg`[a-port] a port`, got: `\`${text}\`` };
    return parsePorts(text) ?? report(reporter, 'language/wrong-shape', facts, at) ?? [];
  });
  const targetOf = (volume: string) =>
    posix.resolve('/', volume.replace(/:ro$/, '').split(':').at(-1)!);

  return {
    isJob: values?.job,
    ports: values?.expose && ports,
    readyWithinMs: values?.['ready-within'] && values['ready-within'] / 1_000,
    mountTargets: scalarsAt(map, 'volumes', reporter).map(({ text }) => targetOf(text)),
    clients: mapAt(map, 'clients', reporter)?.entries ?? [],
    programEntries: map.entries.filter(({ key }) => !Object.hasOwn(SERVICE_ONLY_OPTIONS, key)),
  };
}
