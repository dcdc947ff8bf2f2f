/** A search passes only if it has finished its opening, or was told to skip it. */

import { expect, test } from 'vitest';
import type { LoadedScenario } from '../../../core/scenario/scenario-loader.ts';
import { explore } from '../../../features/explore/explore.ts';
import { explorationDocument } from '../../../features/explore/report/document.ts';
import { ensemble, explorer, runnerInThisThread } from './support.ts';

/** The opening has two cases: the leader and a follower. */
const KILLS = ensemble('nemesis: { kinds: kill }');

test.each([
  [[], /PASS .*no findings in 3 storms$/m],
  [['--no-opening'], /PASS .*no findings in 1 storm; the opening was skipped$/m],
])('`--runs 1` with %j counts only the storms after the opening', async (flags, verdict) => {
  const here = explorer({ 'a.yaml': KILLS });
  const result = await here.run('explore', 'a.yaml', '-j', '1', '--runs', '1', ...flags);
  expect(result).toMatchObject({ code: 0, stdout: expect.stringMatching(verdict) });
});

test('a search whose time is up during the opening does not pass', async () => {
  const runner = runnerInThisThread();
  const { loaded } = await runner.read([['a.yaml', KILLS]]);
  const options = {
    ...{ runs: Infinity, seed: 1, shard: undefined, jobs: 1, isGuided: true, vary: false },
    ...{ hasOpening: true, verifiesDeterminism: false, isEnough: () => false },
    isOver: () => runner.record.length > 2,
  };
  const listener = { onStorm() {}, onFailure() {}, saveFile: String, removeFile() {} };

  expect(await explore(loaded as LoadedScenario[], runner, options, listener)).toMatchObject({
    passed: false,
    findings: [],
    unfinishedOpening: { untried: 1, total: 2 },
  });
});

test('a case whose fault cannot strike does not leave the opening unfinished', async () => {
  const rest = `timeline: [{ fault: kill, process: QuorumPeerMain, host: m3 }]
nemesis: { kinds: kill, spare: m1 }`;
  const search = await explorer({ 'a.yaml': ensemble(rest) }).explore('a.yaml', '--runs', '1');
  expect(search.coverage.opening).toMatchObject({ 'kill of QuorumPeerMain on m3': 0 });
  expect(search.code).toBe(0);
  expect(explorationDocument(search).verdict).toMatch(/1 of the opening's \d cases not completed/);
});
