/**
 * Parses `workloads: { writer: { workload: zookeeper/counters, host: c1, every: 100ms } }`.
 * Selectors (`host: writer`), measures (`writer.p99`) and `wait` refer to a workload by its name.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import { mapValues } from '../../base/util/records.ts';
import { convertDurationToMillis } from '../../plugin/keys/conf-reader.ts';
import { readSelector } from '../../plugin/matchers/selector.ts';
import { defaultedOptions, readOptions } from '../../plugin/values/options.ts';
import { formatList } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, Span } from '../../plugin/values/source.ts';
import { withPaceOptions } from '../grammar/scenario-words.ts';
import type { WorkloadModel } from '../model.ts';
import type { Scope } from './scope.ts';
import { entryOf, expectMap, mapAt } from './shape.ts';

const WANTED = msg`[map-workloads-name] a map of workloads by name, such as \`{ writer: { workload: plugin/name, host: m1 } }\``;

/** Parses workloads. Invalid ones are reported and omitted, but their names are still bound. */
export function readWorkloads(root: MapNode, scope: Scope): WorkloadModel[] {
  const map = mapAt(root, 'workloads', scope, WANTED);
  return (map?.entries ?? []).flatMap((entry) => readWorkload(entry, scope) ?? []);
}

function readWorkload({ key, keyAt, value }: MapEntry, scope: Scope): WorkloadModel | undefined {
  const owner = msg`[the-workload] the workload \`${key}\``;
  const wanted = msg`[map-workload-plugin] a map, such as \`{ workload: plugin/name, host: m1 }\``;
  const map = expectMap(value, owner, scope, wanted);
  const declared = map && readKind(map, keyAt, owner, scope);
  const isBound = scope.bind(key, 'workload', keyAt);
  if (!isBound || !map || !declared) return undefined;

  scope.workloads.set(key, declared.definition);
  const hostEntry = entryOf(map, 'host');
  if (!hostEntry) {
    scope.report('language/missing-key', { where: owner, key: 'host', example: 'm1' }, keyAt);
  }

  const hosts = hostEntry && readSelector(hostEntry.value, scope);
  const entries = map.entries.filter((entry) => entry.key !== 'workload' && entry.key !== 'host');
  const source = {
    owner: `\`${declared.name}\``,
    entries,
    at: keyAt,
    beside: ['workload', 'host'],
  };
  const { definition } = declared;
  const writtenOptions = readOptions(withPaceOptions(definition.options), source, scope);
  if (!hosts || !writtenOptions) return undefined;

  const { 'slow-after': slowAfter, ...otherValues } = writtenOptions;
  const { 'slow-when-quiet': quietUs, ...ownValues } = otherValues;
  const isQuietOwn = 'slow-when-quiet' in definition.options;
  const values = isQuietOwn ? otherValues : ownValues;
  const clusterDefaults = definition.fromCluster?.(values as never, scope.cluster) ?? {};
  const options = mapValues({ ...clusterDefaults, ...values }, (value, name) =>
    convertDurationToMillis(definition.options[name], value),
  );

  return {
    name: key,
    workload: declared.name,
    hosts,
    options,
    ...defaultedOptions(definition.options, entries),
    ...(slowAfter && { slowAfter }),
    ...(quietUs && !isQuietOwn && { slowWhenQuietUs: quietUs }),
    at: keyAt,
  };
}

function readKind(map: MapNode, at: Span, owner: Text, scope: Scope) {
  const { workloads } = scope.registry;
  if (!entryOf(map, 'workload')) {
    const names = [...workloads.keys()];
    const availableHint =
      names.length === 0
        ? msg`[no-loaded-plugin] none of the loaded plugins defines any`
        : msg`[there-are] available: ${formatList(names)}`;
    const parameters = { where: owner, key: 'workload', example: names[0] ?? 'plugin/name' };
    return scope.report('language/missing-key', parameters, at, availableHint);
  }

  const name = scope.scalarAt(map, 'workload', msg`[name-workload] the name of a workload`);
  if (!name) return undefined;

  const definition = scope.lookUp(workloads, name, 'language/unknown-workload', 'workloads');
  return definition && { name: name.text, definition };
}
