/** Reads how a cluster restarts its daemons: `systemd`, and the `restart-policies` of containers. */

import { msg } from '../../base/errors/message.ts';
import { reportInvalidChoice } from '../../plugin/values/names.ts';
import { readOptions } from '../../plugin/values/options.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import type { ReadContext } from '../../plugin/values/types.ts';
import type { ClusterModel } from '../model.ts';
import { RESTART_POLICY_OPTIONS, SYSTEMD_OPTIONS } from './sections.ts';
import { entryOf, expectMap, itemsAt, mapAt, scalarsAt } from './shape.ts';

export function readSystemd(
  root: MapNode,
  planned: ClusterModel['hosts'],
  readContext: ReadContext,
): Pick<ClusterModel, 'systemd'> {
  const entry = entryOf(root, 'systemd');
  const wanted = msg`[map-restart-failure] a map, such as \`{ restart: on-failure }\``;
  const map = mapAt(root, 'systemd', readContext, wanted);
  if (!entry || !map) return {};

  const source = { owner: '`systemd`', entries: map.entries, at: entry.keyAt };
  const systemd = readOptions(SYSTEMD_OPTIONS, source, readContext);
  if (!systemd) return {};

  checkNames(map, planned, readContext);
  return { systemd };
}

export function readRestartPolicies(
  root: MapNode,
  planned: ClusterModel['hosts'],
  readContext: ReadContext,
): Pick<ClusterModel, 'restartPolicies'> {
  const owner = '`restart-policies`';
  const restartPolicies = itemsAt(root, 'restart-policies').flatMap((item) => {
    const map = expectMap(item, owner, readContext);
    const policy =
      map &&
      readOptions(RESTART_POLICY_OPTIONS, { owner, entries: map.entries, at: map.at }, readContext);
    if (!policy) return [];
    checkNames(map, planned, readContext);
    return policy;
  });
  return restartPolicies.length > 0 ? { restartPolicies } : {};
}

function checkNames(map: MapNode, planned: ClusterModel['hosts'], readContext: ReadContext): void {
  const validNames = {
    hosts: planned.map(({ name }) => name),
    roles: [...new Set(planned.flatMap(({ roles }) => roles))],
  };
  for (const [key, names] of Object.entries(validNames)) {
    for (const name of scalarsAt(map, key, readContext)) {
      if (!names.includes(name.text)) reportInvalidChoice(readContext, name, names);
    }
  }
}
