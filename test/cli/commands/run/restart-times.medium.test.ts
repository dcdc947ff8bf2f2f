/** A sweep says when it did not vary how long a restart takes. */

import { expect, test } from 'vitest';
import { tempProject } from '../../../support/temp-project.ts';

const RESTART = '{ fault: restart, process: QuorumPeerMain }';
const BY_SCRIPT = '{ host: m1, run: zkServer.sh restart }';
const SWEEP = '--seeds 1..2';

test.each([
  ['a restart', '{}', RESTART, SWEEP, 1],
  ['a restart by a script, with a fixed time', '{ QuorumPeerMain: 3s }', BY_SCRIPT, SWEEP, 1],
  ['a range for another role', '{ NameNode: 1s..10s }', RESTART, SWEEP, 1],
  ['a range', '{ QuorumPeerMain: 1s..10s }', RESTART, SWEEP, 0],
  ['no restart', '{}', '{ host: m1, run: uname }', SWEEP, 0],
  ['one seed', '{}', RESTART, '--seed 2', 0],
])('%s', async (_, times, step, seeds, notes) => {
  const here = tempProject({
    's.yaml': `cluster: { hosts: { m1: { roles: QuorumPeerMain } }, restart-times: ${times} }
timeline: [${step}, { expect: { cluster: whole }, within: 1m }]`,
  });
  const { code, stdout } = await here.run(`run s.yaml ${seeds} --strict -j 1`);
  expect(code, stdout).toBe(0);
  expect(stdout.split('restart-times: { QuorumPeerMain: 1s..10s }').length - 1, stdout).toBe(notes);
});
