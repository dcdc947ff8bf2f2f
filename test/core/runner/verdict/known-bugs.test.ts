/** A run does not pass if the real software would have failed it, or if a fault has fired in no run. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play, playAll } from '../../../support/play.ts';

const WITHOUT_NOTE = { warning: 'check/shared-memory', because: 'it keeps no state' };

const buggy = definePlugin({
  name: 'buggy',
  summary: 'Meets a known bug',
  commands: {
    meet: {
      summary: 'Meets it, or with an argument only might',
      usage: 'meet [maybe]',
      main(sys) {
        const isPossible = sys.argv.length > 1;
        sys.caveat({ bug: 'BUG-1', release: 'Buggy 1.0', what: 'it crashes', isPossible });
      },
    },
  },
});

async function failureOf(run: string, ...without: object[]) {
  const scenario = {
    cluster: { hosts: ['m1'], without: [WITHOUT_NOTE, ...without] },
    timeline: [{ wait: '1s' }, { host: 'm1', run }, { wait: '1s' }],
  };
  return (await play(scenario, { plugins: [buggy], strict: true })).failure;
}

test('a run that hit a known bug fails', async () => {
  const failure = await failureOf('meet');
  expect([failure?.by, failure?.isUnknown]).toEqual(['check/known-bug', undefined]);
  expect(failure?.message).toContain('Buggy 1.0 would fail here (BUG-1)');
});

test('a bug that is only possible leaves the run unknown', async () => {
  expect(await failureOf('meet maybe')).toMatchObject({ by: 'check/known-bug', isUnknown: true });
});

test('a cluster can accept a known bug', async () => {
  const accepted = { warning: 'check/known-bug', because: 'we run a patched build' };
  expect(await failureOf('meet', accepted)).toBeUndefined();
});

test.each([
  [
    ['/a', '/b'],
    [undefined, 'check/fault-never-fired'],
  ],
  [
    ['/x', '/b'],
    [undefined, undefined],
  ],
] as const)('a fault armed for the paths %j fails with %j', async (path, by) => {
  const scenario = {
    cluster: { hosts: { m1: { roles: ['QuorumPeerMain'] } } },
    matrix: { path },
    timeline: [
      { fault: 'fail-call', host: 'm1', method: 'create', path: '${{ matrix.path }}' },
      { host: 'm1', run: 'zkCli.sh create /x', exit: 'any' },
      { heal: 'everything' },
    ],
  };
  const runs = await playAll(scenario, { strict: true });
  expect(runs.map(({ failure }) => failure?.by)).toEqual(by);
});
