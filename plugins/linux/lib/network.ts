/** Name look-up for commands. */

import { type System, SystemError } from '../../../core/plugin/index.ts';

/** The address of a host; undefined if its name does not resolve. */
export function tryResolve(sys: System, host: string): string | undefined {
  try {
    return sys.net.resolve(host);
  } catch (error) {
    if (error instanceof SystemError) return undefined;
    throw error;
  }
}
