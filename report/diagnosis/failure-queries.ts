/** Questions about a `Failure` that both its diagnosis and its report ask. */

import type { BrokenDaemon, Failure } from '../../core/result/failure.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';

/** The error of a program, if the link quotes one. */
export function quotedError({ messages }: CauseLink): string | undefined {
  const sentence = messages?.sentence;
  return sentence?.code === 'fails-with' ? String(sentence.facts[1]) : undefined;
}

/** Whether the chain ends at a fault that is still in force, or at an edit that an error quotes. */
export function endsAtCause({ causes }: Pick<Failure, 'causes'>): boolean {
  return causes.at(-1)?.isCause === true;
}

export function brokenDaemons({ daemons }: Pick<Failure, 'daemons'>): readonly BrokenDaemon[] {
  return daemons?.broken ?? [];
}

/** The events around a lost write, or else the last one that the check has counted. */
export function eventsOfCheck({ lossEvents, checkEvents }: Failure): readonly CauseLink[] {
  return lossEvents ?? checkEvents ?? [];
}

/** Whether a daemon or a warning says what is wrong. Timeouts that happen to be pending are then beside the point. */
export function hasExplanation(failure: Failure): boolean {
  const { conditions = [], warning } = failure;
  const isBlocked = conditions.some(({ subject, isDegraded }) => !subject && !isDegraded);
  return warning !== undefined || isBlocked || brokenDaemons(failure).some(({ error }) => error);
}
