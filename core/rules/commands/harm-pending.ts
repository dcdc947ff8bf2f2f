/**
 * A background job would have caused a disruption after the run had passed, as `(sleep 600; reboot) &` does. The
 * evidence is a replay that waits for the job (core/timeline/assertions/job-disruptions.ts), so only a strict run can
 * have this note.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `disruption` is what the job did in the replay, if anything. */
    'job-awaited': { disruption: Text | undefined };
  }
}

export const harmPending: Rule = {
  code: 'check/harm-pending',
  effect: 'doubts',
  message: 'the run ends before this job takes effect: {harm}',
  hint: 'Run the command in the foreground, or wait for its effect before the last check. If the job is no longer needed, kill it.',
  judge: {
    'job-awaited': ({ disruption }) => disruption !== undefined && { facts: { harm: disruption } },
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the job reboots its host',
      observation: { kind: 'job-awaited', disruption: 'm1 shuts down' },
      gives: { says: 'takes effect: m1 shuts down' },
    },
    {
      shows: 'the job is harmless',
      observation: { kind: 'job-awaited', disruption: undefined },
      gives: 'nothing',
    },
  ];
}
