/**
 * A process has made a call that an isolated disk does not support, and got an error that a real disk would not give.
 * That only makes a run harder, so a pass stands and the note only informs. A failure becomes unknown.
 *
 * Decided in features/machine/disk/server/file-system.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** Each such call, with a host on which it was made. */
    'disks-closed': { unsupportedCalls: readonly { call: string; host: string }[] };
  }
}

export const unsupportedDiskCall: Rule = {
  code: 'check/unsupported-disk-call',
  effect: 'informs',
  message:
    'a process on {host} called {call}, which an isolated disk does not support, so a failure of this run may not be the fault of the service',
  hint: 'Configure the service to do without the call, or set `disk: { isolated: false }`.',
  judge: {
    'disks-closed': ({ unsupportedCalls }) =>
      unsupportedCalls.map(({ host, call }) => ({ facts: { host, call }, mayCauseFailure: true })),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a service needs extended attributes',
      observation: { kind: 'disks-closed', unsupportedCalls: [{ call: 'setxattr', host: 'm1' }] },
      gives: { says: 'on m1 called setxattr' },
    },
    {
      shows: 'all calls are supported',
      observation: { kind: 'disks-closed', unsupportedCalls: [] },
      gives: 'nothing',
    },
  ];
}
