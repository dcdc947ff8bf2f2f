/** Reads the cluster that the arguments of `assess` and `rehearse` name: one path, or any number of URLs. */

import { QuorateError } from '../core/base/errors/quorate-error.ts';
import type { Versions } from '../core/plugin/declarations/releases.ts';
import { type ImportProblems, isUrl, withoutCredentials } from '../features/import/index.ts';
import { besideProject, withOwnProject } from '../features/trials/project.ts';
import { readUserCluster, type UserCluster } from '../features/trials/target.ts';
import { sanitizeLine } from '../report/text/clean.ts';
import { printProgress } from './output/progress-line.ts';

interface SourceOptions {
  readonly software?: Versions | undefined;
  readonly connectTo?: readonly string[];
  readonly onlyStarted?: boolean;
}

/**
 * @param otherSide the argument for the other side of a change
 * @throws QuorateError import/one-source, and those of the import
 */
export async function readSourceArgument(
  paths: readonly string[],
  { software, connectTo, onlyStarted }: SourceOptions,
  otherSide?: string,
): Promise<UserCluster | ImportProblems> {
  if (paths.length > 1 && !paths.every(isUrl))
    throw new QuorateError('import/one-source', {
      path: withoutCredentials(paths.findLast((path) => !isUrl(path))!),
    });

  const given = paths.join(',');
  const { path, project } = otherSide ? besideProject(given, otherSide) : withOwnProject(given);
  const cluster = await readUserCluster(path, software, {
    project,
    connectTo,
    onlyStarted,
    onProgress: printProgress,
  });
  if (!('problems' in cluster)) printSaveCommands(cluster);
  return cluster;
}

/** Splits the arguments into the first source, which may be several URLs, and the rest. */
export function splitSources(paths: readonly string[]): [first: string[], rest: string[]] {
  const firstFile = paths.findIndex((path) => !isUrl(path));
  const count = firstFile < 0 ? paths.length : Math.max(1, firstFile);
  return [paths.slice(0, count), paths.slice(count)];
}

export function printSaveCommands({ saveCommands }: Pick<UserCluster, 'saveCommands'>): void {
  if (saveCommands.length === 0) return;
  const intro =
    ' Some pages could not be read. Save them on a machine that can reach the cluster, and pass the directory `pages`:';
  const lines = [intro, ...saveCommands.map((command) => `   ${command}`)];
  process.stderr.write(lines.map((line) => `${sanitizeLine(line)}\n`).join(''));
}
