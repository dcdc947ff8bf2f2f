/** Finds the Compose files of a directory, and decides which of them are used together. */

import { basename, dirname, join, resolve } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { unique } from '../../core/base/util/lists.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { DocumentNode } from '../source-files/document.ts';
import type { ImportInput } from '../source-files/input.ts';
import { readEnvFile } from './env-file.ts';

/** The default Compose file names, in the order in which Compose looks for them. */
const DEFAULT_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

const OVERRIDES = ['compose', 'docker-compose'].flatMap((stem) => [
  `${stem}.override.yml`,
  `${stem}.override.yaml`,
]);

const OVERRIDE = /\.override\.ya?ml$/;
const COMPOSE_KEY = /^(include\s*:| +(image|build)\s*:)/m;
const SIGN_OF_OTHER_TOOL = /^(apiVersion|jobs|- )/m;

export interface ProjectFiles {
  readonly files: readonly string[];
  /** The working directory of `docker compose`. */
  readonly directory: string;
  /** True if `docker compose` finds these files in `directory` without `-f`. */
  readonly isDefault: boolean;
}

/**
 * Groups Compose files into projects: in each folder, the files that `docker compose` uses by default.
 * Files with other names form one project if they define different services.
 */
export function findProjects(input: ImportInput): ProjectFiles[] {
  const paths = input
    .candidates(/\.ya?ml$/)
    .filter((path) => isCompose(path, input.text(path) ?? ''));
  if (paths.length === 0) return [];
  if (input.file) return [{ files: paths, directory: input.directory, isDefault: false }];

  const defaults = defaultProjects(input, paths);
  return [...defaults, ...otherProjects(input, paths, defaults)];
}

/**
 * The file that the user named, or else those that `docker compose` would use in the named directory.
 * @throws QuorateError import/no-compose-file
 */
export function findNamedProject(input: ImportInput): Pick<ProjectFiles, 'files' | 'directory'> {
  const { file, directory, path } = input;
  if (file) return { files: [file], directory };

  const present = DEFAULT_NAMES.map((name) => join(directory, name)).filter((candidate) =>
    DISK_FILES.kindOf(candidate),
  );
  const files = defaultFiles(input, directory, present);
  if (files.length === 0) throw new QuorateError('import/no-compose-file', { path });
  return { files, directory };
}

/** Whether this is a Compose file, judging by its top-level keys. Accepts version 1, which has no `services` key. */
function isCompose(path: string, text: string): boolean {
  if (/compose/.test(basename(path)) && COMPOSE_KEY.test(text))
    return !SIGN_OF_OTHER_TOOL.test(text) || /^services\s*:/m.test(text);
  const [, indent = ''] = /^( *)[^\s#-]/m.exec(text) ?? [];
  return new RegExp(`^${indent}(\\{.*)?["']?services["']?\\s*:`, 'm').test(text);
}

function defaultProjects(input: ImportInput, paths: readonly string[]): ProjectFiles[] {
  const directories = unique([input.directory, ...paths.map((path) => dirname(path))]);
  return directories
    .map((directory) => ({
      files: defaultFiles(input, directory, paths),
      directory,
      isDefault: true,
    }))
    .filter(({ files }) => files.length > 0);
}

function defaultFiles(input: ImportInput, directory: string, paths: readonly string[]): string[] {
  const dotEnv = readEnvFile(input, join(directory, '.env'), () => undefined);
  const listed = dotEnv.get('COMPOSE_FILE');
  if (listed?.value) {
    return listed.value
      .split(dotEnv.get('COMPOSE_PATH_SEPARATOR')?.value || /[:;]/)
      .flatMap((path) => {
        if (DISK_FILES.kindOf(resolve(directory, path)) === 'file') return resolve(directory, path);
        return (
          input.report('import/missing-file', { field: 'COMPOSE_FILE', path }, listed.at!()) ?? []
        );
      });
  }

  const base = DEFAULT_NAMES.map((name) => join(directory, name)).find((path) =>
    paths.includes(path),
  );
  return base === undefined ? [] : [base, findOverride(directory) ?? []].flat();
}

export function findOverride(directory: string): string | undefined {
  return OVERRIDES.map((name) => join(directory, name)).find((path) => DISK_FILES.kindOf(path));
}

function otherProjects(
  input: ImportInput,
  paths: readonly string[],
  defaults: readonly ProjectFiles[],
): ProjectFiles[] {
  const defaultPaths = defaults.flatMap(({ files }) => files);
  const serviceNames = new Map<string, string[]>();
  const servicesIn = (path: string) =>
    serviceNames.getOrInsertComputed(path, () => readServiceNames(input, path));

  const fileGroups: string[][] = [];
  for (const path of paths) {
    if (OVERRIDE.test(path) || defaultPaths.includes(path)) continue;

    const group = fileGroups.find((files) =>
      files.every((file) => canCombine(path, file, servicesIn)),
    );
    if (group) group.push(path);
    else fileGroups.push([path, ...overridesOf(path, paths)]);
  }

  return fileGroups.map((files) => ({ files, directory: dirname(files[0]!), isDefault: false }));
}

function canCombine(
  path: string,
  otherPath: string,
  servicesIn: (path: string) => readonly string[],
): boolean {
  if (dirname(path) !== dirname(otherPath)) return false;
  if ([path, otherPath].some((file) => DEFAULT_NAMES.includes(basename(file)))) return false;
  return !servicesIn(otherPath).some((name) => servicesIn(path).includes(name));
}

function readServiceNames(input: ImportInput, path: string): string[] {
  return DocumentNode.allIn(input, path, false).flatMap((root) =>
    root.get('services').entries.map(([name]) => name),
  );
}

function overridesOf(path: string, paths: readonly string[]): string[] {
  return ['yaml', 'yml']
    .map((extension) => path.replace(/ya?ml$/, `override.${extension}`))
    .filter((override) => paths.includes(override));
}
