/**
 * A check counts process events that real hosts may not report, so "it never happened" can hold without evidence.
 *
 * Decided in features/apache/support/unreported-programs.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** A check of an event on real hosts, and whether they report all programs that it asks about. */
    'real-event-checked': { event: string; isFullyReported: boolean };
  }
}

export const unreportedProgram: Rule = {
  code: 'check/unreported-program',
  effect: 'doubts',
  message:
    'real hosts report `{event}` only for daemons and workloads, so this check did not see other programs',
  hint: 'Name a daemon in `program`. To check a command, use the `exit` of its `run` step.',
  judge: {
    'real-event-checked': ({ event, isFullyReported }) =>
      isFullyReported ? [] : [{ facts: { event } }],
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a check counts the exits of all programs',
      observation: { kind: 'real-event-checked', event: 'process/exited', isFullyReported: false },
      gives: { says: '`process/exited` only for daemons' },
    },
    {
      shows: 'a check counts the exits of a daemon',
      observation: { kind: 'real-event-checked', event: 'process/exited', isFullyReported: true },
      gives: 'nothing',
    },
  ];
}
