/** Reads a Compose project as a cluster of real processes. Every command does so anew, so nothing is copied from the user's files. */

import { dirname, join, resolve } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { unique } from '../../../core/base/util/lists.ts';
import { displayPath } from '../../../core/base/util/paths.ts';
import { collectInto, problem } from '../../../core/plugin/values/problem.ts';
import type { MapNode, Span } from '../../../core/plugin/values/source.ts';
import type { ComposePlan, ComposeVariable } from '../../../core/scenario/cluster-model.ts';
import type { ComposeCluster, ComposeRequest } from '../../../core/scenario/compose.ts';
import { savedImagePath } from '../../../core/scenario/image-references.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { toSourceNode } from '../../../core/scenario/load/plain.ts';
import type { SourceProblems } from '../../../core/scenario/source.ts';
import { ComposeProject } from '../../compose/project.ts';
import { findNamedProject } from '../../compose/project-files.ts';
import { ImportInput } from '../../source-files/input.ts';
import { reportTooManyHosts } from '../../source-files/size.ts';
import { Additions } from './additions.ts';
import { type ComposeHost, readHosts } from './attachments.ts';
import {
  hostEntry,
  listEntry,
  mapEntry,
  programEntries,
  restartPolicyNode,
} from './cluster-nodes.ts';
import { groupServices, type ProgramGroup } from './programs.ts';
import { readServices } from './read-services.ts';
import type { Remark } from './remarks.ts';
import { freeName, type PlannedService, type Reading } from './service.ts';
import { patienceMsOf, startSteps } from './start-order.ts';

/** Has what `init` says about the project, and needs for its scenarios. */
export interface ReadProject extends ComposeCluster {
  /** Those that `docker compose` would be given. */
  readonly namedFiles: readonly string[];
  readonly groups: readonly ProgramGroup[];
  /** The known services that keep data, and so have a workload. */
  readonly stores: readonly ProgramGroup[];
  readonly clientHost: string;
  /** How long its slowest member may take to become ready. */
  readonly patienceMs: number;
  readonly remarks: readonly Remark[];
}

/**
 * @param cwd the names of files in places are relative to it
 * @throws QuorateError import/no-such-path, import/no-compose-file
 */
export function readComposeCluster(
  { paths, additions }: ComposeRequest,
  cwd: string,
): ReadProject | SourceProblems {
  const named = paths.map(({ text, at }) => resolve(cwd, dirname(at.file), text));
  const missing = paths.filter(
    (_, at) => paths.length > 1 && DISK_FILES.kindOf(named[at]!) !== 'file',
  );
  if (missing.length > 0) {
    const problems = missing.map(({ text, at }) =>
      problem('import/missing-file', { field: 'compose', path: text }, at),
    );
    return { problems, sources: new Map() };
  }

  const path = displayPath(process.cwd(), named[0]!);
  if (!DISK_FILES.kindOf(named[0]!))
    throw new QuorateError(
      'import/no-such-path',
      { path },
      'Name a Compose file, or its directory.',
    );

  const input = new ImportInput(path, new Map(), {
    cwd,
    listsFiles: false,
  });
  const found = findNamedProject(input);
  const namedFiles = named.length > 1 ? named : found.files;
  const project = new ComposeProject(input, { ...found, files: namedFiles }, process.env);

  const serviceNames = project.services.map(({ name }) => name);
  const added = new Additions(additions, serviceNames, collectInto(input.problems));
  const reading = { project, additions: added, remarks: [], doubtfulKeys: [] };

  let cluster: ReturnType<typeof describeCluster> | undefined;
  try {
    const services = readServices(reading);
    if (services.some(({ isJob }) => !isJob))
      cluster = describeCluster(services, paths[0]!.at, reading);
    added.reportUnusedSettled(services.map(({ name }) => name));
  } catch (error) {
    reportTooManyHosts(error, input);
  }

  // The files of variables have been read too, and must stay out of every report.
  const sources = new Map(
    [...project.files].map((path) => [input.sources.nameOf(path), input.text(path) ?? '']),
  );
  if (input.problems.length > 0) return { problems: input.problems, sources };
  if (!cluster) throw new QuorateError('import/no-compose-file', { path: input.path });
  return { ...cluster, namedFiles, sources };
}

/** @param at the place of `compose:` */
function describeCluster(services: readonly PlannedService[], at: Span, reading: Reading) {
  const { project, remarks } = reading;
  const groups = groupServices(services, reading);
  const stores = groups.filter(({ known }) => known?.workload);
  const programs = groups.flatMap((group) => programEntries(group, reading));

  const hosts = readHosts(services, reading);
  const allNames = hosts.flatMap(({ name, attachment }) => [
    name,
    ...Object.values(attachment.networks).flat(),
  ]);
  const clientHost = freeName('client', allNames);
  const programOf = ({ service }: ComposeHost) =>
    groups.find((group) => group.services.includes(service))!.name;

  const secretFiles = services.flatMap(({ definition }) =>
    definition.grants('secrets').flatMap(({ file }) => file?.path ?? []),
  );
  const secrets = unique(secretFiles)
    .filter(isFile)
    .map((file) => toSourceNode({ file }, at));
  const root: MapNode = {
    kind: 'map',
    at,
    entries: [
      listEntry('plugins', at, []),
      mapEntry(
        'programs',
        at,
        programs.map(({ entry }) => entry),
      ),
      mapEntry('hosts', at, [
        ...hosts.map((host) => hostEntry(host, programOf(host))),
        mapEntry(clientHost, at, []),
      ]),
      listEntry('restart-policies', at, services.flatMap(restartPolicyNode)),
      listEntry('secrets', at, secrets),
    ],
  };

  const directories = [
    dirname([...project.files][0]!),
    resolve(project.input.sources.cwd, dirname(at.file)),
  ];
  const images = programs.map(
    ({ entry, image, compose }) =>
      [entry.key, { compose, path: findSavedImage(image, directories) }] as const,
  );

  remarks.push(...[...project.unset].map((subject): Remark => ({ code: 'unset', subject })));
  return {
    root,
    startSteps: startSteps(groups, clientHost, reading),
    images: new Map(images),
    plan: planOf(services, hosts, reading),
    ...{ groups, stores, clientHost, remarks },
    patienceMs: Math.max(...services.map((service) => patienceMsOf(service, reading))),
  };
}

function findSavedImage(image: string, directories: readonly string[]): string {
  const candidates = directories.map((directory) => join(directory, savedImagePath(image)));
  const besideOthers = candidates.find((path) => DISK_FILES.kindOf(dirname(path)));
  return candidates.find((path) => DISK_FILES.kindOf(path)) ?? besideOthers ?? candidates.at(-1)!;
}

function planOf(
  services: readonly PlannedService[],
  hosts: readonly ComposeHost[],
  { project, doubtfulKeys }: Reading,
): ComposePlan {
  const ofEnvFiles = services.flatMap(({ definition: { environment }, settings }) =>
    Object.entries(settings.variables).flatMap(([name, value]): ComposeVariable[] =>
      value === null || environment.has(name) ? [] : [{ name, value, isFromShell: false }],
    ),
  );
  return {
    files: [...project.files],
    variableFiles: [...project.envFiles].filter(isFile),
    variables: [...project.usedVariables, ...ofEnvFiles],
    attachments: Object.fromEntries(hosts.map(({ name, attachment }) => [name, attachment])),
    portMappings: Object.fromEntries(
      hosts.map(({ name, service }) => [name, service.definition.portMappings]),
    ),
    doubtfulKeys,
  };
}

function isFile(path: string): boolean {
  return DISK_FILES.kindOf(path) === 'file';
}
