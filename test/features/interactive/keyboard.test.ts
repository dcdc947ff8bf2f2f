/** Keyboard input that arrives in arbitrary chunks, as on a busy machine. */

import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { TerminalKeyboard } from '../../../cli/terminal/keyboard.ts';

/** What the line editor gets of these pieces, with one line wanted at first. */
function read(...pieces: readonly string[]): { text: string; interrupts: number } {
  const stdin = Object.assign(new PassThrough(), { setRawMode: () => {} });
  let interrupts = 0;
  const keyboard = new TerminalKeyboard(stdin as never, () => {
    interrupts++;
  });
  keyboard.open();
  for (const piece of pieces) stdin.emit('data', piece);
  return { text: keyboard.input.read() ?? '', interrupts };
}

test.each([
  [
    'a line, then Ctrl-C: what the line began is interrupted',
    ['sleep 9\r', '\x03'],
    'sleep 9\r',
    1,
  ],
  ['both at once: the line is dropped, as by a real terminal', ['sleep 9\r\x03'], '\x03', 0],
  ['of several lines, those before Ctrl-C', ['one\rtwo\rthree\x03four\r'], 'three\x03four\r', 0],
  ['a part of a line stays on the screen', ['never run\x03'], 'never run\x03', 0],
  ['lines without Ctrl-C come one at a time', ['one\r\ntwo\r'], 'one\r', 0],
])('%s', (_, pieces, text, interrupts) => {
  expect(read(...pieces)).toEqual({ text, interrupts });
});
