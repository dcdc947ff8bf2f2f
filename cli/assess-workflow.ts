/**
 * Generates the GitHub Actions workflows for `init --conf`. One validates the project. The other runs `assess` when a
 * pull request changes the imported files or the cluster file.
 */

import { readFileSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, posix, relative, resolve } from 'node:path';
import { unique } from '../core/base/util/lists.ts';
import { toPosixPath } from '../core/base/util/paths.ts';
import { quoted } from '../core/plugin/values/shell-words.ts';
import { CLUSTER_FILE, type ImportedCluster, isUrl } from '../features/import/index.ts';
import { packageRoot } from './scaffold.ts';

export const WORKFLOW_FILE = '.github/workflows/assess.yml';
/** Project files that also trigger the workflow, since changing them can change the verdict. */
const PROJECT_FILES = [CLUSTER_FILE, 'quorate.config.*', 'package*.json', WORKFLOW_FILE];

/** The parts of the template that depend on the project. */
const PLACEHOLDERS = {
  pathsItem: /^( +- )own-paths\n/gm,
  moveBaseStep: /^.*\n +run: mv base \.\.\n/m,
  oldFiles: /own-old-files/g,
  baseDirectory: /own-base/g,
};

/** Returns undefined if the source is not inside the project, so that no pull request can change it. */
export function assessWorkflow(imported: ImportedCluster): string | undefined {
  const source = pathInProject(resolve(imported.path), imported);
  if (isUrl(imported.path) || isOutside(source)) return undefined;

  const patterns = triggerPatterns(source, imported);
  // The import searches subdirectories too, so check out the base branch outside the source directory.
  const isProjectRoot = source === '.';
  const base = isProjectRoot ? '../base' : 'base';

  return readFileSync(join(packageRoot(), 'templates/assess/github-actions.yml'), 'utf8')
    .replace(PLACEHOLDERS.pathsItem, (_, bullet) => formatItems(bullet, patterns))
    .replace(PLACEHOLDERS.moveBaseStep, (step) => (isProjectRoot ? step : ''))
    .replace(PLACEHOLDERS.oldFiles, () => quoted(posix.join(base, source)))
    .replace(PLACEHOLDERS.baseDirectory, base);
}

/** The globs of the files whose change starts the workflow. */
function triggerPatterns(source: string, imported: ImportedCluster): string[] {
  const { path, sourceTexts } = imported;
  const isDirectory = statSync(path).isDirectory();
  const directory = isDirectory ? path : dirname(path);
  const sourcePattern = posix.join(escapeGlob(source), isDirectory ? '**' : '');

  const isBelowSource = (file: string) => isDirectory && !isOutside(posix.relative(source, file));
  const uncoveredFiles = [...sourceTexts().keys()]
    .map((file) => pathInProject(resolve(directory, file), imported))
    .filter((file) => !isBelowSource(file) && !isOutside(file));

  return unique([sourcePattern, ...uncoveredFiles.map(escapeGlob), ...PROJECT_FILES]);
}

function formatItems(bullet: string, items: readonly string[]): string {
  return items.map((item) => `${bullet}${JSON.stringify(item)}\n`).join('');
}

function pathInProject(file: string, { into }: ImportedCluster): string {
  return toPosixPath(relative(into, file)) || '.';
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
