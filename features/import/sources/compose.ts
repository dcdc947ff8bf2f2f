/**
 * Docker Compose: finds the projects in a folder, and chooses those that make up the cluster.
 *
 * Every candidate project is read, and the one with the highest `weight` is chosen. Another joins it if it belongs with
 * all those chosen so far. Each project's problems are held back, so that an unused project cannot fail the import.
 */

import { basename, dirname, join, resolve } from 'node:path';
import { compact } from '../../../core/base/util/lists.ts';
import { outside } from '../../../core/plugin/declarations/assumption.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { DocumentNode } from '../document.ts';
import type { ImportInput } from '../input.ts';
import type { SourceContents, SourceReader } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { ComposeModel } from './compose-model.ts';
import { readComposeProject } from './compose-project.ts';
import { readEnvFile } from './env-file.ts';
import { assume } from './wordings.ts';

/** The default Compose file names, in the order in which Compose looks for them. */
const DEFAULT_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const OVERRIDES = ['compose', 'docker-compose'].flatMap((stem) => [
  `${stem}.override.yml`,
  `${stem}.override.yaml`,
]);
const OVERRIDE = /\.override\.ya?ml$/;

interface Project {
  readonly files: readonly string[];
  /** The working directory of `docker compose`. */
  readonly directory: string;
  /** True if `docker compose` finds these files in `folder` without `-f`. */
  readonly isDefault: boolean;
}

export const readCompose: SourceReader = (input, systems) => {
  const paths = input
    .candidates(/\.ya?ml$/)
    .filter((path) => isCompose(path, input.text(path) ?? ''));
  const all = projectsOf(input, paths).map((project) => {
    const before = input.problems.length;
    const model = new ComposeModel(input, project.files, project.directory);
    const reading = readComposeProject(model, systems);
    return { ...project, model, reading, problems: input.problems.splice(before) };
  });

  // A file that another one includes or extends is not a separate project.
  const includes = (a: (typeof all)[number], b: Project) => a.model.files.has(b.files[0]!);
  const projects = all.filter(
    (project) =>
      (project.isDefault && project.directory === input.directory) ||
      !all.some((other) => includes(other, project) && !includes(project, other)),
  );

  // Prefers a project with a default name at the top, then the one with the most daemons.
  const weight = ({ reading, isDefault, directory }: (typeof projects)[number]) => {
    const daemons =
      (reading.machines ?? []).filter(({ roles, likely = [] }) => roles.length + likely.length > 0)
        .length + new Set(reading.copies.flatMap(({ hosts = [] }) => hosts)).size;
    const isUsual = isDefault && directory === input.directory;
    return daemons > 0 && isUsual ? Number.MAX_SAFE_INTEGER : daemons;
  };

  const named = systems
    .hostNamesIn(projects[0]?.reading.copies ?? [])
    .map((name) => name.toLowerCase());
  const isNamed = (reading: SourceContents) =>
    hostNames(reading).some((name) => named.includes(name.toLowerCase()));

  // Keep the projects that have daemons, or a host that the first project's files name, or that are too broken to tell.
  const ours = projects.filter(
    (project) =>
      weight(project) > 0 ||
      isNamed(project.reading) ||
      (project.problems.length > 0 &&
        (project.reading.machines?.length === 0 || project.model.isIncomplete)),
  );
  const [best, ...others] = ours.sort((a, b) => weight(b) - weight(a));
  if (!best) return undefined;

  const parts = [best];
  for (const project of others)
    if (parts.every((part) => belongTogether(part, project, systems))) parts.push(project);
  input.problems.push(...parts.flatMap(({ problems }) => problems));

  const namesOf = (some: typeof parts) =>
    some.flatMap(({ files }) => files).map((path) => input.nameOf(path));
  const left = others.filter((project) => !parts.includes(project));
  const readings = parts.map(({ reading }) => reading);

  return {
    ...best.reading,
    source: `the Compose ${parts.flatMap(({ files }) => files).length > 1 ? 'files' : 'file'} ${formatList(namesOf(parts))}`,
    documents: parts.flatMap(({ model }) => [...model.files, ...model.envFiles]),
    copies: readings.flatMap(({ copies }) => copies),
    machines: readings.flatMap(({ machines = [] }) => machines),
    software: readings.flatMap(({ software = [] }) => software),
    groups: new Map(readings.flatMap(({ groups = [] }) => [...groups])),
    addresses: readings.flatMap(({ addresses = [] }) => addresses),
    assumptions: compact([
      left.length > 0 && outside(assume('other-compose-files', { files: namesOf(left) })),
      ...readings.flatMap(({ assumptions = [] }) => assumptions),
    ]),
  };
};

/** Whether this is a Compose file, judging by its top-level keys. Accepts version 1, which has no `services` key. */
function isCompose(path: string, text: string): boolean {
  if (/compose/.test(basename(path)) && /^(include\s*:| +(image|build)\s*:)/m.test(text))
    return !/^(apiVersion|jobs|- )/m.test(text);
  const [, indent = ''] = /^( *)[^\s#-]/m.exec(text) ?? [];
  return new RegExp(`^${indent}(\\{.*)?["']?services["']?\\s*:`, 'm').test(text);
}

function hostNames({ machines = [] }: SourceContents): string[] {
  return machines.flatMap(({ name, aliases = [] }) => [name, ...aliases]);
}

interface ProjectContents {
  readonly files: readonly string[];
  readonly reading: SourceContents;
}

/**
 * Whether two projects form one cluster: one's files name hosts of the other, or their directories differ only in a
 * final number, as `zk1` and `zk2` do. Projects that share a directory or a host name are alternatives instead.
 */
function belongTogether(a: ProjectContents, b: ProjectContents, systems: PluginCatalog): boolean {
  const directoryOf = ({ files }: ProjectContents) => dirname(files[0]!);
  const hasAny = ({ reading }: ProjectContents, names: readonly string[]) =>
    hostNames(reading).some((name) => names.includes(name));
  if (directoryOf(a) === directoryOf(b) || hasAny(a, hostNames(b.reading))) return false;
  const uses = (a: ProjectContents, b: ProjectContents) =>
    hasAny(b, systems.hostNamesIn(a.reading.copies));
  const stem = (read: ProjectContents) => directoryOf(read).replace(/\d+$/, '');
  return uses(a, b) || uses(b, a) || stem(a) === stem(b);
}

/**
 * Groups Compose files into projects: in each folder, the files that `docker compose` uses by default.
 * Files with other names form one project if they define different services.
 */
function projectsOf(input: ImportInput, paths: readonly string[]): Project[] {
  if (input.file)
    return paths.map((path) => ({ files: [path], directory: input.directory, isDefault: false }));

  const directories = new Set(
    paths.length > 0 ? [input.directory, ...paths.map((path) => dirname(path))] : [],
  );
  const defaults = [...directories]
    .map((directory) => ({
      files: defaultFiles(input, directory, paths),
      directory,
      isDefault: true,
    }))
    .filter(({ files }) => files.length > 0);

  const namesIn = (path: string) =>
    DocumentNode.allIn(input, path, false).flatMap((root) =>
      root.get('services').entries.map(([name]) => name),
    );

  const others: string[][] = [];
  for (const path of paths) {
    if (OVERRIDE.test(path) || defaults.some(({ files }) => files.includes(path))) continue;

    const override = ['yaml', 'yml']
      .map((end) => path.replace(/ya?ml$/, `override.${end}`))
      .filter((other) => paths.includes(other));
    const names = namesIn(path);

    const isPart = (other: string) =>
      dirname(other) === dirname(path) &&
      ![path, other].some((file) => DEFAULT_NAMES.includes(basename(file))) &&
      !namesIn(other).some((name) => names.includes(name));

    const project = others.find((files) => files.every(isPart));
    if (project) project.push(path);
    else others.push([path, ...override]);
  }

  return [
    ...defaults,
    ...others.map((files) => ({ files, directory: dirname(files[0]!), isDefault: false })),
  ];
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
  const override = OVERRIDES.map((name) => join(directory, name)).find((path) =>
    DISK_FILES.kindOf(path),
  );
  return base === undefined ? [] : [base, override ?? []].flat();
}
