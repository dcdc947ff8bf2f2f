/**
 * A check passed, but for a part of the time nobody could tell whether it held, as for a znode while no server is
 * serving.
 *
 * The note only informs if the gap cannot hide much: it was brief, or the check reads a file or a log, which cannot
 * change while its host is off. For a `within` with a lower bound, brief means less than half of that bound.
 */

import { formatPlainSeconds, SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Finding, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `isBrief`: the gaps were shorter than half the time, or have ended and add up to at most 30 s. */
    'monitor-gaps': { unknownUs: number; isBrief: boolean; readsOnlyDisks: boolean };
    /** The time before an `expect` held, in which it had to be false for at least `minUs`. */
    'window-gaps': { unknownUs: number; minUs: number };
  }
}

export const unknownForAWhile: Rule = {
  code: 'check/unknown',
  effect: 'doubts',
  message: 'the check could not be evaluated for {time}',
  hint: 'If the gap matters, check something that can be observed during the fault, such as an event. Otherwise keep checking until the cluster has recovered, or waive this note with `without`.',
  judge: {
    'monitor-gaps': ({ unknownUs, isBrief, readsOnlyDisks }) =>
      findingFor(unknownUs, readsOnlyDisks || isBrief),
    'window-gaps': ({ unknownUs, minUs }) => findingFor(unknownUs, 2 * unknownUs < minUs),
  },
};

function findingFor(unknownUs: number, isMinor: boolean): Finding | undefined {
  return unknownUs > 0 ? { facts: { time: formatPlainSeconds(unknownUs) }, isMinor } : undefined;
}

export function examples(): Example[] {
  const gaps = {
    kind: 'monitor-gaps',
    unknownUs: 60 * SECOND,
    isBrief: false,
    readsOnlyDisks: false,
  } as const;
  const window = { kind: 'window-gaps', minUs: 10 * SECOND } as const;
  return [
    {
      shows: '`always` was blind for a minute',
      observation: gaps,
      gives: { says: 'could not be evaluated for 60 s' },
    },
    {
      shows: 'it was never blind',
      observation: { ...gaps, unknownUs: 0 },
      gives: 'nothing',
    },
    {
      shows: 'a brief gap only informs',
      observation: { ...gaps, isBrief: true },
      gives: { says: '60 s', isMinor: true },
    },
    {
      shows: 'a file on a host without power only informs',
      observation: { ...gaps, readsOnlyDisks: true },
      gives: { says: '60 s', isMinor: true },
    },
    {
      shows: 'half of the lower bound was unknown',
      observation: { ...window, unknownUs: 5 * SECOND },
      gives: { says: 'for 5 s' },
    },
    {
      shows: 'less than half only informs',
      observation: { ...window, unknownUs: 4 * SECOND },
      gives: { says: 'for 4 s', isMinor: true },
    },
  ];
}
