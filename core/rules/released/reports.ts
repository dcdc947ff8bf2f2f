/**
 * The released ways in which a plugin reports a note: a mistake of a program, a doubt about a verdict, a note of an
 * invariant, and a note on an option. They name a code, and become observations here. Built-in plugins send observations
 * through the same interfaces, in an `ObservationCarrier`.
 *
 * Every layer may import this module, so it imports only `core/base`.
 */

import type { Facts, Text } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import type { ReleasedNoteCode } from './codes.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** A plugin has chosen the note itself. No rule judges this. */
    reported: Suggestion & {
      code: string;
      rule?: string | undefined;
      facts: Facts;
      message?: Text | undefined;
      hint?: Text | undefined;
    };
  }
}

/** How a plugin rates a mistake that it reports. */
export interface Suggestion {
  readonly isMinor?: boolean | undefined;
  /** The name that was probably meant, or what is needed to find it. */
  readonly meant?: string | undefined;
  readonly spelling?: Spelling | undefined;
}

export interface Spelling {
  readonly given: string;
  readonly known: readonly string[];
}

/** No user's object has this key by chance. It is a string, since a real host sends its mistakes as JSON. */
const CARRIED = 'quorate/observation';

interface ObservationCarrier {
  readonly [CARRIED]: Observation;
}

type Report = Omit<Observation<'reported'>, 'kind'>;

/** Lets an observation pass for the released shape `T`, which only the functions below may then read. */
export function carrying<T>(observation: Observation, fields?: Partial<T>): T {
  return { ...fields, [CARRIED]: observation } as T;
}

export function observationOfMistake(mistake: Report | ObservationCarrier): Observation {
  if (CARRIED in mistake) return mistake[CARRIED];

  const { code, facts, meant, spelling, isMinor } = mistake;
  if (code !== 'check/script-incomplete')
    return { kind: 'reported', code, facts, meant, spelling, isMinor };
  const { name, notFound } = facts as { name: string; notFound?: string };
  return { kind: 'program-unavailable', name, notFound, meant, spelling, isMinor };
}

export function observationOfDoubt(
  doubt:
    | (Omit<Report, 'meant'> & { readonly wording?: Pick<Report, 'message' | 'hint'> })
    | ObservationCarrier,
): Observation {
  if (CARRIED in doubt) return doubt[CARRIED];

  const { code, rule, facts, isMinor, wording } = doubt;
  return { kind: 'reported', code, rule, facts, isMinor, ...wording };
}

export function observationOfInvariantNote(
  note: { readonly code: string; readonly why: Text; readonly hint: Text } | ObservationCarrier,
): Observation {
  if (CARRIED in note) return note[CARRIED];

  const { code, why: message, hint } = note;
  return { kind: 'reported', code, rule: `${code}:invariant`, facts: {}, message, hint };
}

/** The other way round, for a reader's context that a user has written or wrapped. */
export function reportOfValue(
  observation: Observation<'unconditional-matcher' | 'braces-without-dollar'>,
): Pick<Report, 'facts' | 'isMinor'> & { code: ReleasedNoteCode } {
  if (observation.kind === 'unconditional-matcher')
    return { code: 'check/matches-everything', facts: {} };

  const { written, meant, isWordOfFailingCommand } = observation;
  return {
    code: 'check/missing-dollar',
    facts: { written, meant },
    isMinor: !isWordOfFailingCommand,
  };
}
