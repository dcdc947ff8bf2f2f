/** Implements `quorate merge-reports`: reports the runs of all shards as if one machine had run them. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { SuiteJudge } from '../../../core/runner/verdict/verdict.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { ScenarioRef, ScenarioReport } from '../../../report/reporter.ts';
import type { DocumentFlags } from '../../output/documents.ts';
import { toReportedError } from '../../output/errors.ts';
import { openReporters } from '../../output/reporters.ts';
import { mergeExplorations } from './explorations.ts';
import { readReports } from './read-reports.ts';
import { groupIntoSweeps, missingShards } from './sweeps.ts';

/** Returns the exit code. @throws QuorateError command-line/bad-report, command-line/other-sweep */
export async function mergeCommand(paths: string[], flags: DocumentFlags): Promise<number> {
  const all = readReports(paths);
  const reports = all.filter((report) => 'scenarios' in report);
  if (reports.length < all.length) return mergeExplorations(all, flags);

  // A sweep is the runs of one scenario with all its seeds, gathered from the shards.
  const sweeps = groupIntoSweeps(reports);
  const runs = sweeps.flat();
  const seeds = [...new Set(runs.map(({ seed }) => seed))].sort((a, b) => a - b);
  const fingerprints = reports.flatMap((report) => Object.entries(report.fingerprints ?? {}));

  // Each shard has masked its own results.
  const reporter = await openReporters(flags, new SecretMask());
  const problems = unique(reports.flatMap((report) => report.problems));
  await reporter.reportProblems(problems);
  await reporter.emit('onRunStart', {
    mode: 'run',
    version: packageVersion(),
    seed: runs[0]?.seed ?? 1,
    seeds: sweeps.some(({ length }) => length > 1) ? seeds : undefined,
    fingerprints: fingerprints.length > 0 ? Object.fromEntries(fingerprints) : undefined,
    executor: reports[0]?.executor ?? 'inline',
    scenarios: scenarioRefs(sweeps),
  });

  const scenarios: ScenarioReport[] = [];
  const judge = new SuiteJudge();
  for (const [at, sweep] of sweeps.entries()) {
    const seeds = sweep.map(({ seed }) => seed);
    for (const report of sweep) {
      const isLastSeed = report === sweep.at(-1);
      const isLastOfFile = isLastSeed && sweeps[at + 1]?.[0]?.file !== report.file;
      const strictLevel = report.isStrict ? (report.strictLevel ?? 1) : undefined;
      const checked = judge.judge(report, { strictLevel, seeds, isLastSeed, isLastOfFile });
      const { name, file, seed } = report;
      await reporter.emit('onScenarioStart', { name, file, seed });
      await reporter.emit('onScenarioEnd', checked);
      scenarios.push(checked);
    }
  }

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

/** `index` tells the scenarios of one file apart. */
function scenarioRefs(sweeps: readonly (readonly ScenarioReport[])[]): ScenarioRef[] {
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
