/** Completes the directory of a run once its verdict is final: a note can still fail a run after its processes have ended. */

import { existsSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { replaceFile } from '../../../core/base/output/write-file.ts';
import { mapValues } from '../../../core/base/util/records.ts';
import { pluginNames } from '../../../core/plugin/loading/registry.ts';
import type { RunChart } from '../../../core/result/chart.ts';
import { paramFlags } from '../../../core/runner/planned-run.ts';
import type { LoadedFiles } from '../../../core/scenario/load-files.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import { exitCodeForRun } from '../../../report/exit-code.ts';
import { isDistinctive } from '../../../report/redaction/find-secrets.ts';
import { maskOfFiles, SecretMask } from '../../../report/redaction/secret-mask.ts';
import { redactForPage } from '../../../report/redaction/sources.ts';
import type { RunInfo, ScenarioReport } from '../../../report/reporter.ts';
import { searchableHtmlReporter } from '../../../report/reporters/html.ts';
import { collectUserPlugins } from '../../../report/web/own-plugins.ts';
import { findInputs, type RunInputs } from '../inputs/inputs.ts';
import { scanNamedFiles } from '../secrets/file-secrets.ts';
import { outsideSecrets } from '../secrets/output-secrets.ts';
import { usedVariableNames } from '../secrets/private-values.ts';
import { KEPT_PATH, PAGE_FILE, RERUN_SCRIPT, SCENARIO_DIRECTORY, SUMMARY_FILE } from './layout.ts';
import { formatRerunScript } from './rerun-script.ts';
import { type ProjectCopy, planProjectCopy, saveProjectCopy } from './scenario-files.ts';
import { formatSummary, type ServedTests } from './summary.ts';

interface JudgedRun {
  readonly report: ScenarioReport;
  readonly chart: RunChart | undefined;
  readonly scenario: ScenarioModel;
  /** The secrets in the user's files. */
  readonly mask: SecretMask;
  /** Loads only the files of this scenario, since the page embeds them all. */
  readonly loadFiles: () => Promise<LoadedFiles>;
  /** What follows the scenario's file in the `quorate run` command that repeats the run. */
  readonly flags: readonly string[];
  /** The line at which the timeline was cut off, if it was. */
  readonly lastLine?: number | undefined;
  readonly settings?: RunInfo['settings'];
  /** Why the verdict cannot be trusted, if there is a reason. */
  readonly doubt?: string | undefined;
  /** Set if `serve` has opened the run to the user's own tests. The directory lacks those, so it cannot repeat the run. */
  readonly served?: ServedTests | undefined;
}

/** Never throws. The returned report lists what could not be saved. */
export async function completeFolder(run: JudgedRun): Promise<ScenarioReport> {
  const { report, chart, scenario, doubt, served } = run;
  if (report.realProcesses?.logs === undefined) return report;
  const { logs, ...processes } = report.realProcesses;

  const keepsData = !report.passed || doubt !== undefined || Boolean(served?.exitStatus);
  const omitted = (processes.omitted ?? []).filter(({ isError }) => keepsData || isError);
  const attempt = async (path: string, work: (fullPath: string) => void | Promise<void>) => {
    try {
      await work(join(logs, path));
    } catch (error) {
      omitted.push({ path, why: (error as Error).message, isError: true });
    }
  };

  for (const member of keepsData ? [] : (processes.commands ?? [])) {
    for (const copy of [KEPT_PATH.data(member), KEPT_PATH.scratch(member)])
      await attempt(copy, (path) => rmSync(path, { recursive: true, force: true }));
  }

  // The directory gets moved and sent on, so its files do not name it.
  const portable = { ...report, realProcesses: { ...processes, omitted } };
  const inputs = findInputs(scenario);
  const named = scanNamedFiles(scenario, inputs, run.mask.secrets);
  // In a copied file, a plain word such as `orders` is more likely code than the private value that it equals.
  const distinctive = outsideSecrets(scenario, inputs, isDistinctive);
  const maskOfCopies = new SecretMask(scenario, run.mask, distinctive, named.mask);
  const mask = new SecretMask(maskOfCopies, scenario, outsideSecrets(scenario, inputs));
  await attempt(PAGE_FILE, (path) => writePage(path, { ...run, report: portable }, mask));

  let project: ProjectCopy | undefined;
  await attempt(SCENARIO_DIRECTORY, async (path) => {
    const loaded = await run.loadFiles();
    const filesMask = new SecretMask(maskOfFiles(loaded), maskOfCopies);
    project = copyOfProject(run, loaded, { ...inputs, files: named.files }, filesMask);
    saveProjectCopy(path, project);
    if (served) return;

    const script = formatRerunScript(project, rerunArguments(run, project, filesMask));
    replaceFile(join(logs, RERUN_SCRIPT), script);
  });

  await attempt(SUMMARY_FILE, (path) => {
    const programs = scenario.cluster.programs ?? [];
    const { inheritedVariables = [], compose } = scenario.cluster;
    const fromShell = compose?.variables.filter(({ isFromShell }) => isFromShell) ?? [];
    const variables = [...inheritedVariables, ...fromShell.map(({ name }) => name)];
    const facts = {
      ...mask.inData({ result: portable, chart, programs, doubt, served }),
      project,
      variables,
    };
    replaceFile(
      path,
      formatSummary(facts, (kept) => existsSync(join(logs, kept))),
    );
  });

  return { ...report, realProcesses: { ...processes, logs, omitted } };
}

function copyOfProject(
  { scenario, report }: JudgedRun,
  loaded: LoadedFiles,
  { files, directories, images }: RunInputs,
  mask: SecretMask,
): ProjectCopy {
  const workingDirectories = commandPrograms(scenario.cluster).map(({ command }) => command.cwd);
  const variableNames = usedVariableNames(scenario, files);

  return planProjectCopy({
    loaded: redactForPage(loaded, mask).files,
    named: files.filter(({ path }) => !variableNames.has(path)),
    variableNames,
    workingDirectories: [...workingDirectories, ...directories],
    images,
    startEpochMs: report.realProcesses?.clock?.startEpochMs ?? Infinity,
    mask,
  });
}

/** A secret in a parameter gets the same placeholder as in the files. */
function rerunArguments(
  { scenario, flags, lastLine }: JudgedRun,
  { root }: ProjectCopy,
  mask: SecretMask,
): string[] {
  const file = `./${relative(root, scenario.file)}`;
  const params = mapValues(scenario.params, (value) => mask.inReplayedFile(value));
  return [lastLine === undefined ? file : `${file}:${lastLine}`, ...paramFlags(params), ...flags];
}

async function writePage(path: string, run: JudgedRun, knownSecrets: SecretMask): Promise<void> {
  const loaded = await run.loadFiles();
  const mask = new SecretMask(maskOfFiles(loaded), knownSecrets);
  const report = mask.inData(run.report);
  const { seed, executor, passed, wallTimeMs } = report;

  const reporter = searchableHtmlReporter({
    write: (html) => replaceFile(path, html),
    colour: false,
    columns: undefined,
    verbose: false,
    readFile: mask.reader((file) => loaded.sources.get(file)),
    reduceSources: async () => redactForPage(loaded, mask),
  });

  const index = Math.max(
    0,
    loaded.scenarios.findIndex(({ name }) => name === run.scenario.name),
  );
  await reporter.onRunStart?.({
    mode: 'run',
    version: packageVersion(),
    seed,
    executor,
    scenarios: [{ ...report, index }],
    ...(run.settings && { settings: mask.inData(run.settings) }),
    plugins: pluginNames(loaded.registries.values()),
    ownPlugins: collectUserPlugins(loaded.registries.keys(), process.cwd()),
  });
  await reporter.onScenarioEnd?.(report, mask.inData(run.chart));
  await reporter.onRunEnd?.({
    passed,
    exitCode: exitCodeForRun([report], [], undefined),
    interrupted: undefined,
    wallTimeMs,
    scenarios: [report],
    notRun: [],
    problems: [],
    warnings: [],
    errors: [],
  });
}
