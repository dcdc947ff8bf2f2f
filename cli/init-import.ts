/** `init --conf`: adds the files of an imported cluster to a new project, and says what was read. */

import { unique } from '../core/base/util/lists.ts';
import {
  acceptanceOf,
  collectUnconfirmedReleases,
  type UnconfirmedFields,
} from '../core/scenario/unconfirmed-releases.ts';
import {
  CLUSTER_FILE,
  describeAssumptions,
  describeFolderDoubts,
  describeFolderRisk,
  formatHostTable,
  formatProjectFile,
  type ImportedCluster,
  isStandIn,
  isUrl,
  listFolderRisks,
} from '../features/import/index.ts';
import { loadProject } from '../features/project/load-project.ts';
import { starterScenarios } from '../features/trials/starter-scenario.ts';
import { formatReleaseRemarks } from '../report/summary/release-remarks.ts';
import { sanitizeLine } from '../report/text/clean.ts';
import type { Style } from '../report/text/style.ts';
import { assessWorkflow, validatingWorkflow, WORKFLOW_FILE } from './assess-workflow.ts';
import type { CommandOutput } from './output/command-output.ts';
import { IGNORED_KEYS_FILE, ignoredKeysText } from './output/ignored-keys.ts';
import { misspellingNotes } from './output/misspellings.ts';

/** Limits the host table and the list of assumptions, so that the whole output fits in 60 lines. */
const MAX_LISTED_LINES = 14;
const MAX_LISTED_RISKS = 4;
const RELEASE_CODES = ['release', 'oldest-release', 'unknown-release'];
const NO_WORKFLOW =
  'The source is outside the project, so no workflow was created to assess pull requests.';

export interface ImportSummary {
  readonly imported: ImportedCluster;
  readonly hasWorkflow: boolean;
  /** What the user must know about the simulated releases. */
  readonly releaseNotes: readonly string[];
  readonly misspellings: readonly string[];
  /** The lines of the note on the clients that the first scenarios leave out. */
  readonly leftOutClients: readonly string[];
}

/** Changes `files`, which come from the project template. */
export async function addImportedFiles(
  files: Map<string, string>,
  imported: ImportedCluster,
  directory: string,
): Promise<ImportSummary> {
  files.delete('first.yaml');
  addClusterFiles(files, imported);

  const { warnings, loaded } = await loadProject([CLUSTER_FILE], {
    cwd: directory,
    texts: imported.files,
  });
  const cluster = loaded.find((item) => 'origins' in item);
  const releases = cluster ? collectUnconfirmedReleases(cluster.registry, cluster.model) : {};

  const { findRuledOutClients, describeRuledOutClients } = await import('./ruled-out-clients.ts');
  const ruledOut = cluster && (await findRuledOutClients(imported, cluster));
  for (const [path, text] of starterScenarios(imported, ruledOut)) files.set(path, text);

  files.set('.github/workflows/quorate.yml', validatingWorkflow());
  const workflow = assessWorkflow(imported);
  if (workflow) files.set(WORKFLOW_FILE, workflow);

  const ignoredKeys = ignoredKeysText(warnings);
  if (ignoredKeys) files.set(IGNORED_KEYS_FILE, ignoredKeys);

  const misspellings = misspellingNotes(warnings, imported.placeInSource);
  return {
    imported,
    hasWorkflow: files.has(WORKFLOW_FILE),
    releaseNotes: describeReleases(releases),
    misspellings: shortened(misspellings, '`quorate validate` lists all misspellings'),
    leftOutClients: ruledOut ? describeRuledOutClients(ruledOut) : [],
  };
}

function describeReleases({
  unconfirmedReleases = [],
  unconfirmedPatches = [],
}: UnconfirmedFields): string[] {
  const ofLines = unconfirmedReleases.map(
    (release) =>
      `runs are UNKNOWN until you add \`accepted-releases: [${acceptanceOf(release)}]\` to ${CLUSTER_FILE}: the simulation of that release was never compared with the real software`,
  );
  const ofPatches = formatReleaseRemarks([{ unconfirmedPatches }]).map(
    (phrase) => `${phrase}: your patch release may fail where a run passes`,
  );
  return [...ofLines, ...ofPatches];
}

function addClusterFiles(files: Map<string, string>, imported: ImportedCluster): void {
  if (!isUrl(imported.path)) {
    files.set(CLUSTER_FILE, formatProjectFile(imported));
    return;
  }

  // No later command may depend on a running cluster, so its files are saved.
  for (const [path, text] of imported.files) files.set(path, text);
}

/** Also boots the cluster once, and prints how that went. */
export async function reportImport(
  { imported, hasWorkflow, releaseNotes, misspellings, leftOutClients }: ImportSummary,
  page: CommandOutput,
): Promise<void> {
  const noteLabel = page.style.yellow(' note ');
  page.print(describeImport(imported, hasWorkflow, page.style));
  page.print(
    [...releaseNotes, ...misspellings].map((note) => `${noteLabel}  ${sanitizeLine(note)}`),
  );

  const { bootOnce } = await import('./first-boot.ts');
  await bootOnce(imported, page);
  page.print(leftOutClients.map((line, at) => `${at === 0 ? noteLabel : '      '}  ${line}`));
}

function describeImport(imported: ImportedCluster, hasWorkflow: boolean, style: Style): string[] {
  const table = shortened(
    formatHostTable(imported),
    `\`quorate explain ${CLUSTER_FILE}\` lists all hosts`,
  );

  // List releases and guesses first, so that truncation drops the other facts that the source states.
  const releases = imported.assumed.filter(({ code = '' }) => RELEASE_CODES.includes(code));
  const ranked = unique([...releases, ...imported.assumed.filter(isStandIn), ...imported.assumed]);
  const notes = shortened(describeAssumptions(ranked), '`quorate run -v` lists all guesses');
  notes.unshift(...describeFolderDoubts(imported.pods), ...imported.remarks.map(({ why }) => why));
  if (!hasWorkflow) notes.push(NO_WORKFLOW);

  return [
    '',
    ...describeLostFolders(imported, style),
    `  read  ${imported.source}`,
    '',
    ...table.map((line) => `        ${line}`),
    '',
    ...notes.map((note) => `${style.yellow(' note ')}  ${note}`),
  ];
}

function describeLostFolders({ pods }: ImportedCluster, style: Style): string[] {
  const risks = listFolderRisks(pods);
  const lines = risks.slice(0, MAX_LISTED_RISKS).flatMap((risk) => {
    const { why, details, fix } = describeFolderRisk(risk);
    return [
      `${style.red(' risk ')}  ${sanitizeLine(why)}`,
      ...[...details, ['Fix', fix]].map(
        ([label, text]) => `        ${label.padEnd(6)}  ${sanitizeLine(text)}`,
      ),
    ];
  });

  const omitted = risks.length - MAX_LISTED_RISKS;
  if (omitted > 0)
    lines.push(`        … and ${omitted} more; \`quorate assess\` lists all folders`);
  return lines.length > 0 ? [...lines, ''] : [];
}

function shortened(lines: string[], whereElse: string): string[] {
  if (lines.length <= MAX_LISTED_LINES) return lines;
  const shown = lines.slice(0, MAX_LISTED_LINES - 1);
  return [...shown, `… ${lines.length - shown.length} more lines; ${whereElse}`];
}
