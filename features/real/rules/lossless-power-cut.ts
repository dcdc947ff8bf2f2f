/** Without an isolated disk, a power failure only kills the daemons of a real host, so it tests no durability. */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** A step cuts the power of real hosts, without `synced`, in a cluster that declines isolated disks. */
    'power-cut-without-disk': object;
  }
}

export const losslessPowerCut: Rule = {
  code: 'check/lossless-power-cut',
  effect: 'doubts',
  message:
    'this power failure loses no unsynced data, because the real hosts have no isolated disks',
  hint: 'Remove `isolated: false` from the `disk` of the cluster. If the checks do not depend on such a loss, add `synced: true` to the fault.',
  judge: { 'power-cut-without-disk': () => ({}) },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the daemons are only killed',
      observation: { kind: 'power-cut-without-disk' },
      gives: { says: 'loses no unsynced data' },
    },
  ];
}
