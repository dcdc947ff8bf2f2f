/**
 * Decides every verdict. The command line, `play`, the browser and `merge-reports` must agree on whether a run has
 * passed, so the rules are here, free of I/O and clocks. The evidence arrives in phases:
 *
 * 1. `selectFailure` picks the one failure of an execution, and `judgeExecution` compares it with the scenario's
 *    `fails`. A workload's history is checked after the run, and a violation counts as a failed invariant.
 * 2. Callers report to `conclude` what only they can see: Ctrl-C, `--timeout`, a thread that died, or a trace that
 *    differs under `--replay` or `--verify-determinism`.
 * 3. `settleNotes` completes the run's notes, with replays if they are needed. A note refutes the claim, doubts it, or
 *    informs (core/result/note.ts).
 * 4. `SuiteJudge` turns those notes into FAIL or UNKNOWN, and applies what depends on the other matrix cells and seeds.
 *
 * Only `conclude` lets a run pass: it must have no failure, and must not have been interrupted. Testing for a failure
 * alone would pass a run that was stopped before its checks. An interrupted run cannot satisfy `fails` either.
 *
 * The order matters. Suppose that `fails` names a check under `eventually`, which does fail, and that a `sometimes` has
 * never held. Taking the first failure would pass the run and hide the second, so `restoreKnownFailure` comes last in
 * `FAILURE_RULES`. Likewise, the notes come after `fails`, so a note cannot serve as the expected failure, and
 * `applyNotes` never replaces a failure that the run already has.
 *
 * A run cannot always be judged alone. If a fault's trigger fires with seed 2 but not with seed 1, the scenario does
 * test that fault, and seed 1's note must not fail it. So `SuiteJudge` holds such notes back until the file's last run,
 * and must get the runs in order. A shard sees only some runs, so `judgeInShard` leaves them to `merge-reports`.
 */

import { render } from '../../base/errors/message.ts';
import type { Failure } from '../../result/failure.ts';
import type { Note } from '../../result/note.ts';
import { isLocated, moreSevere } from '../../result/note.ts';
import type { ScenarioResult } from '../../result/result.ts';
import { readNotes, withNotes } from '../../result/stored-notes.ts';
import { isHistoryUndecided } from '../../result/verdict.ts';
import { isAboutAllRuns } from '../../rules/catalogue.ts';
import { jobRunning } from '../../rules/commands/job-running.ts';
import { servingUnconfirmed } from '../../rules/vacuous/serving-unconfirmed.ts';
import { isWaivedEverywhere } from '../../rules/waiver.ts';
import { blankFailure, blankResult } from '../../scenario/blank.ts';
import type { DecidingSettings } from '../../scenario/deciding-settings.ts';
import type { ExpectedFailure } from '../../scenario/fails.ts';
import { NOT_MODELLED_FAILURE } from '../../scenario/fails.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { EXPECTED_FAILURE_WATCH, FULL_WATCH } from '../../scenario/watch-profiles.ts';
import {
  applyExpectedFailure,
  type FailedSteps,
  type LocatedFailure,
  NO_STEPS,
} from '../../timeline/assertions/expected-failure.ts';
import type { WatchEvidence } from '../../timeline/watch/experiment.ts';
import type { Replayer } from '../replay/replay.ts';
import type { ScenarioReport } from '../scenario-report.ts';
import { withCaveatsNoted } from './caveat-notes.ts';
import { findDecisiveSyncs } from './decisive-syncs.ts';
import {
  type ExecutionEvidence,
  failByHistory,
  failIfNeverHeld,
  failIfStalled,
  restoreKnownFailure,
} from './failure-rules.ts';
import { findHelpfulTuning } from './helpful-tuning.ts';
import { withNotesOfInvocation } from './invocation-notes.ts';
import { NotesOfFile, withRulings } from './notes-of-file.ts';
import { withPendingJobsVerified } from './pending-jobs.ts';
import { SweepChecker } from './sweep-checker.ts';
import { withUnacceptedReleasesNoted } from './unaccepted-releases.ts';
import { type RunAll, watchChecks } from './watched-checks.ts';

/** A run passes if it was not interrupted and nothing has failed. */
export function conclude<R extends ScenarioResult>(
  result: R,
  changes: Partial<Pick<ScenarioResult, 'failure' | 'interrupted'>> = {},
): R {
  const changed = { ...result, ...changes };
  return { ...changed, passed: changed.failure === undefined && !changed.interrupted };
}

/** The result of a scenario that has `skip`, which counts as passed. */
export function skippedResult(
  scenario: ScenarioModel,
  options: Pick<ScenarioResult, 'seed' | 'executor'>,
): ScenarioResult {
  return conclude({ ...blankResult(scenario, options), skipped: scenario.skip });
}

const FAILURE_RULES = [failIfStalled, failIfNeverHeld, failByHistory, restoreKnownFailure];

/** Returns the one failure that the run reports, if there is any. */
export function selectFailure(evidence: ExecutionEvidence): LocatedFailure | undefined {
  let selected = evidence.timelineFailure;
  for (const rule of FAILURE_RULES) selected = rule(selected, evidence);
  return selected;
}

/** Compares the selected failure with the scenario's `fails`, which an interrupted run cannot meet. */
export function judgeExecution(
  result: ScenarioResult,
  fails: ExpectedFailure | undefined,
  selected: Failure | undefined,
  failedIn: FailedSteps = NO_STEPS,
): ScenarioResult {
  const expected = result.interrupted ? undefined : fails;
  const { failure, expectedFailure } = applyExpectedFailure(expected, selected, failedIn);
  const isUnknown = failure && provesNothing(failure);
  return conclude(
    { ...result, expectedFailure },
    { failure: isUnknown ? { ...failure, isUnknown } : failure },
  );
}

/** Whether the run ended for lack of evidence, and not because something was seen to break. */
export function provesNothing(failure: Failure): boolean {
  return (
    failure.by === NOT_MODELLED_FAILURE ||
    failure.kind === 'undecided' ||
    isHistoryUndecided(failure)
  );
}

/** Returns the scenario with the settings that make a run gather the evidence for its verdict. Call it before the run. */
export function preparedForVerdict(scenario: ScenarioModel, isStrict: boolean): ScenarioModel {
  if (!isStrict) return scenario;
  const watchProfile = scenario.fails ? EXPECTED_FAILURE_WATCH : FULL_WATCH;
  const triesAllMoments = !isWaivedEverywhere(scenario, servingUnconfirmed.code);
  return { ...scenario, watchProfile, ...(triesAllMoments && { triesAllMoments }) };
}

export interface RunCircumstances {
  readonly isStrict?: boolean;
  /** Whether the scenario also runs with other seeds. */
  readonly isSweep?: boolean;
  /** Whether the user has asked for only the first part of the timeline. */
  readonly isPartial?: boolean;
  /** Whether the scenario is written in a test, or is served to one, which may make the assertions itself. */
  readonly isInTest?: boolean;
  /** Whether to spend replays on a note that changes no verdict. */
  readonly isExplained?: boolean;
  /** Whether the result lists the watch that each check got. */
  readonly listsWatches?: boolean;
  /** Undefined if the run cannot be replayed. */
  readonly replay?: Replayer | undefined;
  /** By default, the replays of the watch are made one after another. */
  readonly runAll?: RunAll | undefined;
}

/** Changes only the notes, and adds the time of the replays. Whether the notes fail the run is up to `SuiteJudge`. */
export async function settleNotes(
  executed: ScenarioResult & WatchEvidence,
  scenario: ScenarioModel,
  {
    isStrict = false,
    isSweep = false,
    isPartial = false,
    isInTest = false,
    isExplained,
    listsWatches,
    replay,
    runAll,
  }: RunCircumstances = {},
): Promise<ScenarioResult> {
  let { watchRecord, lastWatch, syncEffects: _effects, ...result } = executed;
  let { wallTimeMs } = result;
  const timedReplay: Replayer | undefined =
    replay && !result.realProcesses
      ? async (request) => {
          const replayed = await replay(request);
          wallTimeMs += replayed.wallTimeMs;
          return replayed;
        }
      : undefined;

  // The steps that were left out may be the ones that wait for a background job.
  if (isPartial)
    result = withNotes(
      result,
      readNotes(result).filter(({ code }) => code !== jobRunning.code),
    );

  if (isStrict && result.passed && watchRecord) {
    const watched = await watchChecks(
      result,
      { record: watchRecord, made: lastWatch ? [lastWatch] : [] },
      preparedForVerdict(scenario, true),
      timedReplay,
      runAll,
    );
    result = {
      ...withRulings(result, watched, isSweep),
      ...(listsWatches && { watches: watched.watches }),
    };
  }
  if (isStrict && result.passed && timedReplay)
    result = await withPendingJobsVerified(result, scenario, timedReplay);

  const settings =
    isExplained && timedReplay && (await findDecisiveSettings(executed, scenario, timedReplay));
  result = { ...result, wallTimeMs, ...settings };
  // Otherwise the run's caveats report these.
  if (isStrict) result = withUnacceptedReleasesNoted(withCaveatsNoted(result, scenario), scenario);

  const isWhole = isStrict && !isPartial;
  return withNotesOfInvocation(result, scenario, {
    isSweep,
    needsChecks: isWhole && !isInTest,
    needsUsedWaivers: isWhole && result.passed,
    actions: watchRecord?.actions,
  });
}

/** A sync that has decided the verdict explains it, so the tuning is tried only without one. */
async function findDecisiveSettings(
  result: ScenarioResult,
  scenario: ScenarioModel,
  replay: Replayer,
): Promise<Pick<ScenarioResult, 'decisiveSyncs' | 'helpfulTuning'>> {
  const decisiveSyncs = await findDecisiveSyncs(result, scenario, replay);
  if (decisiveSyncs.length > 0) return { decisiveSyncs };

  const helpfulTuning = await findHelpfulTuning(result, scenario, replay);
  return helpfulTuning.length > 0 ? { helpfulTuning } : {};
}

export interface RunPlace {
  /** Undefined for a stored report that does not say. Its verdict then stands. */
  readonly isStrict: boolean | undefined;
  /** The seeds of the scenario's sweep. Empty if its runs are independent. */
  readonly seeds: readonly number[];
  readonly isLastSeed: boolean;
  readonly isLastOfFile: boolean;
}

/** The place of a run among all that are judged together. */
export function placeOfRun(
  runs: readonly { readonly scenario: ScenarioModel }[],
  at: number,
  { isStrict, seeds = [] }: Pick<DecidingSettings, 'isStrict' | 'seeds'>,
): RunPlace {
  const { scenario } = runs[at]!;
  const next = runs[at + 1]?.scenario;
  const isLastOfFile = next?.file !== scenario.file;
  return { isStrict, seeds, isLastSeed: next !== scenario, isLastOfFile };
}

/** Gives each run its last verdict. */
export class SuiteJudge {
  private readonly notes = new NotesOfFile();
  private sweep: SweepChecker | undefined;

  /** A shard sees only some of the runs, and leaves what depends on all of them to `merge-reports`. */
  constructor(private readonly isShard = false) {}

  /** Must be called in the order of the runs. */
  judge(report: ScenarioReport, place: RunPlace): ScenarioReport {
    const marked = { ...report, isStrict: place.isStrict };
    if (this.isShard) return judgeInShard(marked, place);

    const noted = this.notes.settle(marked, place.isLastOfFile);
    return this.applySweep(place.isStrict ? applyNotes(noted) : noted, place);
  }

  private applySweep(report: ScenarioReport, { seeds, isLastSeed }: RunPlace): ScenarioReport {
    this.sweep ??= new SweepChecker(seeds);
    const sweepVerdict = this.sweep.check(report, isLastSeed);
    if (isLastSeed) this.sweep = undefined;
    if (sweepVerdict) return conclude({ ...report, ...sweepVerdict });
    const isOfSeeds = seeds.length > 1 && isAboutAllRuns(report.failure?.by);
    return isOfSeeds ? { ...report, failureOfSeeds: seeds.length } : report;
  }
}

function judgeInShard(report: ScenarioReport, { isStrict, seeds }: RunPlace): ScenarioReport {
  if (!isStrict) return report;
  const isAlone = seeds.length < 2 && Object.keys(report.cell).length === 0;
  return applyNotes(report, ({ code }) => isAlone || !isAboutAllRuns(code));
}

/**
 * Turns the most severe note that `counts` into the failure of a run that has passed. A failure that the run already
 * has stays, but becomes unknown if a note may explain it.
 */
export function applyNotes<R extends ScenarioResult>(
  result: R,
  counts: (note: Note) => boolean = () => true,
): R {
  const notes = readNotes(result).filter(isLocated).filter(counts);
  const { failure } = result;
  if (
    failure?.exit === 1 &&
    failure.kind !== 'strict' &&
    notes.some(({ mayCauseFailure }) => mayCauseFailure)
  )
    return { ...result, failure: { ...failure, isUnknown: true } };

  // A failure that such a note may explain does not satisfy `fails` either.
  const isExpected = result.expectedFailure !== undefined;
  const deciding = notes.filter(
    ({ effect, mayCauseFailure }) => effect !== 'informs' || (isExpected && mayCauseFailure),
  );
  if (!result.passed || deciding.length === 0) return result;

  const { code, effect, message, hint, at } = deciding.reduce(moreSevere);
  const blank = blankFailure({ kind: 'strict', by: code, message: '', at });
  return conclude(result, {
    failure: {
      ...blank,
      ...render({ message, hint }),
      remark: code,
      atMs: result.virtualTimeMs,
      ...(effect !== 'refutes' && { isUnknown: true }),
    },
  });
}
