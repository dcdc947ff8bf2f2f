/** Says how a storm failed, without the hosts, times and numbers in which failures of one cause differ. */

import type { Failure, ScenarioResult } from '../../scenario/result.ts';
import { likeness } from '../../scenario/run/failure/answers.ts';
import { RETURNS, SURVIVES, WORKS } from '../storm/script.ts';

export interface Symptom {
  /** Lower-case words with `-`, or the name of an invariant. */
  readonly name: string;
  /** What broke, as a sentence without a full stop. */
  readonly title: string;
  /** What else must be equal in two runs that fail for the same reason. */
  readonly detail: string;
  /** It names a broken rule. Other symptoms have many causes, which their faults tell apart. */
  readonly isExact: boolean;
}

export function isSame(one: Symptom | undefined, other: Symptom): boolean {
  return one?.name === other.name && one.detail === other.detail;
}

export function symptomOf({ failure, steps, interrupted }: ScenarioResult): Symptom | undefined {
  if (!failure || interrupted) return undefined;
  const { kind, by, message, expected = '', actual = '' } = failure;
  if (kind === 'invariant')
    return { name: by, title: `the rule "${expected}" is broken`, detail: '', isExact: true };
  if (failure.exit !== 1) {
    const detail = kind === 'machine/program-threw' ? likeness(message.replace(/ on \S+/, '')) : '';
    return { name: slugOf(kind), title: message, detail, isExact: true };
  }
  if (kind === 'always' || kind === 'never')
    return { name: slugOf(expected), title: message, detail: '', isExact: true };
  const step = steps.find(({ path, passed }) => path === failure.step && !passed);
  if (step?.name === RETURNS || step?.name === SURVIVES || step?.name === WORKS)
    return ofService(failure, step.name);
  const [, measure, count] = /^(\S+) is (\d+) \(expected 0\)$/.exec(actual) ?? [];
  if (measure) return inexact(slugOf(measure), `\`${measure}\` is ${count} in the end`);
  const [, stuck] = /^the workload `(\S+)`/.exec(message) ?? [];
  if (stuck) return inexact(`${stuck}-not-verified`, `\`${stuck}\` cannot check its data`);
  const title = step?.name ?? step?.title ?? message;
  return inexact(slugOf(title), `\`${title}\` fails`, likeness(actual).replace(/\b[a-z]+#/g, '#'));
}

/** A daemon that is down explains more than the clients that wait for it. */
function ofService({ actual = '' }: Failure, check: string): Symptom {
  const when = { [RETURNS]: 'after healing', [SURVIVES]: 'while a fault lasts' }[check];
  const [, role, state] = /(\S+) on \S+ is (\S+?)(?:,|;|$)/.exec(actual) ?? [];
  const [unled] = /\bno \S+ is [\w-]+|\S+ leads(?= on )/.exec(actual) ?? [];
  const [, workload] = /(\S+)\.unserved/.exec(actual) ?? [];
  const what = role
    ? `${role} stays ${state}`
    : (unled?.replace(/leads$/, 'has two leaders') ?? `\`${workload}\` is not served`);
  return inexact(slugOf(what), `${what} ${when ?? 'without a fault'}`, check);
}

function inexact(name: string, title: string, detail = ''): Symptom {
  return { name, title, detail, isExact: false };
}

const LONGEST_NAME = 50;

export function slugOf(text: string): string {
  const words = text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  return words.join('-').slice(0, LONGEST_NAME).replace(/-$/, '');
}
