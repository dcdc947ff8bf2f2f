/**
 * In a saved finding of `explore`, the faults and the waits that time them are optional, so that the scenario can pass
 * once its bug is fixed. A pass in which one had no effect may mean that, or merely that the timing has changed. The
 * scenario claims only that its checks hold with the faults that are possible, so the note only informs. It is given
 * for the first such step, since the later ones depend on it.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'finding-step': { hadEffect: boolean };
  }
}

export const findingDiverged: Rule = {
  code: 'check/finding-diverged',
  effect: 'informs',
  message:
    'this step of a saved finding had no effect, so the run did not reproduce the faults that exposed the bug',
  hint: 'That is expected if your fix removed the call or state that the step needs. Otherwise update the step, or explore again.',
  judge: {
    'finding-step': ({ hadEffect }, { notes }) =>
      !hadEffect && !notes().some(({ code }) => code === findingDiverged.code) && {},
  },
};

export function examples(): Example[] {
  const missed = { kind: 'finding-step', hadEffect: false } as const;
  return [
    {
      shows: 'a fault was skipped',
      observation: missed,
      gives: { says: 'had no effect' },
    },
    {
      shows: 'the fault has fired',
      observation: { ...missed, hadEffect: true },
      gives: 'nothing',
    },
    {
      shows: 'an earlier step has diverged',
      earlier: [missed],
      observation: missed,
      gives: 'nothing',
    },
    {
      shows: 'an earlier note of another rule does not count',
      earlier: [{ kind: 'job-outlived-run', host: 'm1' }],
      observation: missed,
      gives: { says: 'had no effect' },
    },
  ];
}
