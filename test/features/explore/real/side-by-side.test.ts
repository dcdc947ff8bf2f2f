/** The order in which real storms run and are judged. Each test decides when a run ends, and how. */

import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { SideBySide } from '../../../../features/explore/real/side-by-side.ts';
import type { Trial } from '../../../../features/explore/trial.ts';
import { Capacity } from '../../../../features/services/sharing/capacity.ts';

const OUTCOMES = {
  passed: { result: { passed: true } },
  stopped: { result: { interrupted: true } },
  doubted: { result: { passed: true }, doubt: { kind: 'no-verdict' } },
  harmed: { result: { passed: true }, harms: [{ kind: 'loss', text: 'a write is lost' }] },
  late: { result: { failure: { by: 'measure' } }, symptom: { name: 'late', title: 'late' } },
  crashed: { result: { failure: { by: 'event' } }, symptom: { name: 'crashed', title: 'crashed' } },
  wrong: {
    result: { failure: { by: 'linearizability' } },
    symptom: { name: 'wrong', title: 'wrong' },
  },
};

function startSearch(storms: number, jobs = 2) {
  const events: string[] = [];
  const enders = new Map<number, (trial: Trial) => void>();
  const finish = (index: number, outcome: keyof typeof OUTCOMES) =>
    enders.get(index)!({ harms: [], ...OUTCOMES[outcome] } as unknown as Trial);
  const runner = {
    capacity: Object.assign(new Capacity(), { admits: () => true }),
    forget: vi.fn(),
    stopRuns() {
      for (const index of enders.keys()) finish(index, 'stopped');
    },
  };

  const state = { isOver: false, isDecided: false };
  const done = new SideBySide(runner, {
    jobs,
    mayStart: (index) => index < storms && !state.isOver,
    isDecided: () => state.isDecided,
    isAccepted: ({ symptom }) => symptom === OUTCOMES.late.symptom,
    run(index) {
      events.push(`run ${index}`);
      return new Promise((resolve) => enders.set(index, resolve));
    },
    async judge(index, { doubt, symptom }) {
      events.push(`${doubt ? 'doubted' : (symptom?.title ?? 'passed')} ${index}`);
    },
    saveDraft(index) {
      events.push(`save ${index}`);
      return () => events.push(`remove ${index}`);
    },
    onPassedAlone: (index) => events.push(`note ${index}`),
    onUnconfirmed: (index) => events.push(`keep ${index}`),
  }).run();

  /** Ends a run, and returns what follows from that. */
  async function end(index: number, outcome: keyof typeof OUTCOMES): Promise<string> {
    finish(index, outcome);
    await setImmediate();
    return events.splice(0).join(', ');
  }
  return { started: events.splice(0), end, done, runner, state };
}

test('with one job, storms take turns and none is repeated', async () => {
  const { started, end } = startSearch(2, 1);
  expect(started).toEqual(['run 0']);
  expect(await end(0, 'doubted')).toBe('doubted 0, run 1');
  expect(await end(1, 'wrong')).toBe('wrong 1');
});

test('a doubtful storm waits until it is alone, and only its repetition counts', async () => {
  const { end, runner } = startSearch(4);
  expect(await end(1, 'passed')).toBe('passed 1, run 2');
  expect(await end(0, 'doubted')).toBe('');
  expect(await end(2, 'late')).toBe('save 2, run 0');
  expect(await end(0, 'doubted')).toBe('doubted 0, run 2');
  expect(await end(2, 'passed')).toBe('remove 2, note 2, passed 2, run 3');
  expect(await end(3, 'passed')).toBe('passed 3');
  expect(runner.forget).toHaveBeenCalledTimes(2);
});

test('a wrong history is saved at once, and an earlier storm starts again after it', async () => {
  const { end } = startSearch(2);
  expect(await end(1, 'wrong')).toBe('save 1, run 1');
  expect(await end(1, 'passed')).toBe('run 1');
  expect(await end(1, 'wrong')).toBe('remove 1, wrong 1, run 0');
  expect(await end(0, 'passed')).toBe('passed 0');
});

test('a wrong history that does not recur in time is neither a finding nor a pass', async () => {
  const { end, state, done } = startSearch(9);
  state.isOver = true;
  expect(await end(1, 'wrong')).toBe('save 1, run 1');
  expect(await end(1, 'passed')).toBe('remove 1, doubted 1');
  await done;
});

test('a crash that no load explains does not become a pass', async () => {
  const { end } = startSearch(2);
  await end(0, 'passed');
  expect(await end(1, 'crashed')).toBe('save 1, run 1');
  expect(await end(1, 'passed')).toBe('run 1');
  expect(await end(1, 'passed')).toBe('run 1');
  expect(await end(1, 'passed')).toBe('remove 1, doubted 1');
});

test('an accepted failure of the repetition does not replace a wrong history', async () => {
  const { end } = startSearch(2);
  await end(1, 'wrong');
  expect(await end(1, 'late')).toBe('remove 1, doubted 1, run 0');
  await end(0, 'passed');
});

test('harm that has failed no check does not become a pass either', async () => {
  const { end, state } = startSearch(2);
  await end(0, 'passed');
  expect(await end(1, 'harmed')).toBe('run 1');
  state.isOver = true;
  expect(await end(1, 'passed')).toBe('doubted 1');
});

test('the logs of a failure are kept if the repetition fails in another way', async () => {
  const { end, state } = startSearch(2);
  await end(1, 'wrong');
  state.isOver = true;
  expect(await end(1, 'crashed')).toBe('remove 1, keep 1, crashed 1');
});

test('the logs of a failure are kept if the search ends before its repetition', async () => {
  const { end, state } = startSearch(2);
  state.isDecided = state.isOver = true;
  expect(await end(1, 'wrong')).toBe('save 1, remove 1, keep 1');
});

test('Ctrl-C during the repetition keeps the draft', async () => {
  const { end, state, done } = startSearch(9);
  await end(1, 'wrong');
  state.isOver = true;
  expect(await end(1, 'stopped')).toBe('');
  await done;
});
