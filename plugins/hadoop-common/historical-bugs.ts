/** Historical bugs of Hadoop's systems, and the fault that switches one on or off. */

import { defineFault, type System, t } from '../../core/plugin/index.ts';
import {
  compareVersions,
  type Release,
  type ReleaseDifference,
} from '../../core/plugin/internal.ts';
import { HADOOP } from './releases.ts';

export interface HistoricalBug {
  readonly role: string;
  readonly code: string;
  /** The symptom that users saw. */
  readonly story: string;
  /** The root cause. */
  readonly wrong: string;
  readonly afterFix: string;
  /** The first release with the fix in each line, oldest first. Empty if none has it yet. */
  readonly fixedIn: readonly string[];
  /** `old` if the bug is on by default. A release that the cluster names can also turn it on. */
  readonly usual?: 'old';
}

type Bugs<N extends string> = Readonly<Record<N, HistoricalBug>>;

export function bugHookName(bug: string): string {
  return `mutant:${bug.toLowerCase()}`;
}

/** Whether a daemon must behave as before the fix. */
export function hasBug<N extends string>(sys: System, bugs: Bugs<N>, bug: N): boolean {
  return sys.hook(bugHookName(bug)) !== isOldWithoutFault(bugs, bug, sys.release);
}

function isOldWithoutFault<N extends string>(bugs: Bugs<N>, bug: N, release?: Release): boolean {
  return bugs[bug].usual === 'old' || release?.behaviours.includes(bug) === true;
}

/**
 * Turns bugs into differences between releases: a release before the fix has the bug. A bug that the
 * modelled release still has is only a caveat of the run, which releases with the fix leave out.
 */
export function bugDifferences(bugs: Bugs<string>): ReleaseDifference[] {
  return Object.entries(bugs).flatMap(([bug, { fixedIn, story }]): ReleaseDifference[] => {
    const [first] = fixedIn;
    if (first === undefined || compareVersions(first, HADOOP.covered[0]!) <= 0) return [];
    if (compareVersions(first, HADOOP.modelled) > 0) return [{ since: first, fixedBug: bug }];
    return [{ before: first, behaviour: bug, about: story }];
  });
}

/** Defines the fault `PLUGIN/behaviour`, which acts on all daemons of the bug's role, also on later ones. */
export function behaviourFault<N extends string>(plugin: string, bugs: Bugs<N>, example: N) {
  const names = Object.keys(bugs) as N[];
  return defineFault({
    summary: 'Switches a historical bug of Hadoop on or off',
    options: {
      of: t.oneOf(names, { about: 'the bug' }),
      is: t.oneOf(['old', 'fixed'], { about: 'as before, or as since' }),
    },
    example: { fault: `${plugin}/behaviour`, of: example, is: 'old' },
    draw: () => undefined,
    begin(world, { of, is }) {
      const bug = String(of) as N;
      const isOld = isOldWithoutFault(bugs, bug, world.cluster.hosts[0]?.release);
      world.hookRole(bugs[bug].role, bugHookName(bug), (is === 'old') !== isOld);
    },
  });
}
