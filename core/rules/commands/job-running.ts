/**
 * A background job outlives the run, so no check sees what it does later. The note only informs, because a strict run
 * settles it: a replay waits for the job, and then drops this note or replaces it (harm-pending.ts). A run that cannot
 * be replayed gets `check/not-verified`.
 *
 * Decided in core/timeline/assertions/job-disruptions.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'job-outlived-run': { host: string };
  }
}

export const jobRunning: Rule = {
  code: 'check/job-running',
  effect: 'informs',
  message: 'it is still running on {host} when the run ends, so no check sees what it does later',
  hint: 'Wait for it, or kill it.',
  judge: {
    'job-outlived-run': ({ host }) => ({ facts: { host } }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the job is still asleep',
      observation: { kind: 'job-outlived-run', host: 'm1' },
      gives: { says: 'still running on m1' },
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
