/** Unpacks the images of the selected clusters before any run starts, and reports what is wrong with them. */

import { QuorateError } from '../core/base/errors/quorate-error.ts';
import { unique, uniqueBy } from '../core/base/util/lists.ts';
import { problem } from '../core/plugin/values/problem.ts';
import type { Problem } from '../core/plugin/values/source.ts';
import type { ClusterModel } from '../core/scenario/model.ts';
import { imagePrograms } from '../core/scenario/real-members.ts';
import { printProgress } from './output/progress-line.ts';

/**
 * The caller must have the user's permission to run commands, since this may ask a container engine.
 * @param signal stops the work, which is no problem of an image
 */
export async function prepareImages(
  clusters: readonly ClusterModel[],
  signal: AbortSignal,
): Promise<Problem[]> {
  const withImages = unique(clusters).filter((cluster) => imagePrograms(cluster).length > 0);
  if (withImages.length === 0) return [];

  const { ClusterImages } = await import(
    '../features/services/members/containers/cluster-images.ts'
  );
  const problems: Problem[] = [];
  for (const cluster of withImages) {
    const images = new ClusterImages(cluster);
    for (const program of imagePrograms(cluster)) {
      try {
        await images.add(program, { onProgress: printProgress, signal });
      } catch (error) {
        if (signal.aborted) return [];
        if (!(error instanceof QuorateError)) throw error;
        problems.push(problem(error.code, error.parameters, program.command.at, error.detail));
      }
    }
  }
  return uniqueBy(problems, ({ message }) => message);
}
