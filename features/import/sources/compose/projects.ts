/**
 * Docker Compose: chooses the projects of a directory that make up the cluster.
 *
 * Every candidate project is read, and the one with the highest `weight` is chosen. Another joins it if it belongs with
 * all those chosen so far. Each project's problems are held back, so that an unused project cannot fail the import.
 */

import { dirname } from 'node:path';
import { compact } from '../../../../core/base/util/lists.ts';
import { outside } from '../../../../core/plugin/declarations/assumption.ts';
import { formatList } from '../../../../core/plugin/values/problem.ts';
import type { Problem } from '../../../../core/plugin/values/source.ts';
import { ComposeProject } from '../../../compose/project.ts';
import { findProjects, type ProjectFiles } from '../../../compose/project-files.ts';
import type { ImportInput } from '../../../source-files/input.ts';
import { mayRunDaemon, type SourceContents, type SourceReader } from '../../reading.ts';
import type { PluginCatalog } from '../../systems.ts';
import { assume } from '../wordings.ts';
import { readComposeProject } from './project.ts';

interface ProjectContents extends ProjectFiles {
  readonly compose: ComposeProject;
  readonly reading: SourceContents;
  readonly problems: readonly Problem[];
  /** True for the default project of the directory that the user named. */
  readonly isTopDefault: boolean;
}

export const readCompose: SourceReader = (input, systems) => {
  const projects = findProjects(input).map((project) => readProject(project, input, systems));
  const candidates = relevantProjects(withoutIncluded(projects), systems);
  if (candidates.length === 0) return undefined;

  const chosen: ProjectContents[] = [];
  const leftOut: ProjectContents[] = [];
  for (const project of candidates.sort((a, b) => weight(b) - weight(a))) {
    if (chosen.every((part) => belongTogether(part, project, systems))) chosen.push(project);
    else leftOut.push(project);
  }

  input.problems.push(...chosen.flatMap(({ problems }) => problems));
  return mergeProjects(chosen, leftOut, input);
};

function readProject(
  project: ProjectFiles,
  input: ImportInput,
  systems: PluginCatalog,
): ProjectContents {
  const earlierProblemCount = input.problems.length;
  const compose = new ComposeProject(input, project);
  const reading = readComposeProject(compose, systems);
  const problems = input.problems.splice(earlierProblemCount);

  const isTopDefault = project.isDefault && project.directory === input.directory;
  return { ...project, compose, reading, problems, isTopDefault };
}

/** A file that another one includes or extends is not a separate project. */
function withoutIncluded(projects: readonly ProjectContents[]): ProjectContents[] {
  return projects.filter((project) => {
    const isIncluded = projects.some(
      (other) => includes(other, project) && !includes(project, other),
    );
    return project.isTopDefault || !isIncluded;
  });
}

function includes(outer: ProjectContents, inner: ProjectFiles): boolean {
  return outer.compose.files.has(inner.files[0]!);
}

/** The projects that have daemons, or a host that the first project's files name, or that are too broken to tell. */
function relevantProjects(
  projects: readonly ProjectContents[],
  systems: PluginCatalog,
): ProjectContents[] {
  const namedHosts = systems
    .hostNamesIn(projects[0]?.reading.copies ?? [])
    .map((name) => name.toLowerCase());

  return projects.filter((project) => {
    const { reading, problems, compose } = project;
    const hasNamedHost = hostNames(reading).some((name) => namedHosts.includes(name.toLowerCase()));
    const isBroken =
      problems.length > 0 && (reading.machines?.length === 0 || compose.isIncomplete);
    return weight(project) > 0 || hasNamedHost || isBroken;
  });
}

/** Prefers a project with a default name at the top, then the one with the most daemons. */
function weight({ reading: { machines = [], copies }, isTopDefault }: ProjectContents): number {
  const configuredHosts = new Set(copies.flatMap(({ hosts = [] }) => hosts));
  const signsOfDaemons = machines.filter(mayRunDaemon).length + configuredHosts.size;
  return signsOfDaemons > 0 && isTopDefault ? Number.MAX_SAFE_INTEGER : signsOfDaemons;
}

function mergeProjects(
  chosen: readonly ProjectContents[],
  leftOut: readonly ProjectFiles[],
  input: ImportInput,
): SourceContents {
  const readings = chosen.map(({ reading }) => reading);
  const fileNames = fileNamesOf(chosen, input);

  return {
    ...readings[0],
    source: `the Compose ${fileNames.length > 1 ? 'files' : 'file'} ${formatList(fileNames)}`,
    documents: [
      ...chosen.flatMap(({ compose }) => [...compose.files, ...compose.envFiles]),
      ...readings.flatMap(({ documents = [] }) => documents),
    ],
    copies: readings.flatMap(({ copies }) => copies),
    machines: readings.flatMap(({ machines = [] }) => machines),
    software: readings.flatMap(({ software = [] }) => software),
    groups: new Map(readings.flatMap(({ groups = [] }) => [...groups])),
    addresses: readings.flatMap(({ addresses = [] }) => addresses),
    assumptions: compact([
      leftOut.length > 0 &&
        outside(assume('other-compose-files', { files: fileNamesOf(leftOut, input) })),
      ...readings.flatMap(({ assumptions = [] }) => assumptions),
    ]),
  };
}

function fileNamesOf(projects: readonly ProjectFiles[], input: ImportInput): string[] {
  return projects.flatMap(({ files }) => files).map((path) => input.nameOf(path));
}

function hostNames({ machines = [] }: SourceContents): string[] {
  return machines.flatMap(({ name, aliases = [] }) => [name, ...aliases]);
}

/**
 * Whether two projects form one cluster: one's files name hosts of the other, or their directories differ only in a
 * final number, as `zk1` and `zk2` do. Projects that share a directory or a host name are alternatives instead.
 */
function belongTogether(a: ProjectContents, b: ProjectContents, systems: PluginCatalog): boolean {
  const directoryOf = ({ files }: ProjectContents) => dirname(files[0]!);
  const hasHostAmong = ({ reading }: ProjectContents, names: readonly string[]) =>
    hostNames(reading).some((name) => names.includes(name));
  if (directoryOf(a) === directoryOf(b) || hasHostAmong(a, hostNames(b.reading))) return false;
  const namesHostOf = (a: ProjectContents, b: ProjectContents) =>
    hasHostAmong(b, systems.hostNamesIn(a.reading.copies));
  const stem = (project: ProjectContents) => directoryOf(project).replace(/\d+$/, '');
  return namesHostOf(a, b) || namesHostOf(b, a) || stem(a) === stem(b);
}
