/** Which checks `quorate compare` leaves out, which refuse a scenario, and what the verdict then says. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { findPlayablePart } from '../../../features/apache/prepare.ts';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { type SavedOutcome, saveOutcome } from '../../../features/compare/saved.ts';
import { quorate } from '../../support/cli.ts';
import { play } from '../../support/ways.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-left-out-'));
const file = join(folder, 'scenario.yaml');
afterAll(() => rmSync(folder, { recursive: true }));

const UNSEEN = { event: 'zookeeper/delivered' };
const SEEN = { process: 'QuorumPeerMain', host: 'm1', is: 'running' };
const RUN = { host: 'm1', run: 'true' };
const AWAITED = { expect: UNSEEN, within: '5s' };

async function load(content: object) {
  const cluster = { hosts: { m1: { roles: 'QuorumPeerMain' } } };
  writeFileSync(file, JSON.stringify({ name: 'part', cluster, timeline: [RUN], ...content }));
  const { scenarios, problems } = await loadScenarios([file]);
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

it.each([
  ['a check of one moment', { timeline: [{ expect: UNSEEN }, RUN] }],
  ['one of two checks', { timeline: [{ expect: [SEEN, UNSEEN] }, RUN] }],
  ['the last step, which waits', { timeline: [RUN, AWAITED] }],
  ['a wait before another that is left out', { timeline: [{ wait: UNSEEN }, AWAITED] }],
  ['`never`', { never: UNSEEN }],
  ['`never` of a group', { timeline: [{ steps: [RUN], never: UNSEEN }, RUN] }],
  ['`sometimes`', { sometimes: UNSEEN }],
  ['`eventually`', { eventually: [SEEN, UNSEEN] }],
])('%s is left out', async (_, content) => {
  const { leftOut, refusals } = await findPlayablePart(await load(content));
  expect(refusals).toEqual([]);
  expect(leftOut).toMatchObject([{ needs: ['the event `zookeeper/delivered`'] }]);
});

it.each([
  ['a wait before a step', { timeline: [{ wait: UNSEEN }, RUN] }],
  ['`within` before a step', { timeline: [AWAITED, RUN] }],
  ['`within` in a group before a step', { timeline: [{ steps: [AWAITED] }, RUN] }],
  ['`within` in a branch before a step', { timeline: [{ parallel: [AWAITED, RUN] }, RUN] }],
  ['`within` before `eventually`', { timeline: [AWAITED], eventually: SEEN }],
  ['a check that captures', { timeline: [{ expect: { ...UNSEEN, digest: '<... as d>' } }] }],
  ['a check that may be meant to fail', { never: UNSEEN, fails: { by: 'never' } }],
  ['a fault', { timeline: [{ fault: 'disk', host: 'm1', is: 'hung' }] }],
  [
    'a disk among the programs',
    { timeline: [{ fault: 'disk', host: 'm1', is: 'full', dir: '/tmp/../lib' }] },
  ],
])('%s refuses the scenario', async (_, content) => {
  const { leftOut, refusals } = await findPlayablePart(await load(content));
  expect([leftOut.length, refusals.length]).toEqual([0, 1]);
});

it('a check with `for` still takes its time', async () => {
  const part = await findPlayablePart(await load({ timeline: [{ expect: UNSEEN, for: '7s' }] }));
  expect(part.scenario.timeline).toMatchObject([{ verb: 'wait', until: { duration: 7_000_000 } }]);
});

/** The simulation of the playable part stands in for the real side. */
async function compareWithItself(content: object, leftOut?: SavedOutcome['leftOut']) {
  const scenario = await load(content);
  const part = await findPlayablePart(scenario, leftOut);
  const outcome = outcomeOf((await play(part.scenario, 1)).result);
  saveOutcome(scenario, {
    versions: {},
    slackMs: 0,
    simulationMs: 1,
    leftOut: part.leftOut,
    outcome,
  });
  return quorate(['compare', file, '--saved']);
}

it('the verdict names what was left out, and is not SAME', async () => {
  const { code, stdout } = await compareWithItself({ never: UNSEEN });
  expect(stdout).toMatch(
    /^ PARTLY SAME {2}part .*\n +left out, line 1: event: zookeeper\/delivered /m,
  );
  expect(code).toBe(1);
});

it('a saved outcome never counts for a check that its run did not have', async () => {
  const earlier = [{ check: 'event: zookeeper/elected', line: 1, needs: ['that event'] }];
  const timeline = [{ expect: { event: 'zookeeper/elected' } }, RUN];
  const { stdout } = await compareWithItself({ timeline }, earlier);
  expect(stdout).toMatch(/^ PARTLY SAME .*\n +left out, line 1: event: zookeeper\/elected /m);
  expect(stdout).not.toContain('both fail');
});
