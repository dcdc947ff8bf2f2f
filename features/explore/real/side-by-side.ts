/**
 * Runs real storms side by side, and judges each when it ends.
 *
 * Only a pass counts beside other storms. They may have taken a storm's processor time, or even changed its data through
 * a file that nobody has declared. So any other outcome is repeated alone, and a finding's reruns are alone too.
 */

import { setTimeout } from 'node:timers/promises';
import { dirtyRead } from '../../../core/rules/histories/dirty-read.ts';
import { isSevere } from '../../trials/harm.ts';
import { isSameSymptom } from '../../trials/symptom.ts';
import type { Trial } from '../trial.ts';
import { isWrongAtAnySpeed } from './doubt.ts';
import { type RealTrialRunner, removeLogs } from './runner.ts';

/** Storms are identified by their index in the queue. */
export interface RealSearch {
  readonly jobs: number;
  /** False if the storm has not been drawn yet, or the search is over. */
  mayStart(index: number): boolean;
  /** Whether the search has no use for more results. */
  isDecided(): boolean;
  /** Whether `nemesis.accept` covers the failure of this run. */
  isAccepted(trial: Trial): boolean;
  run(index: number): Promise<Trial>;
  judge(index: number, trial: Trial): Promise<void>;
  /** Saves a failure that is yet to be repeated. Returns a function that removes it. */
  saveDraft(index: number, trial: Trial): () => void;
  /** Called with the first run of a storm whose repetition has passed. */
  onPassedAlone(index: number, first: Trial): void;
  /** Called with a failure that was not repeated, or whose repetition has failed in another way. */
  onUnconfirmed(index: number, first: Trial): void;
}

interface RunningStorm {
  readonly index: number;
  readonly ended: Promise<Trial>;
  hadCompany: boolean;
}

interface SuspectStorm {
  readonly index: number;
  readonly trial: Trial;
  readonly removeDraft: (() => void) | undefined;
}

const ADMISSION_POLL_MS = 500;
/** A failure often depends on a race, so it gets several chances to recur. */
const FAILURE_REPETITIONS = 3;

export class SideBySide {
  private readonly running = new Set<RunningStorm>();
  /** The storms to repeat alone. No other starts while there are any. */
  private readonly suspects: SuspectStorm[] = [];
  /** The storms that were stopped for a repetition, and start again. */
  private readonly postponed: number[] = [];
  private nextIndex = 0;
  private maxRunning: number;

  constructor(
    private readonly runner: Pick<RealTrialRunner, 'capacity' | 'forget' | 'stopRuns'>,
    private readonly search: RealSearch,
  ) {
    this.maxRunning = search.jobs;
  }

  async run(): Promise<void> {
    try {
      for (;;) {
        if (this.suspects.length === 0) this.startStorms();

        if (this.running.size > 0) await this.awaitAnEnd();
        else if (this.suspects.length > 0) await this.settle(this.suspects.shift()!);
        else return;
      }
    } finally {
      // After an error, the other runs must still remove their processes and files.
      this.runner.stopRuns();
      await Promise.allSettled([...this.running].map(({ ended }) => ended));
    }
  }

  private startStorms(): void {
    const { running, postponed, search, runner } = this;
    while (running.size < this.maxRunning) {
      const index = postponed[0] ?? this.nextIndex;
      if (!search.mayStart(index) || !runner.capacity.admits(running.size)) return;

      if (postponed.length > 0) postponed.shift();
      else this.nextIndex++;

      for (const other of running) other.hadCompany = true;
      running.add({ index, ended: search.run(index), hadCompany: running.size > 0 });
    }
  }

  private async awaitAnEnd(): Promise<void> {
    const ends = [...this.running].map((storm) => storm.ended.then(() => storm));
    const storm = await Promise.race([...ends, setTimeout(ADMISSION_POLL_MS)]);
    if (!storm) return;

    this.running.delete(storm);
    const { index, hadCompany } = storm;
    const trial = await storm.ended;
    if (!hadCompany || isCleanPass(trial)) return this.search.judge(index, trial);

    this.runner.forget(trial);
    if (!trial.result.interrupted) return this.addSuspect(index, trial);

    removeLogs(trial.logs);
    this.postponed.push(index);
  }

  private addSuspect(index: number, trial: Trial): void {
    // Repetitions cost more than company saves, so a search that keeps needing them ends up serial.
    this.maxRunning = Math.ceil((this.running.size + 1) / 2);

    const removeDraft = trial.symptom && this.search.saveDraft(index, trial);
    const suspect = { index, trial, removeDraft };
    if (!hasWrongHistory(trial)) return void this.suspects.push(suspect);

    // This is most likely a finding, so it does not wait for the other storms.
    this.suspects.unshift(suspect);
    this.runner.stopRuns();
  }

  private async settle({ index, trial, removeDraft }: SuspectStorm): Promise<void> {
    const { search } = this;
    if (search.isDecided()) {
      removeDraft?.();
      if (this.failsSearch(trial)) search.onUnconfirmed(index, trial);
      return;
    }

    const alone = await this.repeat(index, trial);
    // After Ctrl-C, the draft is all that remains of the failure.
    if (alone.result.interrupted) return;

    removeDraft?.();
    if (this.forbidsPass(trial) && !this.failsSearch(alone)) {
      // No finding will account for the harm of this accepted failure.
      if (alone.symptom) this.runner.forget(alone);
      this.maxRunning = 1;
      return search.judge(index, asUnconfirmed(trial));
    }

    const hasRecurred = trial.symptom && isSameSymptom(alone.symptom, trial.symptom);
    if (isCleanPass(alone)) search.onPassedAlone(index, trial);
    else if (this.failsSearch(trial) && !hasRecurred) search.onUnconfirmed(index, trial);
    removeLogs(trial.logs);
    await search.judge(index, alone);
  }

  private async repeat(index: number, first: Trial): Promise<Trial> {
    const repetitions = this.forbidsPass(first) ? FAILURE_REPETITIONS : 1;
    for (let count = 1; ; count++) {
      const trial = await this.search.run(index);
      const hasFailed = trial.symptom !== undefined || this.failsSearch(trial);
      if (hasFailed || count === repetitions || !this.search.mayStart(index)) return trial;
    }
  }

  /** Runs that collide, as over a lock, fail before their first fault. Any later failure may be a race in the service. */
  private forbidsPass(first: Trial): boolean {
    const isBeforeFaults = first.coverage?.struck.length === 0;
    return this.failsSearch(first) && (hasWrongHistory(first) || !isBeforeFaults);
  }

  /** Whether the run would have failed the search, had it been alone. A run on a slow machine has no symptom. */
  private failsSearch(trial: Trial): boolean {
    if (trial.symptom) return !this.search.isAccepted(trial);
    return !trial.doubt && trial.harms.some(isSevere);
  }
}

function isCleanPass({ result, doubt, harms }: Trial): boolean {
  return result.passed && !doubt && !harms.some(isSevere);
}

function hasWrongHistory({ symptom, result }: Trial): boolean {
  return (
    symptom !== undefined && (isWrongAtAnySpeed(result) || result.failure!.by === dirtyRead.code)
  );
}

/** Describes a run that has a symptom, or else severe harm. */
export function describeFailure({ symptom, harms }: Trial): string {
  return symptom?.title ?? harms.find(isSevere)!.text;
}

/** The load does not explain the failure, so the search must not pass. But a shared file could, so it is no finding. */
function asUnconfirmed(trial: Trial): Trial {
  const why = `it failed beside other storms (${describeFailure(trial)}), but not alone`;
  const hint =
    'Unless the runs share a file or overload the disk, that is a rare failure of the service. Search again with `--jobs 1`.';
  return { ...trial, symptom: undefined, doubt: { kind: 'no-verdict', why, hint } };
}
