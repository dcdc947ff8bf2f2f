/** A search that ends before its opening says so, and does not pass at level 5. */

import { expect, test } from 'vitest';
import { combineShardExplorations } from '../../../features/explore/merge.ts';
import { explorationDocument } from '../../../features/explore/report/document.ts';
import { ensemble, explorer } from './support.ts';

/** The opening has one case for each of three kinds of faults, at the leader and at a follower. */
function projectAt(level: number, rest = '') {
  return explorer({ 'a.yaml': ensemble(rest), 'quorate.config.yaml': `strictLevel: ${level}` });
}

test.each([
  [4, '--opening', 0, /PASS .*the opening is unfinished/],
  [5, '--opening', 1, /UNKNOWN .*the opening is unfinished/],
  [5, '--no-opening', 0, /PASS .*no findings in 1 storm$/m],
])('at level %i, one storm with %s exits with %i', async (level, flag, code, verdict) => {
  const result = await projectAt(level).run('explore', 'a.yaml', '-j', '1', '--runs', '1', flag);
  expect(result).toMatchObject({ code, stdout: expect.stringMatching(verdict) });
});

test('a shard answers only for its share, and the merge for all', async () => {
  const here = projectAt(5);
  const shard = (name: string) =>
    here.explore('a.yaml', '--opening', '--runs', '5', '--shard', name);
  const [withOneCase, withTwoCases] = [await shard('2/5'), await shard('1/5')];

  expect([withOneCase.code, withTwoCases.code]).toEqual([0, 1]);
  expect(combineShardExplorations([withOneCase, withTwoCases])).toMatchObject({
    passed: false,
    unfinishedOpening: { untried: 1, total: 6, progress: 0.5 },
  });
});

test('a case whose fault cannot strike does not leave the opening unfinished', async () => {
  const rest = `timeline: [{ fault: kill, process: QuorumPeerMain, host: m3 }]
nemesis: { kinds: kill, spare: m1 }`;
  const search = await projectAt(5, rest).explore('a.yaml', '--opening', '--runs', '4');
  expect(search.coverage.opening).toMatchObject({ 'kill of QuorumPeerMain on m3': 0 });
  expect(search.code).toBe(0);
  expect(explorationDocument(search).verdict).toMatch(/1 of the opening's \d cases not completed/);
});
