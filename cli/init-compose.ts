/** `init --compose`: builds a project around a Compose file, and says what its services have become. */

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { Document, isMap, isSeq, stringify, visit } from 'yaml';
import { unique } from '../core/base/util/lists.ts';
import { knownWorkloadName } from '../core/plugin/declarations/programs.ts';
import { createScalarNode } from '../core/plugin/values/problem.ts';
import { sh } from '../core/plugin/values/shell-words.ts';
import { syntheticSpan } from '../core/scenario/load/plain.ts';
import { findOverride } from '../features/compose/project-files.ts';
import { CLUSTER_FILE, type ImportProblems } from '../features/import/index.ts';
import {
  type Application,
  planApplication,
  type RequestFlags,
} from '../features/services/from-compose/application.ts';
import type { ProgramGroup } from '../features/services/from-compose/programs.ts';
import {
  type ReadProject,
  readComposeCluster,
} from '../features/services/from-compose/read-cluster.ts';
import { describeRemarks, type Remark } from '../features/services/from-compose/remarks.ts';
import { recoverySteps } from '../features/services/from-compose/scenarios.ts';
import { freeName, hostNames } from '../features/services/from-compose/service.ts';
import { sanitizeLine } from '../report/text/clean.ts';
import type { Style } from '../report/text/style.ts';
import {
  type Prerequisites,
  prerequisitesOf,
  WORKFLOW_FILE,
  withInstallScript,
} from './init-real-service.ts';
import { type Replacement, relativeToCwd, templateFiles } from './scaffold.ts';

export { runsHadoop } from '../features/import/sources/compose/runs-hadoop.ts';

const MAX_FLOW_LENGTH = 90;
const WRITES_SCENARIO = 'writes.yaml';
const APPLICATION_SCENARIO = 'application.yaml';
const BOUND_NAMES = ['users', 'back', 'settled', 'length', 'member'];

interface ComposeScaffold {
  readonly files: Map<string, string>;
  readonly prerequisites: Prerequisites;
  readonly read: ReadProject;
  readonly firstScenario: string | undefined;
}

/** The template is an overlay on that of a real service. */
export function composeScaffold(
  path: string,
  into: string,
  common: readonly Replacement[],
  requests: RequestFlags,
): ComposeScaffold | ImportProblems {
  const directory = resolve(into);
  const compose = pathFrom(directory, resolve(path));
  const at = syntheticSpan(join(directory, CLUSTER_FILE));
  const request = {
    paths: [createScalarNode(compose, at)],
    additions: { kind: 'map', entries: [], at } as const,
  };
  const read = readComposeCluster(request, process.cwd());
  if ('problems' in read) return read;

  const { groups, stores, clientHost } = read;
  const application = planApplication(requests, read);
  const firstMember = groups.flatMap(({ services }) => services).find(({ isJob }) => !isJob)!;
  const replacements: Replacement[] = [
    ...common,
    ...renamedIfTaken(read),
    [/\bown-title\b/g, 'the images'],
    [/\bown-client\b/g, clientHost],
    [/\bown-service\b/g, firstMember.name],
  ];
  const files = new Map(
    ['project', 'real-service/project', 'compose/project'].flatMap((name) => [
      ...templateFiles(name, replacements),
    ]),
  );
  const parts = templateFiles('compose/parts', replacements);
  const append = (file: string, ...texts: string[]) =>
    files.set(file, files.get(file) + texts.join(''));

  append(CLUSTER_FILE, formatData({ compose }), parts.get('additions.txt')!);
  if (application) {
    const services = { [application.service.name]: application.additions };
    append(CLUSTER_FILE, '\n', formatData({ services }), parts.get('application-notes.txt')!);
    files.set(APPLICATION_SCENARIO, applicationScenario(application, replacements));
  }
  append('healthy.yaml', formatData({ steps: recoverySteps(read) }));

  const storeParts = stores.map((store) => partsForStore(store, stores.length > 1, replacements));
  for (const { file, texts } of storeParts) files.set(file, texts.get(WRITES_SCENARIO)!);
  if (!application)
    append(
      'first.yaml',
      storeParts[0]?.texts.get('with-workload.txt') ?? parts.get('without-workload.txt')!,
    );
  placeWorkflow(files, read, directory);

  const images = unique(groups.map(({ services }) => services[0]!.image)).join(', ');
  const notes = [`Quorate pulls and builds nothing. The test needs these images: ${images}.`];
  const prerequisites = prerequisitesOf({ packages: ['uidmap'], notes });
  return { files, read, prerequisites, firstScenario: application && APPLICATION_SCENARIO };
}

/** The scenarios bind these names, which must differ from those of the hosts. */
function renamedIfTaken({ plan }: ReadProject): Replacement[] {
  const hosts = Object.keys(plan.attachments);
  return BOUND_NAMES.filter((name) => hosts.includes(name)).map((name) => [
    new RegExp(`(?<=as: |since: |{{ |each: { |measure: |^  |workloads: { )${name}\\b`, 'gm'),
    freeName(name, [...hosts]),
  ]);
}

function applicationScenario(
  { victims, hasWrites }: Application,
  replacements: readonly Replacement[],
): string {
  const parts = templateFiles('compose/parts', [
    [
      /\bown-services\b/g,
      stringify(victims, { flow: true, flowCollectionPadding: false, lineWidth: 0 }).trim(),
    ],
    [/\bown-successes\b/g, hasWrites ? 'acknowledged-writes' : 'acknowledged'],
    [/\bown-work\b/g, hasWrites ? 'writes' : 'reads'],
    ...replacements,
  ]);
  return parts.get(APPLICATION_SCENARIO) + (hasWrites ? parts.get('application-writes.txt')! : '');
}

/** Each store has its own scenario, so that the failure of one hides nothing about the others. */
function partsForStore(
  { name }: ProgramGroup,
  isOneOfSeveral: boolean,
  replacements: readonly Replacement[],
): { file: string; texts: Map<string, string> } {
  const file = isOneOfSeveral ? `writes-${name.toLowerCase()}.yaml` : WRITES_SCENARIO;
  const texts = templateFiles('compose/parts', [
    [/\bown-store\b/g, name],
    [/\bown-workload\b/g, `node/${knownWorkloadName(name)}`],
    [/\bown-scenario\b/g, file],
    ...replacements,
  ]);
  return { file, texts };
}

function pathFrom(directory: string, path: string): string {
  const relativePath = relative(directory, path);
  return /^(\.\.(\/|$)|$)/.test(relativePath) ? relativePath || '.' : `./${relativePath}`;
}

/** GitHub reads workflows only at the root of a repository. */
function placeWorkflow(
  files: Map<string, string>,
  { namedFiles }: ReadProject,
  directory: string,
): void {
  const compose = sh`docker compose ${namedFiles.flatMap((file) => ['-f', relative(directory, file)])}`;
  // A service may use the image that another builds, and which no registry has.
  const script = `sudo apt-get install -y uidmap\n${compose} build\n${compose} pull --ignore-buildable --policy missing\n`;
  const workflow = withInstallScript(files.get(WORKFLOW_FILE)!, script);

  const root = findRepositoryRoot(directory, dirname(namedFiles[0]!));
  if (root === directory) return void files.set(WORKFLOW_FILE, workflow);

  const inRoot = relative(root, directory);
  const defaults = `    defaults: { run: { working-directory: ${JSON.stringify(inRoot)} } }\n`;
  const moved = workflow
    .replace(/^(?= {4}steps:$)/m, () => defaults)
    .replace(/(?<=path: )findings\.tar\.gz/, (name) => JSON.stringify(join(inRoot, name)));

  const isTaken = existsSync(join(root, WORKFLOW_FILE));
  const name = isTaken
    ? WORKFLOW_FILE.replace(/(?=\.yml$)/, `-${basename(directory)}`)
    : WORKFLOW_FILE;
  files.delete(WORKFLOW_FILE);
  files.set(relative(directory, join(root, name)), moved);
}

/** Without a repository, the Compose file's directory will become its root, if the project lies inside. */
function findRepositoryRoot(directory: string, composeDirectory: string): string {
  const ancestors = [directory];
  while (dirname(ancestors.at(-1)!) !== ancestors.at(-1))
    ancestors.push(dirname(ancestors.at(-1)!));

  const root = ancestors.find((ancestor) => existsSync(join(ancestor, '.git')));
  return root ?? (ancestors.includes(composeDirectory) ? composeDirectory : directory);
}

/** Writes small maps and lists on one line, as the examples do. */
function formatData(data: unknown): string {
  const document = new Document(data, { aliasDuplicateObjects: false });
  visit(document, (_key, node, path) => {
    if (!isMap(node) && !isSeq(node)) return;
    const text = JSON.stringify(node);
    const isSection = path.length <= 3;
    node.flow = !isSection && text.length <= MAX_FLOW_LENGTH && !text.includes('\\n');
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

export function describeSimulation(path: string): string[] {
  return [
    `  read  ${sanitizeLine(path)} runs Hadoop or HBase, so it is imported for the simulator, and no image is run`,
    '',
  ];
}

export function describeServices(
  { namedFiles, groups, stores, remarks, plan }: ReadProject,
  style: Style,
): string[] {
  const memberLines = groups.map((group) => {
    const { name, services, known } = group;
    const { image, isJob, settings } = services[0]!;
    const evidence = settings.healthcheck?.test
      ? 'healthcheck'
      : settings.ports
        ? 'ports'
        : "the image's healthcheck or ports";
    const features = [
      image,
      isJob ? 'job' : known?.leaderState ? 'leader check' : evidence,
      ...(stores.includes(group) ? ['workload'] : []),
    ];
    return `        ${name} on ${hostNames(services).join(', ')}  (${features.join(', ')})`;
  });

  const doubts = plan.doubtfulKeys.flatMap(({ id, at, needs }): Remark[] =>
    needs ? [] : [{ code: 'doubtful', subject: id, at }],
  );
  const override = namedFiles.length === 1 ? findOverride(dirname(namedFiles[0]!)) : undefined;
  const unread = override ? [{ code: 'override', subject: relativeToCwd(override) } as const] : [];
  const notes = describeRemarks([...unread, ...doubts, ...remarks]);
  return [
    '',
    `  read  ${namedFiles.map(relativeToCwd).join(', ')}: its services run as real processes, from their images`,
    '',
    ...memberLines.map(sanitizeLine),
    ...(notes.length > 0 ? [''] : []),
    ...notes.map((line) => `${style.yellow(' note ')}  ${sanitizeLine(line)}`),
  ];
}
