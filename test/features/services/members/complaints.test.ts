/** Which line of a member's output a failure report quotes. */

import { expect, test } from 'vitest';
import { Complaints } from '../../../../features/services/members/complaints.ts';
import { levelOf } from '../../../../features/services/members/log-level.ts';

test.each([
  ['[12] 2026/01/10 12:00:00.1 [ERR] cannot decrypt', 'error'],
  ['[12] 2026/01/10 12:00:00.1 [WRN] slow', 'warning'],
  ['2026/01/10 12:00:00 [emerg] 1#1: bind() failed', 'error'],
  ['2026-01-10 12:00:00 0 [Warning] Aborted connection', 'warning'],
  ['2026-01-10 12:00:00.1 UTC [7] FATAL:  the database is starting', 'error'],
  ['2026-01-10 12:00:00.1 UTC [7] LOG:  ERROR in a message', 'info'],
  ['ts=1 level=warn msg="an ERROR"', 'warning'],
  ['{"msg":"ERROR","level":"info"}', 'info'],
  ['{"level":50,"msg":"lost"}', 'error'],
  ['{"t":{"$date":"2026"},"s":"W",  "c":"REPL"}', 'warning'],
  ['E0110 12:00:00.000000 1 a.go:1] lost', 'error'],
  ['no error so far', undefined],
])('%s has the level %s', (line, level) => {
  expect(levelOf(line)).toBe(level);
});

/** The first text is printed during the setup, and each further one after another fault. */
function complaintIn(...periods: string[]) {
  const complaints = new Complaints();
  for (const [faults, text] of periods.entries())
    for (const line of text.split('\n')) complaints.read(line, faults || undefined);
  return complaints.line;
}

test.each([
  ['an error before a warning', ['', 'WARN a\nERROR b\nERROR c'], 'ERROR b'],
  ['a warning that is new', ['WARN port 1 is open', 'WARN port 2 is open\nWARN b'], 'WARN b'],
  ['the latest fault', ['', 'ERROR a', 'WARN b'], 'WARN b'],
  ['an earlier fault, if the latest shows nothing', ['', 'ERROR a', 'INFO b\nbye'], 'ERROR a'],
  ['a new line without a level', ['up', 'up\nno route\nretrying'], 'no route'],
  ['nothing routine', ['up', 'up\nINFO hello'], undefined],
  [
    "Python's exception",
    ['', 'ERROR job\nTraceback (most recent call last):\n  File "a"\nsocket.timeout: late\nidle'],
    'socket.timeout: late',
  ],
  [
    "Java's last cause",
    ['', 'ERROR job\na.BException: c\n\tat a\nCaused by: a.D: e\n\tat b\nINFO idle'],
    'Caused by: a.D: e',
  ],
  ["Go's panic", ['', 'panic: nil map\n\ngoroutine 1 [running]:\nmain.a()'], 'panic: nil map'],
  ["Node's error", ['', '/a.js:1\n  throw e\n\nTypeError: b\n    at c\nError: d'], 'TypeError: b'],
])('quotes %s', (_, periods, line) => {
  expect(complaintIn(...periods)).toBe(line);
});
