/** Saves the files that a run needs, so that the directory shows what was tested, and can run it again. */

import { mkdirSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { replaceFile } from '../../../core/base/output/write-file.ts';
import type { OmittedFile } from '../../../core/result/result.ts';
import type { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { NamedFile } from '../inputs/named-files.ts';
import { COPY_SUFFIX } from './layout.ts';

const BARE_PLACEHOLDER = /(?<=":\s*)masked-\w+/g;
const LEADING_PARENTS = /\.\.\//gy;

export interface ProjectFiles {
  /** The masked scenario and cluster files, by their paths. */
  readonly loaded: ReadonlyMap<string, string>;
  readonly named: readonly NamedFile[];
  /** By the path of each file of variables. Their values are private, so the copy is only a form to fill in. */
  readonly variableNames: ReadonlyMap<string, readonly string[]>;
  /** The directories that must exist, even without a file. */
  readonly workingDirectories: readonly string[];
  /** The paths of saved images, which are too large to copy. */
  readonly images: readonly string[];
  /** When the run began. */
  readonly startEpochMs: number;
  readonly mask: SecretMask;
}

export interface CopiedFile {
  /** Relative to the `root` of the copy. */
  readonly path: string;
  /** Where it is stored, relative to the directory of copies. */
  readonly storedAs: string;
  readonly text: string;
  /** Its permissions, if a program may depend on them. */
  readonly mode?: number | undefined;
}

export interface ProjectCopy {
  /** The directory that holds all the files and working directories. The other paths are relative to it. */
  readonly root: string;
  readonly files: readonly CopiedFile[];
  /** The files of variables, without values. */
  readonly forms: readonly CopiedFile[];
  readonly directories: readonly string[];
  readonly images: readonly string[];
  readonly omitted: readonly OmittedFile[];
}

export function planProjectCopy(project: ProjectFiles): ProjectCopy {
  const { loaded, variableNames, workingDirectories, startEpochMs, mask } = project;
  const loadedPaths = [...loaded.keys()].map((path) => resolve(path));
  const named = project.named.filter(({ path }) => !loadedPaths.includes(path));

  // Scripts expect the scenario at the same place, whatever else is copied.
  const storedRoot = commonDirectory(loadedPaths.map((path) => dirname(path)));
  const namedPaths = [...named.map(({ path }) => path), ...variableNames.keys(), ...project.images];
  const namedDirectories = namedPaths.map(dirname);
  const root = commonDirectory([storedRoot, ...namedDirectories, ...workingDirectories]);
  const copyOf = (path: string, text: string, mode?: number): CopiedFile => {
    const storedAs = relative(storedRoot, path).replace(LEADING_PARENTS, '(parent)/') + COPY_SUFFIX;
    return { path: relative(root, path), storedAs, text, mode };
  };

  const files = [...loaded].map(([path, text]) => copyOf(path, text));
  const omitted: OmittedFile[] = [];
  for (const { path, text, mode, obstacle, modifiedEpochMs } of named) {
    // A file that the run has written, such as a marker, could make a second run behave differently.
    const why =
      obstacle ?? (modifiedEpochMs > startEpochMs ? 'it changed during the run' : undefined);
    if (why === undefined) files.push(copyOf(path, masked(path, text!, mask), mode));
    else omitted.push({ path: relative(root, path), why });
  }

  const forms = [...variableNames].map(([path, names]) =>
    copyOf(path, names.map((name) => `${name}=\n`).join('')),
  );
  const directories = workingDirectories.map((path) => relative(root, path)).filter(Boolean);
  const images = project.images.map((path) => relative(root, path));
  return { root, files, forms, directories, images, omitted };
}

/** A password that is a number has no quotes, but in JSON its placeholder needs them. */
function masked(path: string, text: string, mask: SecretMask): string {
  const replaced = mask.inReplayedFile(text, path);
  return path.endsWith('.json') ? replaced.replace(BARE_PLACEHOLDER, '"$&"') : replaced;
}

export function saveProjectCopy(target: string, { files, forms }: ProjectCopy): void {
  for (const { storedAs, text } of [...files, ...forms]) {
    const copy = join(target, storedAs);
    mkdirSync(dirname(copy), { recursive: true });
    replaceFile(copy, text);
  }
}

function commonDirectory(directories: readonly string[]): string {
  let root = directories[0]!;
  while (directories.some((path) => relative(root, path).split(sep)[0] === '..'))
    root = dirname(root);
  return root;
}
