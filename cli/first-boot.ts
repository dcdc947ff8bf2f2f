/** Boots an imported cluster once for `quorate init --conf`, and says what to supply if it does not start. */

import { english } from '../core/base/errors/message.ts';
import { unique, uniqueBy } from '../core/base/util/lists.ts';
import type { ConfigurationFile, FileKey } from '../core/plugin/declarations/define.ts';
import { idOf } from '../core/plugin/declarations/statement.ts';
import type { ClusterWarning } from '../core/result/failure.ts';
import type { ScenarioResult } from '../core/result/result.ts';
import { readNotes } from '../core/result/stored-notes.ts';
import { isStartGap } from '../core/rules/commands/script-incomplete.ts';
import type { LoadedCluster } from '../core/scenario/cluster-loader.ts';
import type { ScenarioModel } from '../core/scenario/model.ts';
import { ProgressBoard } from '../core/workers/progress-board.ts';
import { CLUSTER_FILE, type ImportedCluster, standInsNamedIn } from '../features/import/index.ts';
import { loadProject } from '../features/project/load-project.ts';
import { runScenario } from '../features/run/run.ts';
import { placeOfKey } from '../features/trials/user-keys.ts';
import { logOf, startFailureOf } from '../features/trials/working-services.ts';
import { SecretMask } from '../report/redaction/secret-mask.ts';
import { sanitizeLine } from '../report/text/clean.ts';
import { humanDuration } from '../report/text/units.ts';
import { truncate } from '../report/text/width.ts';
import type { CommandOutput } from './output/command-output.ts';

/** Exists only in memory. */
const BOOT_FILE = 'first-boot.yaml';
const BOOT_SCENARIO = `cluster: ./${CLUSTER_FILE}\ntimeline: [{ wait: 1s }]\n`;
/** A larger cluster can take minutes to boot. */
export const MAX_HOSTS = 300;
const PROGRESS_EVERY_MS = 200;
const MAX_ERROR_LINES = 5;
const MAX_ERROR_COLUMNS = 300;
const MAX_HINTS = 2;

interface FailedBoot {
  /** What failed, and then its errors. Long lines are cut. */
  readonly quotes: readonly string[];
  readonly advice: readonly string[];
}

export async function bootOnce(imported: ImportedCluster, page: CommandOutput): Promise<void> {
  const { style } = page;
  if (imported.hosts.length > MAX_HOSTS)
    return page.print([`  boot  skipped, because the cluster has more than ${MAX_HOSTS} hosts`]);

  page.print(['  boot  starting the simulated cluster']);
  const { files, scenario, cluster } = await loadInMemory(imported, BOOT_SCENARIO);
  const result = scenario && (await boot(scenario));
  if (result?.passed) {
    const time = humanDuration(result.virtualTimeMs);
    const gapLines = new SecretMask(files.sources).inData(describeStartGaps(result));
    return page.print([
      `${style.green('    ok')}  it started in ${time} of virtual time`,
      ...gapLines.map(sanitizeLine),
    ]);
  }

  const failed =
    result && cluster
      ? explainFailure(result, cluster, imported)
      : { quotes: files.problems.map(({ message }) => message), advice: [] };
  const { quotes, advice } = new SecretMask(files.sources).inData(failed);
  const [reason, ...details] = [...quotes.map(shortLine), ...advice.map(sanitizeLine)];
  page.print([
    `${style.red(' error')}  it failed to start: ${reason}`,
    ...details.map((line) => `        ${line}`),
  ]);
}

/** These would otherwise first show in the verdict of the project's first run. */
function describeStartGaps(result: ScenarioResult): string[] {
  const notes = readNotes(result).filter(isStartGap);
  const hint = notes[0]?.hint;
  if (!hint) return [];

  return [
    ...notes.map(({ message }) => `  note  ${english(message)}`),
    `        With any of these, \`quorate run\` gives UNKNOWN. ${english(hint)}`,
  ];
}

export async function loadInMemory(imported: ImportedCluster, scenarioText: string) {
  const texts = new Map([...imported.files, [BOOT_FILE, scenarioText]]);
  const files = await loadProject([BOOT_FILE, CLUSTER_FILE], { cwd: imported.into, texts });
  const cluster = files.loaded.find((item) => 'origins' in item);
  return { files, scenario: files.scenarios[0], cluster };
}

/** On a terminal, one line shows the current step. */
export async function boot(scenario: ScenarioModel): Promise<ScenarioResult> {
  const { stderr } = process;
  const show = (text: string) =>
    stderr.isTTY && stderr.write(`\r\x1b[K${truncate(text, (stderr.columns || 80) - 1)}`);

  let shownAtMs = 0;
  const { result } = await runScenario(scenario, {
    seed: 1,
    executor: 'inline',
    progressMemory: ProgressBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress(timeUs, title) {
      if (performance.now() - shownAtMs < PROGRESS_EVERY_MS) return;
      shownAtMs = performance.now();
      show(`        ${humanDuration(timeUs / 1_000)}  ${sanitizeLine(english(title))}`);
    },
  }).finally(() => show(''));
  return result;
}

function explainFailure(
  result: ScenarioResult,
  cluster: LoadedCluster,
  imported: ImportedCluster,
): FailedBoot {
  const log = logOf({ result }, undefined, cluster.registry).slice(-MAX_ERROR_LINES);
  const suspectAssumptions = standInsNamedIn(
    log.join('\n'),
    imported.assumed,
    imported.assumed,
  ).filter(({ touches }) => touches?.length);
  const guessLines = uniqueBy(suspectAssumptions, idOf).map(
    ({ why }) => `This assumption may be the cause: ${why}`,
  );

  const { causes, warning } = result.failure!;
  const hints = warning
    ? [describeWarning(inSource(warning, imported))]
    : guessLines.slice(0, MAX_HINTS);
  const failureLines = [
    ...causes.map(({ sentence }) => sentence),
    ...hints,
    ...log.filter((line) => !line.includes(' WARN ')),
  ];
  const setting = settingNamedIn(failureLines, cluster);
  const advice = setting ? [...hints, describeSetting(setting, { ...cluster, imported })] : hints;

  return {
    quotes: [startFailureOf({ result }), ...unique(log).map((line) => `| ${line}`)],
    advice: advice.length > 0 ? advice : ['`quorate run -v` shows the start with all its logs.'],
  };
}

export function shortLine(line: string): string {
  return truncate(sanitizeLine(line), MAX_ERROR_COLUMNS);
}

/** Points a warning at the user's file, instead of the import's copy in memory. */
export function inSource(warning: ClusterWarning, imported: ImportedCluster): ClusterWarning {
  return { ...warning, at: warning.at && imported.placeInSource(warning.at) };
}

export function describeWarning({ message, hint = '', at }: ClusterWarning): string {
  return `${at ? `${at.file}:${at.line}` : 'As simulated'}: ${message}. ${hint}`;
}

/** Finds the first property that the evidence mentions. */
function settingNamedIn(
  evidence: readonly string[],
  { registry }: LoadedCluster,
): FileKey | undefined {
  const words = evidence.flatMap((line) => line.match(/[\w.-]*\w/g) ?? []);
  const [setting] = words.flatMap((key) =>
    [...registry.configurationFiles]
      .filter(([, { definition }]) => isPropertyOf(definition, key))
      .map(([file]) => ({ file, key })),
  );
  return setting;
}

function describeSetting({ file, key }: FileKey, cluster: LoadedCluster): string {
  const place = placeOfKey(file, key, cluster);
  const where = `in the source, or under \`conf\` in ${CLUSTER_FILE}`;
  return place
    ? `Check \`${key}\` (${place}). Correct it ${where}.`
    : `Your ${file} does not set \`${key}\`. Set it ${where}.`;
}

/**
 * Whether a word from a log is a property of this file, possibly with a suffix such as a nameservice. Ignores
 * properties that are plain words, such as `server`, since logs contain those by chance.
 */
function isPropertyOf({ keys }: ConfigurationFile, word: string): boolean {
  return Object.keys(keys).some((key) => /[.A-Z]/.test(key) && `${word}.`.startsWith(`${key}.`));
}
