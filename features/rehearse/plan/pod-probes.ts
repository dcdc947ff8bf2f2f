/** The probes of pods, as steps of a rehearsal. */

import type { RolloutClusters } from '../../changes/subject.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { formatMillis } from './roles.ts';

/** Returns steps that run the liveness and start-up probes, which must pass for a pod to stay. */
export function probeSteps({ target, pods, variant }: RolloutClusters): Plain[] {
  return target.hosts.flatMap(({ name: host, roles }) =>
    ((roles.length > 0 && pods.get(host)?.workload.probes) || []).flatMap(
      ({ name, command, limitMs }) => {
        if (command === undefined) return [];

        const run = variant.draft.secrets.inText(command);
        return {
          host,
          run,
          within: formatMillis(limitMs + 1_000),
          note: `the \`${name}\` of ${host} passes`,
        };
      },
    ),
  );
}
