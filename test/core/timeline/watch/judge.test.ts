/** The contract and the laws of the judge, on generated records. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FULL_WATCH } from '../../../../core/scenario/watch-profiles.ts';
import type {
  ExperimentResult,
  MadeExperiment,
} from '../../../../core/timeline/watch/experiment.ts';
import { judgeWatches, type RecordedRun } from '../../../../core/timeline/watch/judge/judge.ts';
import { NEVER } from '../../../../core/timeline/watch/record.ts';
import { createNote } from '../../../support/notes.ts';
import { AT, type ModelStep, recordOf, replayOf } from './model.ts';

const RUNS = { numRuns: 300 };
const LOCKED: ModelStep = { kind: 'expect-locked' };
const wait = (forS: number): ModelStep[] => (forS > 0 ? [{ kind: 'wait', forS }] : []);

const claims = fc
  .record({
    timeoutS: fc.constantFrom(15, 50, 630, 2_000),
    beforeS: fc.constantFrom(0, 1, 4),
    afterS: fc.constantFrom(0, 2, 40, 700),
    ending: fc.constantFrom('nothing', 'heal', 'expiry', 'unlock'),
  })
  .map((claim) => {
    const endings: Record<string, ModelStep[]> = {
      nothing: [],
      heal: [{ kind: 'heal' }],
      expiry: [{ kind: 'expect-unlocked' }],
      unlock: [{ kind: 'unlock' }, { kind: 'expect-unlocked' }],
    };
    const { timeoutS, beforeS, afterS, ending } = claim;
    const steps: ModelStep[] = [
      { kind: 'cut', timeoutS },
      ...wait(beforeS),
      LOCKED,
      ...wait(afterS),
      ...endings[ending]!,
    ];
    return { ...claim, steps };
  });

/** Plays the part of the runner, and holds the judge to its contract. */
function notesOf(
  steps: readonly ModelStep[],
  settings: Partial<RecordedRun>,
  fixedResult?: ExperimentResult,
) {
  const run: RecordedRun = {
    record: recordOf(steps),
    profile: FULL_WATCH,
    notes: [],
    waivers: [],
    replays: 'possible',
    ...settings,
  };
  const before = JSON.stringify(run);
  const made: MadeExperiment[] = [];
  for (;;) {
    const judgement = judgeWatches(run, made);
    expect(JSON.stringify(judgeWatches(run, made.toReversed()))).toBe(JSON.stringify(judgement));
    expect(JSON.stringify(run)).toBe(before);
    if ('notes' in judgement)
      return judgement.notes.filter(({ effect }) => effect !== 'informs').map(({ code }) => code);
    expect(run.replays).toBe('possible');
    for (const experiment of judgement.experiments) {
      expect(made.map((one) => one.experiment)).not.toContainEqual(experiment);
      made.push({ experiment, result: fixedResult ?? replayOf(steps, experiment) });
    }
  }
}

const passes = (steps: readonly ModelStep[]) => notesOf(steps, {}).length === 0;

test('a lock that will expire passes only if the timeline expects that, or waits and then prevents it', async () => {
  const law = fc.property(claims, ({ steps, timeoutS, beforeS, afterS, ending }) => {
    const actsInTime = beforeS + afterS < timeoutS;
    const isExpected = ending === 'expiry' || (ending === 'unlock' && !actsInTime);
    const isRepaired = ending === 'heal' && beforeS > 0 && actsInTime;
    expect(passes(steps)).toBe(timeoutS > 16 * 60 || isExpected || isRepaired);
  });
  await fc.assert(law, RUNS);
});

test('unrelated checks and faults change no verdict', async () => {
  const unrelated = fc.constantFrom<ModelStep>(
    { kind: 'expect-other' },
    ...[0.5, 8, 100, NEVER].map((forS) => ({ kind: 'other-fault' as const, forS })),
  );
  const additions = fc.array(fc.tuple(unrelated, fc.nat(1_000)), { minLength: 1, maxLength: 3 });
  const law = fc.property(claims, additions, ({ steps }, added) => {
    const edited = [...steps];
    for (const [step, place] of added) edited.splice(place % (edited.length + 1), 0, step);
    expect(passes(edited)).toBe(passes(steps));
  });
  await fc.assert(law, RUNS);
});

test('splitting a wait changes no verdict, even around an unrelated check', async () => {
  const law = fc.property(claims, fc.constantFrom(2, 5), ({ steps }, parts) => {
    const split = steps.flatMap((step) =>
      step.kind === 'wait'
        ? Array.from({ length: parts }, (): ModelStep[] => [
            ...wait(step.forS / parts),
            { kind: 'expect-other' },
          ]).flat()
        : step,
    );
    expect(passes(split)).toBe(passes(steps));
  });
  await fc.assert(law, { ...RUNS, numRuns: 100 });
});

test('a replay that shows nothing never lets a false claim pass', async () => {
  const broken = {
    record: undefined,
    isComplete: false,
    hasOtherFailure: false,
    error: 'it crashed',
  };
  const law = fc.property(claims, ({ steps, timeoutS }) => {
    fc.pre(!passes(steps));
    expect(notesOf(steps, {}, broken)).not.toEqual([]);
    // Real processes get only the short watch.
    if (timeoutS < 30) expect(notesOf(steps, { replays: 'real-processes' })).not.toEqual([]);
  });
  await fc.assert(law, RUNS);
});

test('a note that needs a replay of real processes is not verified', () => {
  const notes = [createNote('a job', 'check/job-running', {}, AT)];
  expect(notesOf([], { notes, replays: 'real-processes' })).toEqual(['check/not-verified']);
});

test('a step that begins at the instant of an expected fall has not caused it', () => {
  const steps: ModelStep[] = [
    { kind: 'cut', timeoutS: 15 },
    LOCKED,
    { kind: 'expect-unlocked' },
    { kind: 'heal' },
  ];
  expect(notesOf(steps, { replays: 'real-processes' })).toEqual([]);
});

test.each([
  [2_000, []],
  [15, ['check/not-verified']],
])(
  'for real processes, the short watch stands in for the long one (timeout: %i s)',
  (timeoutS, notes) => {
    const steps: ModelStep[] = [
      { kind: 'cut', timeoutS },
      LOCKED,
      { kind: 'other-fault', forS: 1 },
    ];
    expect(notesOf(steps, { replays: 'real-processes' })).toEqual(notes);
  },
);
