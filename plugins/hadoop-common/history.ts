/** Historical bugs of Hadoop's systems, and the fault that switches one on or off. */

import { defineFault, type System, t } from '../../core/plugin/index.ts';

export interface HistoricalBug {
  readonly role: string;
  readonly code: string;
  /** What users saw. */
  readonly story: string;
  /** Why it happened. */
  readonly wrong: string;
  readonly mended: string;
  readonly fixedIn: string;
  /** Whether Hadoop 3.3.6 still has the bug. */
  readonly in336: boolean;
  /** The behaviour without the fault; `fixed` by default. */
  readonly usual?: 'old';
}

type Bugs<N extends string> = Readonly<Record<N, HistoricalBug>>;

export function hookOf(bug: string): string {
  return `mutant:${bug.toLowerCase()}`;
}

/** Whether a daemon must behave as before the fix. */
export function hasBug<N extends string>(sys: System, bugs: Bugs<N>, bug: N): boolean {
  return sys.hook(hookOf(bug)) !== (bugs[bug].usual === 'old');
}

/** The fault `plugin/behaviour`, for all daemons of the bug's role, also later ones. */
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
      const { role, usual = 'fixed' } = bugs[bug];
      world.hookRole(role, hookOf(bug), is !== usual);
    },
  });
}
