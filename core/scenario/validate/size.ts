/** Refuses a cluster that is too large to simulate, before the work whose cost grows with it. */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import { msg } from '../../base/errors/message.ts';
import type { HostPlan } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { problem } from '../../plugin/values/problem.ts';
import type { MapNode, Problem } from '../../plugin/values/source.ts';
import { type ConfOrigins, WHOLE_FILE } from './origins.ts';
import { entryOf } from './shape.ts';

/** Ends the loading of a cluster. */
export class ClusterTooLarge {
  constructor(readonly problem: Problem) {}
}

type HostFiles = Pick<HostPlan, 'name' | 'conf'>;

interface SizeContext {
  readonly registry: Registry;
  readonly root: MapNode;
  readonly origins: ConfOrigins;
}

/**
 * @param hasRoles false if no host has `roles`. Every host is then a server by default, and that case is left to
 * {@link findUnstartableEnsemble}.
 * @throws {@link ClusterTooLarge} if the files of this host list more servers than an ensemble may have
 */
export function checkEnsembleSize(host: HostFiles, hasRoles: boolean, context: SizeContext): void {
  const oversized = findLargeEnsemble(host, context);
  if (oversized && (oversized.isWritten || hasRoles)) throw new ClusterTooLarge(oversized.problem);
}

/**
 * Returns a problem if an ensemble is too large. It applies only to scenarios that install the configuration: a
 * scenario that starts `bare` may use the hosts for something else.
 */
export function findUnstartableEnsemble(
  hosts: readonly HostFiles[],
  context: SizeContext,
): Problem | undefined {
  if (hosts.length <= SIZE_LIMITS.ensemble.most) return undefined;
  for (const host of hosts) {
    const oversized = findLargeEnsemble(host, context);
    if (oversized) return oversized.problem;
  }
  return undefined;
}

/**
 * Returns a problem if one of the host's files lists more servers than an ensemble may have.
 *
 * If the user wrote the list of servers (`isWritten`), the problem points at the first server beyond the limit, or else
 * at the whole file (the key ''). If a plugin computed the list, it points at `hosts:`.
 */
function findLargeEnsemble(
  { name: host, conf }: HostFiles,
  { registry, root, origins }: SizeContext,
): { readonly problem: Problem; readonly isWritten: boolean } | undefined {
  const limit = SIZE_LIMITS.ensemble.most;
  for (const name of Object.keys(conf)) {
    const listed = registry.configurationFiles.get(name)?.definition.ensemble?.(conf);
    if (!listed || listed.keys.length <= limit) continue;
    const keyOrigins = origins.get(host)?.get(listed.file);
    const origin = keyOrigins?.get(listed.keys[limit]!) ?? keyOrigins?.get(WHOLE_FILE);
    const facts = { count: listed.keys.length, limit };
    if (origin?.kind === 'written')
      return { problem: problem('cluster/too-many-servers', facts, origin.at), isWritten: true };
    const hint = msg`[fewer-servers] Assign the role to only a few hosts, such as 3 or 5. If no host has \`roles\`, every host runs a server.`;
    const at = entryOf(root, 'hosts')?.keyAt ?? root.at;
    return { problem: problem('cluster/too-many-servers', facts, at, hint), isWritten: false };
  }

  return undefined;
}
