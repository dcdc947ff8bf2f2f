/** Refuses a cluster that is too large to simulate, before the work whose cost grows with it. */

import { SIZE_LIMITS } from '../../errors/limits.ts';
import { msg } from '../../errors/message.ts';
import type { HostPlan } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { problem } from '../../plugin/values/problem.ts';
import type { MapNode, Problem } from '../../plugin/values/source.ts';
import type { ConfOrigins } from './origins.ts';
import { entryOf } from './shape.ts';

/** Ends the loading of a cluster. */
export class ClusterTooLarge {
  constructor(readonly problem: Problem) {}
}

/** @throws {@link ClusterTooLarge} if the files of this host list more servers than an ensemble may have */
export function checkEnsembleSize(
  host: string,
  conf: HostPlan['conf'],
  { registry, root, origins }: { registry: Registry; root: MapNode; origins: ConfOrigins },
): void {
  const limit = SIZE_LIMITS.ensemble.most;
  for (const name of Object.keys(conf)) {
    const listed = registry.configurationFiles.get(name)?.definition.ensemble?.(conf);
    if (!listed || listed.keys.length <= limit) continue;
    const ofFile = origins.get(host)?.get(listed.file);
    const origin = ofFile?.get(listed.keys[limit]!) ?? ofFile?.get('');
    const facts = { count: listed.keys.length, limit };
    if (origin?.kind === 'written')
      throw new ClusterTooLarge(problem('cluster/too-many-servers', facts, origin.at));
    const hint = msg`[fewer-servers] Give the role to a few hosts, such as 3 or 5. If no host has \`roles\`, each runs a server.`;
    const at = entryOf(root, 'hosts')?.keyAt ?? root.at;
    throw new ClusterTooLarge(problem('cluster/too-many-servers', facts, at, hint));
  }
}
