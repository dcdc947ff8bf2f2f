/** What is observed if a fault acts on a simulated host, and so misses the real process that runs there. */

import type { Observation } from '../../base/observation.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'effect-missed': {
      fault: string;
      host: string;
      /** What the fault does, such as `link`, `clock` or `data-loss`. */
      effect: string;
      /** The host has the program as a role, and the fault is built in or the network isolated. Otherwise only the run has shown it. */
      isKnownFromRoles: boolean;
    };
  }
}

export function isAboutTraffic({ effect }: Observation<'effect-missed'>): boolean {
  return effect === 'link' || effect === 'names';
}

export function caseOf({ isKnownFromRoles }: Observation<'effect-missed'>): string | undefined {
  return isKnownFromRoles ? undefined : 'by-effect';
}
