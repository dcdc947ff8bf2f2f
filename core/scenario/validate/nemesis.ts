/** Reads `nemesis: { kinds, targets, spare, accept, … }` of a scenario. */

import { msg } from '../../base/errors/message.ts';
import { reportBadSelector } from '../../plugin/matchers/selector.ts';
import { didYouMean, reportInvalidChoice } from '../../plugin/values/names.ts';
import { readOptions } from '../../plugin/values/options.ts';
import type { MapNode, SourceNode } from '../../plugin/values/source.ts';
import { isStaticSelector, NEMESIS_OPTIONS, type Nemesis } from '../nemesis.ts';
import type { Scope } from './scope.ts';
import { formatOneLine, itemsAt, mapAt, readExemptions } from './shape.ts';

export function readNemesis(root: MapNode, scope: Scope): Nemesis | undefined {
  const wanted = msg`[map-spare-majority] a map, such as \`{ spare: majority of JournalNode }\``;
  const map = mapAt(root, 'nemesis', scope, wanted);
  if (!map) return undefined;

  const entries = map.entries.filter(({ key }) => key !== 'accept');
  const source = { owner: '`nemesis`', entries, at: map.at, beside: ['accept'] };
  const values = readOptions(NEMESIS_OPTIONS, source, scope);
  for (const item of [...itemsAt(map, 'kinds'), ...itemsAt(map, 'except')]) checkKind(item, scope);

  for (const key of ['targets', 'spare'] as const) {
    for (const [at, selector] of values?.[key]?.entries() ?? []) {
      const item = itemsAt(map, key)[at]!;
      const text = msg`[in] \`${formatOneLine(item)}\` in \`${key}\``;
      const hint = msg`[name-host-role] name a host, or a role without a state`;
      if (!isStaticSelector(selector)) reportBadSelector(scope, text, item.at, hint);
    }
  }
  for (const files of itemsAt(map, 'keys')) checkFiles(files, scope);

  const accept = readExemptions(map, 'cause', 'hdfs-ha/stale-read', scope, 'accept').map(
    ({ name, because }) => ({ cause: name.text, because }),
  );
  const hasWithin = entries.some(({ key }) => key === 'within');
  const hasFaults = entries.some(({ key }) => key === 'faults');
  return (
    values && {
      ...values,
      accept,
      ...(hasWithin && { hasWithin }),
      ...(hasFaults && { hasFaults }),
    }
  );
}

function checkKind(node: SourceNode, scope: Scope): void {
  const { registry, cluster } = scope;
  const commands = registry.plugins.flatMap(
    ({ storms }) => storms?.commands?.(cluster, cluster.hosts[0]!.name, []) ?? [],
  );
  const kinds = [...new Set([...registry.faults.keys(), ...commands.map(({ kind }) => kind)])];
  if (node.kind === 'scalar' && !kinds.includes(node.text)) reportInvalidChoice(scope, node, kinds);
}

function checkFiles(node: SourceNode, scope: Scope): void {
  const names = [...scope.registry.configurationFiles.keys()];
  for (const { key, keyAt } of node.kind === 'map' ? node.entries : []) {
    if (names.includes(key)) continue;
    scope.report('cluster/unknown-conf', { name: key }, keyAt, didYouMean(key, names));
  }
}
