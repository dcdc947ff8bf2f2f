/** What a failure keeps apart in a timeline with several loops, or with several groups of one role. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const FAILING = { expect: { file: '/absent', host: 'a1' } };

const shards = () =>
  definePlugin({
    name: 'shards',
    summary: 'Has a leader in each shard',
    roles: {
      Shard: {
        summary: 'Holds a second election',
        states: ['leader', 'follower'],
        standing: { leader: 'leads', follower: 'follows' },
        group: ({ name }) => name[0],
        jvm: false,
        async main(sys) {
          const leadsFirst = sys.host.name.endsWith('1');
          sys.state(leadsFirst ? 'leader' : 'follower');
          await sys.sleep(5_000);
          sys.state('follower');
          await sys.sleep(1_000);
          if (['a2', 'b2', 'c1'].includes(sys.host.name)) sys.state('leader');
          return sys.forever();
        },
      },
    },
  });

async function failAfter(...steps: object[]) {
  const member = { roles: 'Shard' };
  const cluster = { hosts: { 'a[1:2]': member, 'b[1:2]': member, c1: member } };
  const run = await play({ cluster, timeline: [...steps, FAILING] }, { plugins: [shards] });
  return run.expectFailed();
}

test('each group has its own changes of leader', async () => {
  const { leaderChanges = [] } = await failAfter({ wait: '9s' });
  expect(leaderChanges.map(({ host, count }) => `${host} ${count}`).sort()).toEqual([
    'a2 1',
    'b2 1',
  ]);
});

test('a long loop does not fold the distinct rounds of a short one', async () => {
  const { timeline = [] } = await failAfter(
    { each: { target: ['a1', 'b1'] }, steps: [{ host: 'target', run: 'touch /a' }] },
    { repeat: 20, steps: [{ host: 'c1', run: 'touch /b' }] },
  );
  const listed = timeline.filter(({ firstRound }) => firstRound === undefined);
  expect(listed.map(({ rounds }) => rounds?.count ?? 1)).toEqual([1, 1, 20]);
});
