/**
 * All errors that users can see. The docs page is generated from this table, and a test checks that
 * every code is documented and raised. Templates name their parameters in braces.
 */

import { ASSESS_ERRORS } from './assess-errors.ts';
import { COMMAND_LINE_ERRORS } from './command-line-errors.ts';
import { CONFIG_ERRORS } from './config-errors.ts';
import type { ErrorEntry } from './entry.ts';
import { EXPLORE_ERRORS } from './explore-errors.ts';
import { FILE_ERRORS } from './file-errors.ts';
import { IMPORT_ERRORS } from './import-errors.ts';
import { LANGUAGE_ERRORS } from './language-errors.ts';
import { PLUGIN_ERRORS } from './plugin-errors.ts';
import { REAL_ERRORS } from './real-errors.ts';
import { REHEARSE_ERRORS } from './rehearse-errors.ts';
import { REPORTER_ERRORS } from './reporter-errors.ts';
import { SERVE_ERRORS } from './serve-errors.ts';
import { SERVICES_ERRORS } from './services-errors.ts';
import { SHELL_ERRORS } from './shell-errors.ts';

export type { ErrorEntry } from './entry.ts';

export const ERRORS = {
  'kernel/foreign-wake': {
    message: '{process} on {host} waited for something other than a `sys` call (last call: {call})',
    hint: 'Await only promises that `sys` returns, not real timers, files, `import()` or `crypto`.',
    exit: 3,
  },
  'kernel/assertion-failed': {
    message: 'assertion failed: {assertion}',
    hint: 'This is a bug in Quorate. Please report it with the stack trace below.',
    exit: 3,
  },
  'kernel/livelock': {
    message: '{process} on {host} prevents virtual time from advancing: {events} events at {time}',
    hint: 'Add a `sys.sleep` or a timer with a delay to the loop.',
    exit: 3,
  },
  'kernel/too-many-events': {
    message: '{host} reached the limit of {events} events at {time} (last: {process})',
    hint: 'Shorten the scenario, or raise `limits.events` in the cluster file.',
    exit: 3,
  },
  'kernel/too-long': {
    message: 'the run reached the limit of {limit} of virtual time',
    hint: 'Shorten the scenario, or raise the limit with `--max-time` or with `limits.time` in the cluster file.',
    exit: 3,
  },
  'kernel/too-many-bytes': {
    message: '{host} stores {bytes} bytes, more than the limit of {limit} (last: {process})',
    hint: 'Find the process whose memory or disk usage keeps growing, or raise `limits.bytes` in the cluster file.',
    exit: 3,
  },
  'machine/no-such-directory': {
    message: 'cannot inject the `disk` fault: `{directory}` does not exist on {host}',
    hint: 'Correct `dir`, or create the directory in an earlier step.',
  },
  'machine/trapped': {
    message: '{process} on {host} used {api}, which is not available on a simulated host',
    hint: 'Use {instead}.',
    exit: 3,
  },
  'machine/program-threw': {
    message: '{process} on {host} threw {error}',
    hint: 'Correct the code at the top of the stack trace, or throw `ProgramError` to end the process.',
    exit: 3,
  },
  'executor/did-not-return': {
    message: '{process} on {host} did not return from event {event} within {seconds} s',
    hint: 'Look for a loop without a sleep, or for very large input. On a slow machine, raise `QUORATE_WATCHDOG_SECONDS`.',
    exit: 3,
  },
  'executor/thread-died': {
    message: 'the thread for {host} died: {error}',
    hint: 'Look for a program whose memory usage keeps growing.',
    exit: 3,
  },
  'executor/timed-out': {
    message: 'the run took longer than {limit} of wall-clock time',
    hint: 'Raise `--timeout` (`timeoutMs` in `play`), or use `--trace` to see what happens in the run.',
    exit: 3,
  },
  'executor/not-deterministic': {
    message: 'two runs with seed {seed} have different traces: {first} and {second}',
    hint: 'See the first differing event below. A common cause is a plugin with module-level state.',
    exit: 3,
  },
  ...COMMAND_LINE_ERRORS,
  ...CONFIG_ERRORS,
  ...FILE_ERRORS,
  ...IMPORT_ERRORS,
  ...LANGUAGE_ERRORS,
  ...PLUGIN_ERRORS,
  ...REPORTER_ERRORS,
  ...ASSESS_ERRORS,
  ...REHEARSE_ERRORS,
  ...EXPLORE_ERRORS,
  ...SERVE_ERRORS,
  ...SERVICES_ERRORS,
  ...REAL_ERRORS,
  ...SHELL_ERRORS,
} as const satisfies Record<string, ErrorEntry>;

export type ErrorCode = keyof typeof ERRORS;

export function exitCodeForError(code: string): 2 | 3 {
  return (ERRORS[code as ErrorCode] as ErrorEntry | undefined)?.exit ?? 2;
}
