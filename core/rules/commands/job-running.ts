/**
 * A background job outlives the run, so no check sees what it does later. Most such jobs are harmless, so the note only
 * informs. From level 2 on, a replay waits for the job, and then drops this note, or replaces it (harm-pending.ts).
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'job-outlived-run': { host: string };
  }
}

export const jobRunning: Rule = {
  code: 'check/job-running',
  level: 'informs',
  since: '0.1.5',
  message: 'it is still running on {host} when the run ends, so no check sees what it does later',
  hint: 'Wait for it, or kill it. Strict mode tests whether it would do harm.',
  judge: {
    'job-outlived-run': ({ host }) => ({ facts: { host }, isMinor: true }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the job is still asleep',
      scenario: `
        timeline: [{ host: m1, run: '(sleep 60; touch /a) &' }, { wait: 1s }]
      `,
      gives: { says: 'still running on m1', isMinor: true },
    },
    {
      shows: 'the job has ended',
      scenario: `
        timeline: [{ host: m1, run: '(sleep 1; touch /a) &' }, { wait: 2s }]
      `,
      gives: 'nothing',
    },
  ];
}
