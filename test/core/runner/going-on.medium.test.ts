/** A run that goes on after its verdict shows what a replay from the start would, in fewer simulations. */

import { expect, test } from 'vitest';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { LongerWaitEvidence } from '../../../core/runner/phases/longer-wait.ts';
import { type Replay, replayOptions } from '../../../core/runner/replay/replay.ts';
import { preparedForVerdict, settleNotes } from '../../../core/runner/verdict/verdict.ts';
import { planSecondRun } from '../../../report/failure/second-run/plan.ts';
import { load, run } from './run-text.ts';

const ZOOKEEPER = 'cluster: quorate/zookeeper\nlet: { f: any follower QuorumPeerMain }';
const KILL = '{ fault: kill, process: QuorumPeerMain, host: f }';
const LED = '{ expect: { count: leader QuorumPeerMain, is: 1 } }';

/** Makes a strict run with its replays. Virtual time goes back at the start of each simulation. */
async function settle(text: string, executor: 'inline' | 'threads' = 'inline') {
  const scenario = await load(text);
  let simulations = 0;
  let lastUs = Number.POSITIVE_INFINITY;
  const onProgress = (timeUs: number) => {
    if (timeUs < lastUs) simulations++;
    lastUs = timeUs;
  };
  const replay = async (request: Replay) =>
    (await run(scenario, { ...replayOptions(1, request), onProgress })).result;

  const { result } = await run(preparedForVerdict(scenario, true), { executor, onProgress });
  const settled = await settleNotes(result, scenario, {
    isStrict: true,
    listsWatches: true,
    replay,
  });
  expect(settled.failure?.message).toBeUndefined();
  return { simulations, outcomes: settled.watches!.map(({ outcome }) => outcome), settled };
}

test('the last watch needs no replay, and changes nothing in the result', async () => {
  const text = `${ZOOKEEPER}\ntimeline: [${KILL}, ${LED}]`;
  const [inline, threads] = [await settle(text), await settle(text, 'threads')];
  expect([inline.simulations, threads.simulations]).toEqual([1, 2]);

  const same = { wallTimeMs: 0, executor: '' };
  expect({ ...inline.settled, ...same }).toEqual({ ...threads.settled, ...same });
  expect(inline.outcomes).toEqual(['lasted']);
});

test.each([
  ['a later action', `timeline: [${KILL}, ${LED}, { heal: daemons }]`],
  ['a monitor', `timeline: [${KILL}, ${LED}]\nsometimes: [{ cluster: whole }]`],
  [
    'a workload',
    `timeline: [${KILL}, ${LED}]\nworkloads: { w: { workload: zookeeper/counters, host: c1, every: 5s } }`,
  ],
])('with %s, the watch is left to a replay', async (_, rest) => {
  expect((await settle(`${ZOOKEEPER}\n${rest}`)).simulations).toBeGreaterThan(1);
});

test.each([
  ['timeline', `timeline: [${KILL}, LATER, { expect: ABSENT }]`],
  ['eventually', `timeline: [${KILL}, LATER]\neventually: [ABSENT]`],
])('a check in `%s` that becomes false in the 15th minute has not lasted', async (_, steps) => {
  const sleeper = `{ host: m1, run: "nohup sh -c 'sleep 870; touch /f' >/dev/null 2>&1 &" }`;
  const text = steps
    .replace('LATER', sleeper)
    .replace('ABSENT', '{ file: /f, host: m1, exists: false }');
  expect((await settle(`${ZOOKEEPER}\n${text}`)).outcomes).toEqual(['failed']);
});

test('`cluster: serving` under a workload is probed at its start, middle and end', async () => {
  const { simulations, outcomes } = await settle(`${ZOOKEEPER}
workloads: { w: { workload: zookeeper/counters, host: c1, every: 5s } }
timeline: [${KILL}, { wait: 2s }, { expect: { cluster: serving } }]`);
  // The run, its probe, the watch with its last probe, and the probe in the middle.
  expect({ simulations, outcomes }).toEqual({ simulations: 4, outcomes: ['lasted'] });
});

test('the last probe of a watch notices that clients are refused by then', async () => {
  const { outcomes } = await settle(`${ZOOKEEPER}
timeline:
  - { host: c1, run: "nohup sh -c 'sleep 900; zkCli.sh -server m1,m2,m3 setAcl / world:anyone:r' >/dev/null 2>&1 &" }
  - ${KILL}
  - { expect: { cluster: serving } }`);
  expect(outcomes).toEqual(['failed']);
});

const CUT = '{ fault: partition, between: [leader QuorumPeerMain, rest], as: cut }';

test.each([
  ['inline', '{ expect: { count: follower QuorumPeerMain, is: 1 }, within: 1s }', true],
  ['threads', '{ expect: { count: follower QuorumPeerMain, is: 1 }, within: 1s, for: 5s }', true],
  ['inline', '{ expect: { count: looking QuorumPeerMain, is: 1 }, within: 1s, since: cut }', true],
  ['inline', '{ wait: { event: zookeeper/session-expired }, within: 1s }', false],
  ['inline', '{ expect: { cluster: whole }, within: 1s }', false],
] as const)('%s, `%s` goes on waiting as in a replay', async (executor, step, holds) => {
  const scenario = await load(`${ZOOKEEPER}\ntimeline: [${CUT}, ${step}]`);
  const reported: ScenarioResult[] = [];
  const { result } = await run(scenario, { executor, onFailedCheck: (one) => reported.push(one) });
  const { longerWait, ...failed } = result as ScenarioResult & LongerWaitEvidence;

  const plain = (await run(scenario)).result;
  expect([failed.traceHash, failed.steps]).toEqual([plain.traceHash, plain.steps]);
  expect(reported.map(({ failure }) => failure)).toEqual([failed.failure]);

  const { replay } = planSecondRun(scenario, plain)!;
  const replayed = (await run(scenario, replayOptions(1, replay))).result;
  expect(longerWait!.steps).toMatchObject([{ ...replayed.steps.at(-1), passed: holds }]);
  expect(longerWait!.failure?.message).toBe(replayed.failure?.message);
});
