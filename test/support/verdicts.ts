/** Plays a scenario that is given as data, and reduces its result to what tests of checks compare. */

import type { ScenarioResult } from '../../core/result/result.ts';
import { play } from './play.ts';

export const LINUX = { plugins: ['linux'], hosts: ['m1', 'm2', 'm3'] };
export const ENSEMBLE = { plugins: ['zookeeper'], hosts: ['m1', 'm2', 'm3'] };

/** `text` is the YAML of a scenario without its cluster. */
export async function resultOf(text: string, cluster: object = LINUX): Promise<ScenarioResult> {
  return (await play(`${text}\n`, { cluster: { ...cluster } })).result;
}

/** The notes that most small scenarios get, since they forbid what never exists or end with one look. */
const COMMON_NOTES = ['check/nothing-to-check', 'check/too-soon'];

/** Returns the message of the failure, or else `passed` and the codes of the other notes. */
export async function verdictOf(text: string, cluster: object = LINUX): Promise<string> {
  const { failure, vacuous } = await resultOf(text, cluster);
  const codes = vacuous.flatMap(({ code }) => (code && !COMMON_NOTES.includes(code) ? code : []));
  return failure?.message ?? ['passed', ...codes].join(' ');
}
