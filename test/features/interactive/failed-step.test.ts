/** A typed step that fails does not end the session. */

import { expect, test } from 'vitest';
import { shell } from '../../support/shell-session.ts';

test('a placeholder that is not a number fails only its step', async () => {
  const { stdout, stderr } = await shell([
    ':let name: many',
    `:expect { count: QuorumPeerMain, is: "more than \${{ name }}" }`,
    'echo answer-$((6 * 7))',
  ]);
  expect(stdout + stderr).toContain('which is not an integer');
  expect(stdout).toContain('answer-42');
});
