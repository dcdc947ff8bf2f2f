/** `quorate run --replay`: repeats a recording in virtual time and compares the traces. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { openOutput } from '../../../core/base/output/outputs.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { type PlannedRun, scenarioRef } from '../../../core/runner/planned-run.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import { readRecording } from '../../../features/live/recording/read-recording.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { openReporters } from '../../output/reporters.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { openProgress } from './progress.ts';
import { executeRuns } from './session.ts';
import { executorOf, type RunSettings } from './settings.ts';

/** Returns the exit code. @throws QuorateError serve/no-recording, command-line/together */
export async function replayCommand(
  file: string,
  words: readonly string[],
  flags: RunFlags,
  settings: RunSettings,
): Promise<number> {
  const startedAt = performance.now();
  if (words.length > 0) {
    const why = 'the recording determines what runs';
    const parameters = { first: '`--replay`', second: 'a path', why, hint: 'Omit the path.' };
    throw new QuorateError('command-line/together', parameters);
  }

  const { scenario, seed, isStrict, stepCount, isOwnBuild, traceHash, ...peers } =
    readRecording(file);
  const run: PlannedRun = {
    scenario,
    seed,
    cut: undefined,
    nameFlag: undefined,
    flags: [],
    recording: { file, peers, traceHash: isOwnBuild ? traceHash : undefined },
  };
  const interruption = new SignalHandler();
  const pool = new RunPool(1);
  if (flags.trace !== undefined) openOutput(flags.trace.replaceAll('{seed}', String(seed)));

  const reporter = await openReporters(flags, new SecretMask(scenario, peers.inputs));
  const executor = executorOf(run.scenario, settings);
  const version = packageVersion();
  const info = { mode: 'run' as const, version, seed, executor, scenarios: [scenarioRef(run)] };
  const asksForStrict = flags.strict === true;
  const progress = openProgress();
  const results = await executeRuns([run], info, {
    settings: { ...settings, isStrict: settings.isStrict && (isStrict || asksForStrict) },
    reporter,
    progress,
    pool,
    interruption,
  });

  const exitCode = await reporter.finish({
    ...results,
    interrupted: interruption.signal,
    wallTimeMs: performance.now() - startedAt,
  });
  await pool.close();

  const hash = results.scenarios[0]?.traceHash ?? '';
  process.stderr.write(`${verdict(hash, traceHash, isOwnBuild)}\n`);
  if (hash !== traceHash && stepCount > 0)
    process.stderr.write(`${describeSteps(results.scenarios[0]?.steps ?? [], stepCount)}\n`);
  return exitCode;
}

function verdict(hash: string, recorded: string | undefined, isOwnBuild: boolean): string {
  if (recorded === undefined)
    return `replayed: the recording is incomplete and has no hash; ${hash}`;
  if (hash === recorded) return `replayed: the trace matches the recording, ${hash}`;
  const why = isOwnBuild
    ? ''
    : '; the recording was made by a different build of Quorate, so timings and responses may differ';
  return `replayed: the trace differs from the recording, ${hash} instead of ${recorded}${why}`;
}

/**
 * Counts the recorded steps that completed and that failed. The verdict does not show this: a step sent to `serve`
 * never fails the run, and an unfinished step is missing from the report.
 */
function describeSteps(steps: readonly StepResult[], recordedCount: number): string {
  const ended = steps.filter(({ byHand, depth }) => byHand && depth === 0);
  const failed = ended.filter(({ passed }) => !passed);
  const counts = `${ended.length} of ${recordedCount} recorded steps completed, and ${failed.length} failed.`;
  const isClean = ended.length === recordedCount && failed.length === 0;
  return isClean ? counts : `${counts} The recording does not include their original results.`;
}
