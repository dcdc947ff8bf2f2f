/** Strict level 3 fails a run that the real software would have failed, and a fault that fired in no run. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play, playAll } from '../../../../features/test-api/index.ts';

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

async function failureOf(run: string, strictLevel: 2 | 3, ...without: object[]) {
  const scenario = {
    cluster: { hosts: ['m1'], without: [WITHOUT_NOTE, ...without] },
    timeline: [{ wait: '1s' }, { host: 'm1', run }, { wait: '1s' }],
  };
  return (await play(scenario, { plugins: [buggy], strictLevel })).failure;
}

test('only level 3 fails a run that hit a known bug', async () => {
  expect(await failureOf('meet', 2)).toBeUndefined();
  const failure = await failureOf('meet', 3);
  expect(failure?.by).toBe('check/known-bug');
  expect(failure?.message).toContain('Buggy 1.0 would fail here (BUG-1)');
});

test('level 3 passes a bug that is only possible, or that the cluster accepts', async () => {
  expect(await failureOf('meet maybe', 3)).toBeUndefined();
  const accepted = { warning: 'check/known-bug', because: 'we run a patched build' };
  expect(await failureOf('meet', 3, accepted)).toBeUndefined();
});

test.each([
  [['/a', '/b'], 2, [undefined, undefined]],
  [['/a', '/b'], 3, [undefined, 'check/fault-never-fired']],
  [['/x', '/b'], 3, [undefined, undefined]],
] as const)(
  'a fault armed for the paths %j at level %i fails with %j',
  async (path, strictLevel, by) => {
    const scenario = {
      cluster: { hosts: { m1: { roles: ['QuorumPeerMain'] } } },
      matrix: { path },
      timeline: [
        { fault: 'fail-call', host: 'm1', method: 'create', path: '${{ matrix.path }}' },
        { host: 'm1', run: 'zkCli.sh create /x', exit: 'any' },
        { heal: 'everything' },
      ],
    };
    const runs = await playAll(scenario, { strictLevel });
    expect(runs.map(({ failure }) => failure?.by)).toEqual(by);
  },
);
