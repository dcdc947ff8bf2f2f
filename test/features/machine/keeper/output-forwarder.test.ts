/** Back-pressure on the output of a real process. */

import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { OutputForwarder } from '../../../../features/machine/keeper/output-forwarder.ts';

test('output is read only as fast as the run confirms it, until the process has ended', async () => {
  const shell = { stdout: new PassThrough(), stderr: new PassThrough() };
  const send = vi.fn();
  const forwarder = new OutputForwarder(shell, send);
  const sentLines = async () => {
    await setImmediate();
    return send.mock.calls.flatMap(([{ bytes }]) => bytes.match(/\n/g) ?? []).length;
  };
  for (let line = 0; line < 20; line++) shell.stdout.write(`${'x'.repeat(70_000)}\n`);
  const beforeReceipt = await sentLines();
  forwarder.onReceipt();
  expect(await sentLines()).toBeGreaterThan(beforeReceipt);
  expect(await sentLines()).toBeLessThan(10);
  forwarder.drain();
  expect(await sentLines()).toBe(20);
});
