/** Turns a storm into an ordinary scenario: its moves, then healing, then the checks. */

import { formatDuration } from '../../plugin/duration.ts';
import type { Subject } from '../subject.ts';
import type { Plain, Storm } from './storm.ts';

/** The names of the steps that check. A failure is told by them. */
export const WORKS = 'clients work';
export const RETURNS = 'service returns';
export const SURVIVES = 'service returns while the fault lasts';

/** The scenario without `cluster`. The first steps of its timeline are the moves. */
export function scriptOf(storm: Storm, subject: Subject): Plain & { timeline: readonly Plain[] } {
  const { seed, moves, lasting, idle = [] } = storm;
  const isBusy = (name: string) => !idle.includes(name.split('.')[0]!);
  const workloads = Object.entries(subject.workloads).filter(([name]) => isBusy(name));
  const within = formatDuration(subject.nemesis.within);
  const served = (since?: string) =>
    workloads.map(([name]) => ({ measure: `${name}.unserved`, since, is: 0 }));
  const check = (name: string, since: string, cluster: string) => {
    const expect = [...served(since), ...(subject.isWhole ? [{ cluster }] : [])];
    return expect.length > 0 ? [{ name, expect, within }] : [];
  };
  // The user's own steps may have these names, as those of a finding do.
  const own = JSON.stringify(moves.map(({ step }) => step));
  const unused = (name: string): string =>
    own.includes(`"as":"${name}"`) ? unused(`${name}-again`) : name;
  const healing = (as: string) => [{ heal: 'everything', as }, ...check(RETURNS, as, 'whole')];
  const healed = unused('healed');
  const undone = moves.flatMap(({ undo }) => (undo ? [undo] : []));
  const isHealthy = lasting && moves.every(({ kind }) => kind === undefined);
  const timeline: Plain[] = [
    ...moves.map(({ step }) =>
      step.name === WORKS ? { ...step, expect: served(), within } : step,
    ),
    ...(undone.length > 0 ? [{ heal: 'everything' }, ...undone] : []),
    ...(isHealthy ? [] : healing(healed)),
    ...(lasting
      ? [
          { ...lasting.step, as: unused('lasting') },
          ...check(SURVIVES, unused('lasting'), 'led'),
          ...healing(unused(`${healed}-again`)),
        ]
      : []),
    ...(storm.lacksAudits ? [] : subject.audits.map((step) => ({ ...step, within }))),
  ];
  const harms = subject.harms.filter(isBusy).map((measure) => ({ measure, is: 0 }));
  const eventually = [...harms, ...subject.eventually];
  return {
    ...subject.head,
    seed,
    ...(workloads.length > 0 && { workloads: Object.fromEntries(workloads) }),
    timeline,
    ...(eventually.length > 0 && { eventually }),
  };
}
