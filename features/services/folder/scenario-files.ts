/** Saves the files that a run needs, so that the directory shows what was tested, and can run it again. */

import { mkdirSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { replaceFile } from '../../../core/base/output/write-file.ts';
import type { OmittedFile } from '../../../core/result/result.ts';
import type { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { NamedFile } from '../named-files.ts';
import { COPY_SUFFIX } from './layout.ts';

export interface ProjectFiles {
  /** The masked scenario and cluster files, by their paths. */
  readonly loaded: ReadonlyMap<string, string>;
  readonly named: readonly NamedFile[];
  readonly workingDirectories: readonly string[];
  /** When the run began. */
  readonly startEpochMs: number;
  readonly mask: SecretMask;
}

/** Paths are relative to the directory that holds all the files, so the copies keep their positions. */
export interface ProjectCopy {
  readonly files: readonly {
    readonly path: string;
    readonly text: string;
    readonly isExecutable: boolean;
  }[];
  readonly directories: readonly string[];
  readonly omitted: readonly OmittedFile[];
  readonly root: string;
}

export function planProjectCopy(project: ProjectFiles): ProjectCopy {
  const { loaded, workingDirectories, startEpochMs, mask } = project;
  const loadedPaths = [...loaded.keys()].map((path) => resolve(path));
  const named = project.named.filter(({ path }) => !loadedPaths.includes(path));

  const filePaths = [...loadedPaths, ...named.map(({ path }) => path)];
  const root = commonDirectory([...filePaths.map((path) => dirname(path)), ...workingDirectories]);

  const files = [...loaded].map(([path, text]) => ({
    path: relative(root, path),
    text,
    isExecutable: false,
  }));
  const omitted: OmittedFile[] = [];
  for (const file of named) {
    const path = relative(root, file.path);
    if ('whyUnread' in file) omitted.push({ path, why: file.whyUnread });
    // It may be an output of the run, such as a marker, with which a second run would behave differently.
    else if (file.modifiedEpochMs > startEpochMs)
      omitted.push({ path, why: 'it changed during the run' });
    else
      files.push({
        path,
        text: mask.inReplayedFile(file.text, path),
        isExecutable: file.isExecutable,
      });
  }

  const directories = workingDirectories.map((path) => relative(root, path) || '.');
  return { files, directories, omitted, root };
}

export function saveProjectCopy(target: string, { files }: ProjectCopy): void {
  for (const { path, text } of files) {
    const copy = join(target, path + COPY_SUFFIX);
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
