/**
 * A world with one lock, which produces records without the simulator. `cut` makes the lock expire after its
 * `timeoutS`, unless `heal` comes first. `unlock` removes it. The other steps have no effect on it.
 */

import type { Experiment, ExperimentResult } from '../../../../core/timeline/watch/experiment.ts';
import {
  type Action,
  NEVER,
  type RecordedCheck,
  type WatchRecord,
} from '../../../../core/timeline/watch/record.ts';

export type ModelStep =
  | { readonly kind: 'cut'; readonly timeoutS: number }
  | { readonly kind: 'wait' | 'other-fault'; readonly forS: number }
  | { readonly kind: 'heal' | 'unlock' | 'expect-locked' | 'expect-unlocked' | 'expect-other' };

const SECOND = 1_000_000;
const STEP_US = 1_000;
const LONG_AGO = Number.NEGATIVE_INFINITY;
export const AT = { file: 'model.yaml', line: 1, column: 1, length: 1 };

class World {
  now = SECOND;
  expiresUs = NEVER;
  removedUs = NEVER;
  lastWaitUs = LONG_AGO;
  readonly actions: Action[] = [];
  readonly checks: RecordedCheck[] = [];
  readonly faults: { kind: 'fault'; step: number; endedUs: number; isCut: boolean }[] = [];

  get goneUs(): number {
    return Math.min(this.expiresUs, this.removedUs);
  }

  take(step: ModelStep, id: number, isOmitted: boolean): void {
    if (step.kind === 'wait') {
      this.now += step.forS * SECOND;
      this.lastWaitUs = this.now;
    } else if (step.kind.startsWith('expect')) this.check(step.kind, id);
    else {
      const { now } = this;
      const disruptedUs = step.kind === 'cut' || step.kind === 'other-fault' ? now : undefined;
      this.actions.push({
        step: id,
        beganUs: now,
        endedUs: now + STEP_US,
        isFault: disruptedUs !== undefined,
        disruptedUs,
        hosts: [],
        stopped: [],
        isHeal: disruptedUs === undefined,
        isQuery: false,
        programs: [],
      });
      if (!isOmitted) this.act(step, id);
      this.now += STEP_US;
    }
  }

  private act(step: ModelStep, id: number): void {
    const { now, faults } = this;
    if (step.kind === 'cut') {
      this.expiresUs = now + step.timeoutS * SECOND;
      faults.push({ kind: 'fault', step: id, endedUs: NEVER, isCut: true });
    } else if (step.kind === 'other-fault')
      faults.push({ kind: 'fault', step: id, endedUs: now + step.forS * SECOND, isCut: false });
    else if (step.kind === 'unlock') this.removedUs = now + STEP_US / 2;
    else {
      if (now < this.expiresUs) this.expiresUs = NEVER;
      for (const fault of faults) if (fault.isCut) fault.endedUs = now;
    }
  }

  private check(kind: ModelStep['kind'], id: number): void {
    const isUnlocked = kind === 'expect-unlocked';
    if (isUnlocked && this.goneUs === NEVER) return;
    this.now = Math.max(this.now + STEP_US, isUnlocked ? this.goneUs : 0);
    this.checks.push({
      id,
      title: kind,
      at: { ...AT, line: id },
      stepAt: { ...AT, line: id },
      owner: 'expect',
      forUs: undefined,
      isCombined: false,
      readsMeasure: false,
      claimsSurvival: true,
      subjects: [{ kind: 'znode', name: kind === 'expect-other' ? '/other' : '/lock' }],
      passedUs: this.now,
      stepEndedUs: this.now,
      actionCount: this.actions.length,
      isFinal: false,
      isTransient: false,
      hasLapsed: false,
      past: isUnlocked
        ? [
            { time: 0, truth: false },
            { time: this.goneUs, truth: true },
          ]
        : [{ time: 0, truth: true }],
      after: undefined,
      cluster: {
        impairments: this.faults.filter(({ endedUs }) => endedUs > this.now),
        isUnsettled: false,
        lastDamageUs: LONG_AGO,
        lastTriggerUs: LONG_AGO,
        lastWaitUs: this.lastWaitUs,
      },
    });
  }

  record(untilOf: (check: RecordedCheck) => number): WatchRecord {
    const checks = this.checks.map((check) => {
      const until = untilOf(check);
      const actionCount = this.actions.filter(({ beganUs }) => beganUs < this.goneUs).length;
      const falls = check.title === 'expect-locked' && this.goneUs <= until;
      const samples = falls
        ? [{ time: this.goneUs, truth: false, saw: 'no lock', isSetback: false, actionCount }]
        : [];
      return { ...check, after: { samples, until } };
    });
    return {
      checks,
      actions: this.actions,
      faultChangesUs: this.faults.map(({ endedUs }) => endedUs).sort((a, b) => a - b),
      crashes: [],
      daemonStartsUs: [],
      steps: {},
      timelineEnd: { timeUs: this.now, actionCount: this.actions.length },
      hasWorkloads: false,
    };
  }
}

export function recordOf(steps: readonly ModelStep[]): WatchRecord {
  const world = new World();
  for (const [id, step] of steps.entries()) world.take(step, id, false);
  return world.record(() => world.now + 31 * SECOND);
}

export function replayOf(
  steps: readonly ModelStep[],
  { checks, actionCount, omitted = [] }: Experiment,
): ExperimentResult {
  const world = new World();
  for (const [id, step] of steps.entries()) {
    if (world.actions.length >= actionCount && checks.every((check) => check.id < id)) break;
    world.take(step, id, omitted.includes(id));
  }
  const record = world.record(
    ({ id, passedUs }) => passedUs + (checks.find((check) => check.id === id)?.forUs ?? 0),
  );
  return { record, isComplete: true, hasOtherFailure: false, error: undefined };
}
