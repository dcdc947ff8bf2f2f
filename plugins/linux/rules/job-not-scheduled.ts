/**
 * Simulated hosts have no scheduler, such as `at`, `cron` or `systemd-run`. A job that a script hands to one never
 * runs, so a planned disruption does not happen.
 *
 * Decided in plugins/linux/commands/unmodelled.ts and plugins/linux/lib/errors.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** `notFound` is set if the program is missing altogether. */
    'scheduler-called': { name: string; notFound?: string };
  }
}

export const jobNotScheduled: Rule = {
  code: 'check/job-not-scheduled',
  effect: 'doubts',
  message: 'simulated hosts do not have `{name}`, so its job never runs',
  hint: 'Use a background job, such as `(sleep 60; reboot) &`, or a step with `at`.',
  judge: {
    'scheduler-called': ({ name, notFound }) => ({
      facts: { name, ...(notFound !== undefined && { notFound }) },
    }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a reboot is left to `at`',
      scenario: `
        timeline: [{ host: m1, run: echo reboot | at now + 1 minute, exit: any }]
      `,
      gives: { says: 'do not have `at`' },
    },
    {
      shows: 'listing the jobs schedules none',
      scenario: `
        timeline: [{ host: m1, run: crontab -l, exit: any }]
      `,
      gives: 'nothing',
    },
  ];
}
