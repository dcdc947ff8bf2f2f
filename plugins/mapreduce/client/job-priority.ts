/** `JobPriority`: the names that MapReduce has for the priorities of YARN. */

import { parseJavaInt } from '../../../core/stdlib/java/index.ts';

/** Indexed by the priority of the application. */
export const PRIORITIES = ['DEFAULT', 'VERY_LOW', 'LOW', 'NORMAL', 'HIGH', 'VERY_HIGH'];

/** Parses a name or a number. @throws NumberFormatException */
export function parsePriority(text: string): number {
  return PRIORITIES.includes(text) ? PRIORITIES.indexOf(text) : parseJavaInt(text);
}
