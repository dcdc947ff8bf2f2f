/** Each stage of the verdict on its own, without running a scenario. */

import { describe, expect, test } from 'vitest';
import type { Sighting, VacuousCheck } from '../../../../core/result/result.ts';
import { verdictOf } from '../../../../core/result/verdict.ts';
import { RULES } from '../../../../core/rules/catalogue.ts';
import { noteKey } from '../../../../core/rules/judge.ts';
import type { Replay } from '../../../../core/runner/replay/replay.ts';
import type { ExecutionEvidence } from '../../../../core/runner/verdict/failure-rules.ts';
import {
  applyNotes,
  conclude,
  judgeExecution,
  preparedForVerdict,
  type RunPlace,
  SuiteJudge,
  selectFailure,
  settleNotes,
  skippedResult,
} from '../../../../core/runner/verdict/verdict.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../../../core/scenario/model.ts';
import { NO_STEPS } from '../../../../core/timeline/assertions/expected-failure.ts';
import type { FailureDraft } from '../../../../core/timeline/failure-draft.ts';
import type { ScenarioReport } from '../../../../report/reporter.ts';
import { failure, scenario as report } from '../../../support/results.ts';

const AT = { file: 'a.yaml', line: 3, column: 5, length: 1 };
const NEVER_HELD: Sighting = { check: 'c', at: AT, seenMs: undefined, saw: 'nothing' };
const HELD: Sighting = { ...NEVER_HELD, seenMs: 5 };

const note = (code: string): VacuousCheck => ({
  check: 'c',
  why: 'w',
  code,
  effect: RULES[code]!.effect,
  at: AT,
});

async function modelOf(text: string): Promise<ScenarioModel> {
  const texts = new Map([['a.yaml', `cluster: { plugins: [zookeeper], hosts: [m1] }\n${text}\n`]]);
  const { scenarios, problems } = await loadScenarios(['a.yaml'], { texts });
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

describe('conclude', () => {
  test.each([
    ['neither a failure nor an interruption', {}, true],
    ['a failure', { failure: failure({}) }, false],
    ['an interruption', { interrupted: true }, false],
  ])('`conclude` sets `passed` for a run with %s', (_, changes, passed) => {
    expect(conclude(report({ passed: !passed }), changes).passed).toBe(passed);
  });

  test('`conclude` keeps a failure when an interruption is withdrawn', () => {
    const stopped = report({ interrupted: true, failure: failure({}) });
    expect(conclude(stopped, { interrupted: false }).passed).toBe(false);
  });

  test('`conclude` passes a skipped scenario, and keeps the reason', async () => {
    const model = await modelOf('skip: later\ntimeline: []');
    const result = skippedResult(model, { seed: 1, executor: 'inline' });
    expect(result).toMatchObject({ passed: true, skipped: 'later' });
  });
});

describe('selectFailure', () => {
  const draft = (kind: string, exit: 1 | 3 = 1): FailureDraft => {
    return { kind, message: kind, at: AT, exit, time: 1 };
  };
  const located = (kind: string, exit?: 1 | 3) => ({
    failure: draft(kind, exit),
    failedIn: { ...NO_STEPS, own: ['step'] },
  });
  const NOTHING: ExecutionEvidence = {
    endUs: 9,
    wasInterrupted: false,
    isSweep: false,
    timelineFailure: undefined,
    stalledStep: undefined,
    sightings: [HELD],
    historyFailure: undefined,
    knownFailure: undefined,
  };
  const timelineFailure = located('never');
  const stalledStep = { title: 'wait', at: AT };
  const sightings = [HELD, NEVER_HELD];
  const violation = draft('invariant');
  const undecided = draft('history/undecided', 3);
  const knownFailure = located('known');

  test.each<[string, Partial<ExecutionEvidence>, string | undefined]>([
    ['nothing has failed', {}, undefined],
    ['the timeline has failed', { timelineFailure }, 'never'],
    ['a step is stalled', { stalledStep }, 'expectation'],
    ['a step is stalled after a failure', { stalledStep, timelineFailure }, 'never'],
    ['a `sometimes` never held', { sightings }, 'sometimes'],
    ['a `sometimes` never held in a stalled run', { sightings, stalledStep }, 'expectation'],
    ['a `sometimes` never held in a sweep', { sightings, isSweep: true }, undefined],
    ['a `sometimes` had not held by Ctrl-C', { sightings, wasInterrupted: true }, undefined],
    ['a history is undecided', { historyFailure: undecided }, 'history/undecided'],
    [
      'a history is undecided after a failure',
      { historyFailure: undecided, timelineFailure },
      'never',
    ],
    [
      'a history is violated before a failure',
      { historyFailure: violation, timelineFailure },
      'invariant',
    ],
    [
      'a history is violated, and a host has crashed',
      { historyFailure: violation, timelineFailure: located('crash', 3) },
      'crash',
    ],
    ['only the expected check has failed', { knownFailure }, 'known'],
    ['the expected check and a `sometimes` have failed', { knownFailure, sightings }, 'sometimes'],
    [
      'the expected check and a history have failed',
      { knownFailure, historyFailure: undecided },
      'history/undecided',
    ],
  ])('`selectFailure` picks the right result when %s', (_, evidence, kind) => {
    expect(selectFailure({ ...NOTHING, ...evidence })?.failure.kind).toBe(kind);
  });

  test('`selectFailure` does not attribute a history violation to the step whose failure it replaces', () => {
    const selected = selectFailure({ ...NOTHING, historyFailure: violation, timelineFailure });
    expect(selected?.failedIn).toEqual(NO_STEPS);
  });
});

describe('judgeExecution', () => {
  const fails = { by: 'never', step: undefined, at: AT };
  const expected = failure({ kind: 'never', by: 'never' });

  test('`judgeExecution` fails with the selected failure', () => {
    const result = judgeExecution(report({}), undefined, expected);
    expect(result).toMatchObject({ passed: false, failure: expected });
  });

  test('`judgeExecution` passes with the failure that `fails` names', () => {
    const result = judgeExecution(report({ passed: false }), fails, expected);
    expect(result).toMatchObject({
      passed: true,
      expectedFailure: expected,
    });
  });

  test.each([
    ['no failure', undefined],
    ['another failure', failure({})],
  ])('`judgeExecution` fails if `fails` is set and the run ends with %s', (_, selected) => {
    const result = judgeExecution(report({}), fails, selected);
    expect(result).toMatchObject({ passed: false, failure: { kind: 'fails' } });
  });

  test('`judgeExecution` does not apply `fails` to an interrupted run', () => {
    const result = judgeExecution(report({ interrupted: true }), fails, undefined);
    expect(result).toMatchObject({ passed: false, failure: undefined });
  });
});

describe('settleNotes', () => {
  const CHECKED = 'timeline: [{ host: m1, run: uname }]';

  /** Judges a run with one note, and answers each replay with `replayed`. */
  async function judge(code: string, isStrict: boolean, replayed: ScenarioReport) {
    const replays: Replay['next'][] = [];
    const { vacuous } = await settleNotes(
      report({ vacuous: [note(code)] }),
      await modelOf(CHECKED),
      {
        isStrict,
        replay: async ({ next }) => {
          replays.push(next);
          return replayed;
        },
      },
    );
    return { replays, notes: vacuous.map(({ code }) => code) };
  }

  const passes = report({});
  const fails = report({ failure: failure({}) });

  test.each([
    ['check/job-running', false, fails, [], ['check/job-running']],
    ['check/job-running', true, passes, ['await-jobs'], []],
    ['check/job-running', true, fails, ['await-jobs'], ['check/harm-pending']],
    ['check/unknown', true, passes, [], ['check/unknown']],
  ] as const)(
    '`settleNotes` settles %s (strict: %s, case %#)',
    async (code, isStrict, replayed, replays, notes) => {
      expect(await judge(code, isStrict, replayed)).toEqual({ replays, notes });
    },
  );

  test("`settleNotes` adds the time of a replay to the run's", async () => {
    const noted = report({ vacuous: [note('check/job-running')], wallTimeMs: 4_000 });
    const replay = async () => report({ wallTimeMs: 14_000 });
    const settled = await settleNotes(noted, await modelOf(CHECKED), { isStrict: true, replay });
    expect(settled.wallTimeMs).toBe(18_000);
  });

  test('`settleNotes` keeps the notes of a run that cannot be replayed', async () => {
    const noted = report({ vacuous: [note('check/too-soon')] });
    expect(await settleNotes(noted, await modelOf(CHECKED), { isStrict: true })).toEqual(noted);
  });

  const OVER_SEEDS = `${CHECKED}\nover-seeds: { measure: zookeeper.without-leader, most: at most 1s }`;
  const UNCHECKED = 'timeline: [{ fault: power-off, host: m1 }]';

  test.each([
    ['`over-seeds` with one seed', OVER_SEEDS, {}, ['check/one-seed']],
    ['`over-seeds` in a sweep', OVER_SEEDS, { isSweep: true }, []],
    ['a strict run without checks', UNCHECKED, { isStrict: true }, ['check/no-checks']],
    ['an ordinary run without checks', UNCHECKED, {}, []],
    ['a strict run of a part of the timeline', UNCHECKED, { isStrict: true, isPartial: true }, []],
  ] as const)(
    '`settleNotes` adds notes about how the scenario is run: %s',
    async (_, text, circumstances, codes) => {
      const { vacuous } = await settleNotes(report({}), await modelOf(text), circumstances);
      expect(vacuous.map(({ code }) => code)).toEqual(codes);
    },
  );

  test('clients try every moment only in a strict run', async () => {
    const model = await modelOf(CHECKED);
    expect(preparedForVerdict(model, false).triesAllMoments).toBeUndefined();
    expect(preparedForVerdict(model, true).triesAllMoments).toBe(true);
  });
});

describe('SuiteJudge', () => {
  /** Judges the runs as the seeds of one scenario. Returns what failed each of them. */
  function failuresOf(runs: ScenarioReport[], isStrict = true, isShard = false) {
    const judge = new SuiteJudge(isShard);
    const seeds = runs.map((_, index) => index + 1);
    return runs.map((run) => {
      const isLast = run === runs.at(-1);
      const place: RunPlace = { isStrict, seeds, isLastSeed: isLast, isLastOfFile: isLast };
      const judged = judge.judge(run, place);
      expect(judged.passed).toBe(judged.failure === undefined);
      return judged.failure?.by;
    });
  }

  const noted = (code: string) => report({ vacuous: [note(code)] });
  const EMPTY = 'check/never-triggered';

  test.each([
    ['check/unknown', false, false],
    ['check/unknown', true, true],
    ['check/did-not-last', true, true],
    ['check/job-running', true, false],
  ] as const)('`SuiteJudge` applies the effect of %s (strict: %s)', (code, isStrict, isFailure) => {
    for (const isShard of [false, true])
      expect(failuresOf([noted(code)], isStrict, isShard)).toEqual([isFailure ? code : undefined]);
  });

  test('a doubt gives UNKNOWN, and a refutation FAIL, even after a doubt', () => {
    const verdictWith = (...codes: string[]) =>
      verdictOf(applyNotes(report({ vacuous: codes.map(note) })));
    expect(verdictWith('check/unknown')).toBe('unknown');
    expect(verdictWith('check/unknown', 'check/did-not-last')).toBe('fail');
  });

  test('a failure becomes unknown if a note may explain it', () => {
    const failed = report({
      passed: false,
      failure: failure({}),
      vacuous: [note('check/unknown')],
    });
    const explained = [{ ...note('check/unsupported-disk-call'), mayCauseFailure: true }];
    expect(verdictOf(applyNotes(failed))).toBe('fail');
    expect(verdictOf(applyNotes({ ...failed, vacuous: explained }))).toBe('unknown');
  });

  test('`SuiteJudge` fails the last seed for a check that was vacuous with every seed', () => {
    expect(failuresOf([noted(EMPTY), noted(EMPTY)])).toEqual([undefined, EMPTY]);
  });

  test('`SuiteJudge` drops a vacuous note before the strict rules if another seed refutes it', () => {
    const refuting = report({ exercised: [noteKey(note(EMPTY))] });
    expect(failuresOf([refuting, noted(EMPTY)])).toEqual([undefined, undefined]);
  });

  test('`SuiteJudge` keeps a vacuous note in the merge even if a shard failed a run by another strict rule', () => {
    const both = report({ vacuous: [note('check/unknown'), note(EMPTY)] });
    const place: RunPlace = {
      isStrict: true,
      seeds: [1, 2],
      isLastSeed: false,
      isLastOfFile: false,
    };
    const ofShard = new SuiteJudge(true).judge(both, place);
    expect(failuresOf([ofShard, noted(EMPTY)])).toEqual(['check/unknown', EMPTY]);
  });

  const unseen = () => report({ sightings: [NEVER_HELD] });

  test('`SuiteJudge` fails the last seed for a `sometimes` that never held', () => {
    expect(failuresOf([unseen(), unseen()])).toEqual([undefined, 'sometimes']);
    expect(failuresOf([report({ sightings: [HELD] }), unseen()])).toEqual([undefined, undefined]);
  });

  test('`SuiteJudge` defers checks that need all seeds to the merge when judging a shard', () => {
    expect(failuresOf([unseen(), unseen()], true, true)).toEqual([undefined, undefined]);
    expect(failuresOf([noted(EMPTY), noted(EMPTY)], true, true)).toEqual([undefined, undefined]);
  });
});
