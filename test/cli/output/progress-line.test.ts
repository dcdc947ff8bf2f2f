/** The line that `run` shows on a terminal, on a clock that the test moves. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openProgress } from '../../../cli/commands/run/progress.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const WIPE = '\r\u001b[2K';
const RUN = { scenario: { name: 'a rack is lost' }, seed: 1 } as PlannedRun;

function open(columns = 80) {
  const written: string[] = [];
  const write = (text: string) => written.push(text);
  const stdout = { isTTY: true, columns, write };
  const line = openProgress({ ...stdout }, {}, [stdout])!;
  line.begin(RUN);
  return { line, stdout, written };
}

test('after a second, one line follows the virtual time and the step, and is wiped at the end', () => {
  const { line, written } = open();
  line.update(RUN, 5_000, 'wait: 20m');
  vi.advanceTimersByTime(900);
  expect(written).toEqual([]);
  vi.advanceTimersByTime(100);
  line.update(RUN, 65_000, 'wait: 20m');
  vi.advanceTimersByTime(100);
  line.end(RUN);
  vi.advanceTimersByTime(5_000);
  expect(written).toEqual([
    `${WIPE} 1.0 s   5.0 s virtual   wait: 20m   (a rack is lost)`,
    `${WIPE} 1.1 s   65.0 s virtual   wait: 20m   (a rack is lost)`,
    WIPE,
  ]);
});

test('other output wipes the line first, and a line that is begun is left alone', () => {
  const { line, stdout, written } = open();
  vi.advanceTimersByTime(1_000);
  stdout.write('begun');
  vi.advanceTimersByTime(1_000);
  stdout.write(' and ended\n');
  vi.advanceTimersByTime(100);
  line.close();
  vi.advanceTimersByTime(1_000);
  const shown = expect.stringContaining('a rack is lost');
  expect(written).toEqual([shown, WIPE, 'begun', ' and ended\n', shown, WIPE]);
});

test('the line has no control characters, and fits the terminal', () => {
  const { line, written } = open(50);
  line.update(RUN, 0, `run: a\tb\n\u001b[31m${'x'.repeat(100)}`);
  vi.advanceTimersByTime(1_000);
  line.end(RUN);
  expect(written[0]!.slice(WIPE.length)).toMatch(/^\P{Cc}{40,49}$/u);
});

test.each([
  ['a pipe', false, {}],
  ['CI', true, { CI: 'true' }],
  ['a dumb terminal', true, { TERM: 'dumb' }],
])('%s gets no line', (_, isTTY, env) => {
  expect(openProgress({ isTTY, columns: 80, write() {} }, env)).toBeUndefined();
});
