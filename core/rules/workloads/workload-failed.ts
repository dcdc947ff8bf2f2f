/** A workload that has exited with an error has measured or verified only a part of the run. */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'workload-ended': { processes: readonly { host: string; errorCode?: number | undefined }[] };
  }
}

export const workloadFailed: Rule = {
  code: 'check/workload-failed',
  effect: 'doubts',
  message: 'it exited with status {code} on {host} before finishing its work',
  hint: 'Use `--trace` to see its errors. If it is expected to give up, waive this note with `without`.',
  judge: {
    'workload-ended'({ processes }) {
      const failed = processes.find(({ errorCode }) => errorCode);
      return failed && { facts: { host: failed.host, code: failed.errorCode! } };
    },
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'one of two processes gave up',
      observation: {
        kind: 'workload-ended',
        processes: [{ host: 'c1' }, { host: 'c2', errorCode: 3 }],
      },
      gives: { says: 'status 3 on c2' },
    },
    {
      shows: 'all have finished',
      observation: { kind: 'workload-ended', processes: [{ host: 'c1' }] },
      gives: 'nothing',
    },
  ];
}
