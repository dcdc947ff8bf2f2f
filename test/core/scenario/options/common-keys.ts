/** The keys that every step may have, each on a step of every verb. */

import { expect, test } from 'vitest';
import type { StepResult } from '../../../../core/result/step.ts';
import type { COMMON_STEP_KEYS } from '../../../../core/scenario/verbs/common.ts';
import type { Verb } from '../../../../core/scenario/verbs/index.ts';
import { play } from '../../../support/play.ts';
import { client, KILL, memberIs, PAUSE, type Plain } from './case.ts';
import { type SubjectName, setUp } from './subjects.ts';
import { VERB_CASES } from './verb-cases.ts';

/** They can run in this order. The types fail for a new verb or key. */
const STEPS: Readonly<Record<Verb, Plain>> = {
  run: client('say a'),
  type: { type: 'Client say a', host: 'c1', terminal: 'alice' },
  transcript: { transcript: 'root@c1:~# Client say a\na\n' },
  write: { write: '/tmp/file', host: 's1', content: 'a' },
  configure: { configure: 'zoo.cfg', host: 'z1', set: { snapCount: 500 } },
  expect: { expect: memberIs('running') },
  wait: { wait: '1ms' },
  fault: PAUSE,
  heal: { heal: 'everything' },
  let: { let: { some: 'any Member' } },
  use: VERB_CASES.use!.with!.step,
  parallel: { parallel: [client('say a')] },
  steps: { steps: [{ ...KILL, process: 'each Member', host: undefined }] },
  'accept-loss': { 'accept-loss': 'Member' },
};

interface KeyCase {
  /** The steps that take the place of a step, which is the `index`th. The first has the key. */
  steps(step: Plain, index: number): readonly Plain[];
  /** Whether its effect shows in the results of these steps. */
  shows(results: readonly StepResult[]): boolean;
}

type Elsewhere = 'read from the file' | 'fails if it is past';

const KEY_CASES: Readonly<Record<keyof typeof COMMON_STEP_KEYS, KeyCase | Elsewhere>> = {
  as: {
    steps: (step, index) => [
      { ...step, as: `step${index}` },
      { expect: { count: 'QuorumPeerMain', is: 1 }, since: `step${index}`, within: '1m' },
    ],
    shows: ([, next]) => next?.heldAfterMs !== undefined,
  },
  // A time that has passed fails the step. Waiting for one to come would need a limit on the steps before it.
  at: 'fails if it is past',
  name: {
    steps: (step) => [{ ...step, name: 'mine' }],
    shows: ([own]) => own?.name === 'mine',
  },
  note: {
    steps: (step) => [{ ...step, note: 'mine' }],
    shows: ([own]) => own?.note === 'mine',
  },
  skip: {
    steps: (step) => [{ ...step, skip: 'mine' }],
    shows: ([own]) => own?.skipped === 'mine' && own.startMs === own.endMs,
  },
  // Pages, docs and the verdict read these. They do not take part in a run.
  lesson: 'read from the file',
  differs: 'read from the file',
  shows: 'read from the file',
  without: 'read from the file',
};

export function testCommonKeys(subject: SubjectName): void {
  const { cluster, options } = setUp(subject, { zookeeper: true });
  for (const [key, tried] of Object.entries(KEY_CASES)) {
    if (typeof tried === 'string') continue;
    test(`\`${key}\` has an effect on every verb`, async () => {
      const groups = Object.values(STEPS).map(tried.steps);
      const run = await play({ cluster, timeline: groups.flat() }, options);
      run.expectPassed();
      const results = run.result.steps.filter(({ depth, setup }) => depth === 0 && !setup);
      const ignoring = Object.keys(STEPS).filter(
        (_, at) => !tried.shows(results.splice(0, groups[at]!.length)),
      );
      expect(ignoring).toEqual([]);
    });
  }
  test.each(Object.entries(STEPS))('`at` has an effect on `%s`', async (_, step) => {
    const timeline = [{ wait: '2ms' }, { ...step, at: '1ms' }];
    const { result } = await play({ cluster, timeline }, options);
    expect(result.failure?.message).toContain('`at` is already past');
  });
}
