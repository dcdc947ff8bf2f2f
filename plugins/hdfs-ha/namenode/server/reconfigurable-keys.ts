/** The keys that `dfsadmin -reconfig namenode` changes without a restart. */

import { hdfsKeys } from '../../keys/index.ts';
import { type KeyHandler, positiveKeyHandler } from '../../reconfiguration.ts';
import type { NamesystemSettings } from '../namesystem/settings.ts';

export function nameNodeKeys(
  settings: NamesystemSettings,
  rpcPort: number,
): Record<string, KeyHandler> {
  const limit = (name: keyof typeof LIMITS): KeyHandler =>
    positiveKeyHandler(
      hdfsKeys[name],
      (value) =>
        `${name} = '${value}' is invalid. It should be a positive, non-zero integer value.`,
      (value) => Object.assign(settings, { [LIMITS[name]]: value }),
    );

  return {
    'dfs.block.invalidate.limit': (next) => {
      settings.invalidateLimit = next.read(hdfsKeys['dfs.block.invalidate.limit']);
    },
    'dfs.block.placement.ec.classname': 'inert',
    'dfs.block.replicator.classname': 'inert',
    'dfs.datanode.peer.stats.enabled': 'inert',
    'dfs.heartbeat.interval': (next) => {
      settings.heartbeatIntervalMs = next.read(hdfsKeys['dfs.heartbeat.interval']);
    },
    'dfs.image.parallel.load': 'inert',
    'dfs.namenode.avoid.read.slow.datanode': 'inert',
    'dfs.namenode.block-placement-policy.exclude-slow-nodes.enabled': 'inert',
    'dfs.namenode.decommission.backoff.monitor.pending.blocks.per.lock': 'inert',
    'dfs.namenode.decommission.backoff.monitor.pending.limit': 'inert',
    'dfs.namenode.heartbeat.recheck-interval': (next) => {
      settings.heartbeatRecheckMs = next.read(hdfsKeys['dfs.namenode.heartbeat.recheck-interval']);
    },
    'dfs.namenode.max.slowpeer.collect.nodes': 'inert',
    ...Object.fromEntries(
      Object.keys(LIMITS).map((name) => [name, limit(name as keyof typeof LIMITS)]),
    ),
    'dfs.storage.policy.satisfier.mode': 'inert',
    'fs.protected.directories': 'inert',
    'hadoop.caller.context.enabled': 'inert',
    [`ipc.${rpcPort}.backoff.enable`]: 'inert',
  };
}

/** Configuration key -> the name of the namesystem setting that it changes. */
const LIMITS = {
  'dfs.namenode.replication.max-streams': 'maxStreams',
  'dfs.namenode.replication.max-streams-hard-limit': 'maxStreamsHardLimit',
  'dfs.namenode.replication.work.multiplier.per.iteration': 'workMultiplier',
} as const satisfies Record<string, keyof NamesystemSettings>;
