/** Saves the scenario and the files that it has loaded, so that the directory shows what was tested. */

import { mkdirSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { replaceFile } from '../../../core/base/output/write-file.ts';

/** The run's marker is not enough to keep the copies from being run: uploads often drop hidden files. */
const SUFFIX = '.txt';

/** @param files masked texts by their paths. The copies keep their positions relative to each other. */
export function saveScenarioFiles(target: string, files: ReadonlyMap<string, string>): void {
  const paths = [...files.keys()];
  let root = dirname(resolve(paths[0]!));
  while (paths.some((path) => relative(root, path).startsWith(`..${sep}`))) root = dirname(root);

  for (const [path, text] of files) {
    const copy = join(target, relative(root, path) + SUFFIX);
    mkdirSync(dirname(copy), { recursive: true });
    replaceFile(copy, text);
  }
}
