/**
 * Generates the GitHub Actions workflows for `init --conf`. One validates the project. The other runs `assess` when a
 * pull request changes the imported files or the cluster file.
 */

import { readFileSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, posix, relative, resolve } from 'node:path';
import { toPosixPath } from '../core/base/util/paths.ts';
import { quoted } from '../core/plugin/values/shell-words.ts';
import { CLUSTER_FILE, type ImportedCluster, isUrl } from '../features/import/index.ts';
import { packageRoot } from './scaffold.ts';

export const WORKFLOW_FILE = '.github/workflows/assess.yml';
/** Project files that also trigger the workflow, since changing them can change the verdict. */
const PROJECT_FILES = [CLUSTER_FILE, 'quorate.config.*', 'package*.json', WORKFLOW_FILE];

/** Returns undefined if the source is not inside the project, so that no pull request can change it. */
export function assessWorkflow({ path, into, sourceTexts }: ImportedCluster): string | undefined {
  const fromProject = (file: string) => toPosixPath(relative(into, file)) || '.';
  const source = fromProject(resolve(path));
  if (isUrl(path) || isOutside(source)) return undefined;

  const isDirectory = statSync(path).isDirectory();
  const read = [...sourceTexts().keys()].map((file) =>
    fromProject(resolve(isDirectory ? path : dirname(path), file)),
  );
  // The imported files that the pattern for the source itself may not cover.
  const others = read.filter((file) => !isDirectory || isOutside(posix.relative(source, file)));
  const patterns = new Set([
    posix.join(escapeGlob(source), isDirectory ? '**' : ''),
    ...others.filter((file) => !isOutside(file)).map(escapeGlob),
    ...PROJECT_FILES,
  ]);
  // The import searches subdirectories too, so check out the base branch outside the source directory.
  const base = source === '.' ? '../base' : 'base';

  // The template's placeholders start with `own-`. The list item `own-paths` becomes one item for each pattern. The
  // step `mv base ..` (two lines, with its `if`) stays only if the source is the project's root.
  return readFileSync(join(packageRoot(), 'templates/assess/github-actions.yml'), 'utf8')
    .replace(/^( +- )own-paths\n/gm, (_, item) =>
      [...patterns].map((pattern) => `${item}${JSON.stringify(pattern)}\n`).join(''),
    )
    .replace(/^.*\n +run: mv base \.\.\n/m, (step) => (source === '.' ? step : ''))
    .replace(/own-old-files/g, () => quoted(posix.join(base, source)))
    .replace(/own-base/g, base);
}

/** Returns a workflow that only validates, since an imported cluster may fail its generated first scenario. */
export function validatingWorkflow(): string {
  return readFileSync(join(packageRoot(), 'templates/assess/validate.yml'), 'utf8');
}

function isOutside(path: string): boolean {
  return path.split('/')[0] === '..' || isAbsolute(path);
}

function escapeGlob(path: string): string {
  return path.replace(/[*?+[\]!]/g, '\\$&');
}
