/** Without an isolated disk, a power failure only kills the daemons of a real host, so it tests no durability. */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** A step cuts the power of real hosts, without `synced`. */
    'real-power-cut': { readonly hasIsolatedDisks: boolean };
  }
}

export const losslessPowerCut: Rule = {
  code: 'check/lossless-power-cut',
  effect: 'doubts',
  message:
    'this power failure loses no unsynced data, because the real hosts have no isolated disks',
  hint: 'Remove `isolated: false` from the `disk` of the cluster. If the checks do not depend on such a loss, add `synced: true` to the fault.',
  judge: { 'real-power-cut': ({ hasIsolatedDisks }) => (hasIsolatedDisks ? undefined : {}) },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the daemons are only killed',
      observation: { kind: 'real-power-cut', hasIsolatedDisks: false },
      gives: { says: 'loses no unsynced data' },
    },
    {
      shows: 'the hosts have isolated disks',
      observation: { kind: 'real-power-cut', hasIsolatedDisks: true },
      gives: 'nothing',
    },
  ];
}
