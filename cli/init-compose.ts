/** `init --compose`: builds the files of a project from a converted Compose file, and says what became of it. */

import { relative, resolve } from 'node:path';
import { Document, isMap, isSeq, parse, visit } from 'yaml';
import { roleIndex } from '../core/plugin/loading/registry.ts';
import { sh } from '../core/plugin/values/shell-words.ts';
import { CLUSTER_FILE, type ImportProblems } from '../features/import/index.ts';
import { PluginCatalog } from '../features/import/systems.ts';
import {
  type ConvertedProject,
  convertCompose,
} from '../features/services/from-compose/convert.ts';
import { describeRemarks } from '../features/services/from-compose/remarks.ts';
import { faultSteps, recoverySteps } from '../features/services/from-compose/scenarios.ts';
import { hostNames } from '../features/services/from-compose/service.ts';
import { sanitizeLine } from '../report/text/clean.ts';
import type { Style } from '../report/text/style.ts';
import {
  type Prerequisites,
  prerequisitesOf,
  starterCluster,
  WORKFLOW_FILE,
  withInstallScript,
} from './init-real-service.ts';
import { type Replacement, relativeToCwd, templateFiles } from './scaffold.ts';

export { runsHadoop } from '../features/import/sources/compose/runs-hadoop.ts';

const MAX_FLOW_LENGTH = 90;
const WRITES_SCENARIO = 'writes.yaml';

interface ComposeProject {
  readonly files: Map<string, string>;
  readonly prerequisites: Prerequisites;
  readonly converted: ConvertedProject;
}

/** The template is an overlay on that of a real service. */
export async function composeProject(
  path: string,
  into: string,
  common: readonly Replacement[],
): Promise<ComposeProject | ImportProblems> {
  const starter = (name: string) => parse(starterCluster({ name })).programs;
  const { registry } = await PluginCatalog.load();
  const roleNames = [...roleIndex(registry.roles).keys()];
  const converted = convertCompose(path, resolve(into), { starter, roleNames });
  if ('problems' in converted) return converted;

  const { cluster, members, loaded, clientHost } = converted;
  const memberHosts = hostNames(members.flatMap(({ services }) => services));
  const replacements: Replacement[] = [
    ...common,
    [/\bown-title\b/g, 'the images'],
    [/\bown-client\b/g, clientHost],
    [/\bown-member\b/g, members[0]!.name],
    [/\bown-members\b/g, `[${memberHosts.join(', ')}]`],
  ];
  const files = new Map(
    ['project', 'real-service/project', 'compose/project'].flatMap((name) => [
      ...templateFiles(name, replacements),
    ]),
  );
  const parts = templateFiles('compose/parts', replacements);
  const append = (file: string, ...texts: string[]) =>
    files.set(file, files.get(file) + texts.join(''));

  append(CLUSTER_FILE, '\n', formatData(cluster));
  append('healthy.yaml', formatData({ steps: recoverySteps(converted) }));
  append('first.yaml', formatData({ timeline: faultSteps(converted) }));
  append('first.yaml', parts.get(loaded ? 'with-workload.txt' : 'without-workload.txt')!);
  if (loaded) files.set(WRITES_SCENARIO, parts.get(WRITES_SCENARIO)!);
  files.set(
    WORKFLOW_FILE,
    withInstallScript(files.get(WORKFLOW_FILE)!, imageScript(converted, into)),
  );

  const images = converted.images.join(', ');
  const notes = [`Quorate pulls and builds nothing. The test needs these images: ${images}.`];
  return { files, converted, prerequisites: prerequisitesOf({ packages: [], notes }) };
}

function imageScript({ files }: ConvertedProject, into: string): string {
  const flags = files.flatMap((file) => ['-f', relative(resolve(into), file)]);
  const compose = sh`docker compose ${flags}`;
  return `${compose} pull --ignore-buildable\n${compose} build\n`;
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

export function describeConversion(converted: ConvertedProject, style: Style): string[] {
  const { files, members, loaded, remarks } = converted;
  const memberLines = members.map((group) => {
    const { name, services, known, keys } = group;
    const check = known?.leaderState ? 'leader check' : 'poll' in keys ? 'poll' : 'no healthcheck';
    const features = [services[0]!.image, check, ...(group === loaded ? ['workload'] : [])];
    return `        ${name} on ${hostNames(services).join(', ')}  (${features.join(', ')})`;
  });

  return [
    '',
    `  read  ${files.map(relativeToCwd).join(', ')}: its services run as real processes, from their images`,
    '',
    ...memberLines.map(sanitizeLine),
    ...(remarks.length > 0 ? [''] : []),
    ...describeRemarks(remarks).map((line) => `${style.yellow(' note ')}  ${sanitizeLine(line)}`),
  ];
}
