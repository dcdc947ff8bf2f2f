/** Lets commands print only what the selected Hadoop release prints. */

import type { System } from '../../../core/plugin/index.ts';
import {
  assumeLaterValues,
  isVersionInRange,
  launchContextOf,
} from '../../../core/plugin/internal.ts';

/** @param since must not be later than the modelled release */
export function isHadoopSince({ release }: System, since: string): boolean {
  const version = release.versions.hadoop;
  return version === undefined || isVersionInRange(version, { since });
}

/** Returns the lines, or none if the selected release is older than `since`. */
export function linesSince(sys: System, since: string, ...lines: string[]): string[] {
  return isHadoopSince(sys, since) ? lines : [];
}

/** Whether `command` prints a value that Apache added in `since`, and that a vendor may have backported. */
export function printsLaterValue(sys: System, since: string, command: string): boolean {
  if (isHadoopSince(sys, since)) return true;

  // Generated commands must work without backports.
  return !launchContextOf(sys).isGenerated && assumeLaterValues(sys, command);
}
