/** Tells the rules about the keys of a Compose project that a run may not honour. */

import { imagePrograms } from '../../../../core/scenario/real-members.ts';
import type { TimelineRun } from '../../../../core/timeline/timeline-run.ts';
import type { ClusterImages } from './cluster-images.ts';
import { canSetLimit } from './limits.ts';

export function observeDoubtfulKeys(
  { scenario: { cluster }, observe }: TimelineRun,
  images: ClusterImages,
): void {
  const containers = imagePrograms(cluster).flatMap((program) =>
    Object.keys(program.command.image.compose?.services ?? {}).map((host) =>
      images.onHost(program, host),
    ),
  );

  for (const { at, ...key } of cluster.compose?.doubtfulKeys ?? []) {
    const { service, hasSeveralUsers } = containers.find(
      ({ service }) => service!.name === key.service,
    )!;
    const isNeedMet =
      key.needs === 'limits' ? service!.process!.limits.every(canSetLimit) : hasSeveralUsers;
    observe({ kind: 'compose-key', ...key, isNeedMet }, { title: key.id, at });
  }
}
