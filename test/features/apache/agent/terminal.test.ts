/** When the terminal of a real host saves the state of its shell, which is scripted here. */

import { expect, test, vi } from 'vitest';
import type { Shell } from '../../../../features/apache/agent/shell.ts';
import { AgentTerminal } from '../../../../features/apache/agent/terminal.ts';
import { stub } from '../../../support/stub.ts';

test.each([
  ['before and after a command in a parallel branch', true, 2],
  ['for no other command', false, 0],
])('the state is read %s', async (_, isInBranch, reads) => {
  const readState = vi.fn(async () => '');
  const type = vi.fn<Shell['type']>();
  const terminal = new AgentTerminal('main', () => stub<Shell>({ isOpen: true, readState, type }));
  await terminal.type(stub({ terminal: 'main', text: 'true', ...(isInBranch && { isInBranch }) }));
  const [, onEnd] = type.mock.calls[0]!;
  expect(await onEnd!()).toBeUndefined();
  expect(readState).toHaveBeenCalledTimes(reads);
});
