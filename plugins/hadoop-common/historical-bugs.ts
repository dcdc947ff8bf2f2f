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
  /** The first fixed release of each release line, oldest first. Empty if the bug is not fixed yet. */
  readonly fixedIn: readonly string[];
  /** `old` if the modelled release has the bug, and with it every release up to the fix. */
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
  if (bugs[bug].usual === 'old') return !release?.fixedBugs.includes(bug);
  return release?.behaviours.includes(bug) === true;
}

/** Converts bugs to release differences, so that exactly the releases before a fix have the bug. */
export function bugDifferences(bugs: Bugs<string>): ReleaseDifference[] {
  return Object.entries(bugs).flatMap(([bug, { code, fixedIn, story }]): ReleaseDifference[] => {
    const [first] = fixedIn;
    if (first === undefined || compareVersions(first, HADOOP.covered[0]!) <= 0) return [];
    const source = `\`${code.split('.').at(-1)}\` in the jars`;
    if (compareVersions(first, HADOOP.modelled) > 0)
      return [{ since: first, fixedBug: bug, source }];
    return [{ before: first, behaviour: bug, about: story, source }];
  });
}

/** Defines the fault `PLUGIN/behaviour`, which toggles a bug in all affected daemons, even if they start later. */
export function behaviourFault<N extends string>(plugin: string, bugs: Bugs<N>, example: N) {
  const names = Object.keys(bugs) as N[];
  return defineFault({
    summary: 'Enables or disables a historical bug',
    options: {
      of: t.oneOf(names, { about: 'the bug' }),
      is: t.oneOf(['old', 'fixed'], { about: 'whether to simulate the bug or its fix' }),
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
