/** What is observed if a fault acts on a simulated host, and so misses the real process that runs there. */

import type { Observation } from '../../base/observation.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'effect-missed': {
      fault: string;
      host: string;
      /** What the fault does, such as `link`, `clock` or `data-loss`. */
      effect: string;
    };
  }
}

export function isAboutTraffic({ effect }: Observation<'effect-missed'>): boolean {
  return effect === 'link' || effect === 'names';
}
