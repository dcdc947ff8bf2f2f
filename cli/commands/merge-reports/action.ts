/** Implements `quorate merge-reports`: reports the runs of all shards as if one machine had run them. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { SuiteJudge } from '../../../core/runner/verdict/verdict.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { ScenarioRef, ScenarioReport } from '../../../report/reporter.ts';
import type { DocumentFlags } from '../../output/documents.ts';
import { toReportedError } from '../../output/errors.ts';
import { openReporters, type ReporterGroup } from '../../output/reporters.ts';
import { mergeExplorations } from './explorations.ts';
import type { ReportFile } from './read-reports.ts';
import { readReports } from './read-reports.ts';
import { groupIntoSweeps, missingShards } from './sweeps.ts';

type RunReportFile = Extract<ReportFile, { scenarios: unknown }>;
/** The runs of one scenario with all its seeds, gathered from the shards. */
type Sweep = readonly ScenarioReport[];

/** Returns the exit code. @throws QuorateError command-line/bad-report, command-line/other-sweep */
export async function mergeCommand(paths: string[], flags: DocumentFlags): Promise<number> {
  const reportFiles = readReports(paths);
  const reports = reportFiles.filter((report) => 'scenarios' in report);
  if (reports.length < reportFiles.length) return mergeExplorations(reportFiles, flags);

  const sweeps = groupIntoSweeps(reports);
  const problems = unique(reports.flatMap((report) => report.problems));

  // Each shard has masked its own results.
  const reporter = await openReporters(flags, new SecretMask());
  await reporter.reportProblems(problems);
  await reportStart(reports, sweeps, reporter);
  const scenarios = await judgeAndReportRuns(sweeps, reporter);

  return reporter.finish({
    scenarios,
    notRun: reports.flatMap((report) => report.notRun),
    interrupted: reports.find((report) => report.interrupted)?.interrupted ?? undefined,
    wallTimeMs: Math.max(0, ...reports.map((report) => report.wallTimeMs)),
    problems,
    warnings: unique(reports.flatMap((report) => report.warnings)),
    errors: [
      ...unique(reports.flatMap((report) => report.errors)),
      ...missingShards(reports).map(toReportedError),
    ],
  });
}

async function reportStart(
  reports: readonly RunReportFile[],
  sweeps: readonly Sweep[],
  reporter: ReporterGroup,
): Promise<void> {
  const runs = sweeps.flat();
  const seeds = [...new Set(runs.map(({ seed }) => seed))].sort((a, b) => a - b);
  const hasSeveralSeeds = sweeps.some((sweep) => sweep.length > 1);
  const fingerprints = reports.flatMap((report) => Object.entries(report.fingerprints ?? {}));

  await reporter.emit('onRunStart', {
    mode: 'run',
    version: packageVersion(),
    seed: runs[0]?.seed ?? 1,
    seeds: hasSeveralSeeds ? seeds : undefined,
    fingerprints: fingerprints.length > 0 ? Object.fromEntries(fingerprints) : undefined,
    executor: reports[0]?.executor ?? 'inline',
    scenarios: scenarioRefs(sweeps),
  });
}

async function judgeAndReportRuns(
  sweeps: readonly Sweep[],
  reporter: ReporterGroup,
): Promise<ScenarioReport[]> {
  const judgedRuns: ScenarioReport[] = [];
  const suite = new SuiteJudge();

  for (const [index, sweep] of sweeps.entries()) {
    const seeds = sweep.map(({ seed }) => seed);
    const nextFile = sweeps[index + 1]?.[0]?.file;

    for (const run of sweep) {
      const { name, file, seed, isStrict } = run;
      const isLastSeed = run === sweep.at(-1);
      const isLastOfFile = isLastSeed && nextFile !== file;
      const judged = suite.judge(run, { isStrict, seeds, isLastSeed, isLastOfFile });

      await reporter.emit('onScenarioStart', { name, file, seed });
      await reporter.emit('onScenarioEnd', judged);
      judgedRuns.push(judged);
    }
  }

  return judgedRuns;
}

/** `index` tells the scenarios of one file apart. */
function scenarioRefs(sweeps: readonly Sweep[]): ScenarioRef[] {
  const counts = new Map<string, number>();
  return sweeps.flatMap((sweep) => {
    const { file } = sweep[0]!;
    const index = counts.get(file) ?? 0;
    counts.set(file, index + 1);
    return sweep.map(({ name, seed }) => ({ name, file, seed, ...(index > 0 && { index }) }));
  });
}

/** Removes duplicates, since every shard reports the same problems in the files. */
function unique<T>(items: readonly T[]): readonly T[] {
  return uniqueBy(items, (item) => JSON.stringify(item));
}
