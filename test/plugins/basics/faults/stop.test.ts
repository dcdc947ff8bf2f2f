/** `fault: stop` ends when the process has exited. */

import { test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const STOP = { fault: 'stop', process: 'Slow', as: 'stop' };
const GONE = { expect: { process: 'Slow', host: 's1', is: 'gone' } };

function exits(fields: object, within: string) {
  return { expect: { event: 'process/exited', program: 'Slow', ...fields }, since: 'stop', within };
}

/** Plays the steps against a daemon that takes `exitMs` to shut down. */
async function expectToPass(exitMs: number, timeline: readonly object[]): Promise<void> {
  const plugin = definePlugin({
    name: 'slow',
    summary: 'A daemon that is slow to stop',
    roles: {
      Slow: {
        summary: 'Syncs a file every second',
        states: ['up'],
        async main(sys) {
          sys.onSignal('TERM', () => sys.sleep(exitMs).then(() => sys.exit(0)));
          sys.state('up');
          for (;;) {
            await sys.sleep(1_000);
            sys.disk.write('/root/state', 'x');
            await sys.disk.fsync('/root/state');
          }
        },
      },
    },
  });
  const cluster = { plugins: ['slow'], hosts: { s1: { roles: 'Slow' } } };
  (await play({ cluster, timeline }, { plugins: [plugin] })).expectPassed();
}

test('the next step finds the process gone', () =>
  expectToPass(5_000, [STOP, GONE, exits({ code: 0 }, '5s..6s')]));

test('a process that does not exit is killed after 90 s', () =>
  expectToPass(600_000, [STOP, GONE, exits({ signal: 'KILL' }, '90s..91s')]));

test('`timeout` sets that limit', () =>
  expectToPass(5_000, [{ ...STOP, timeout: '2s' }, GONE, exits({ signal: 'KILL' }, '2s..3s')]));

test('`wait` for a stop with a trigger ends at the exit', () =>
  expectToPass(5_000, [{ ...STOP, before: { call: 'fsync' } }, { wait: 'stop' }, GONE]));
