/**
 * The released ways in which a plugin reports a note: a mistake of a program, a doubt about a verdict, a note of an
 * invariant, and a note on an option. They name a code, and become observations here. Built-in plugins send observations
 * through the same interfaces, in an `ObservationCarrier`.
 *
 * Every layer may import this module, so it imports only `core/base`.
 */

import type { Facts, Text } from '../base/errors/message.ts';
import type { Observation } from '../base/observation.ts';

/** Programs may read this as a closed set, so the code of a new rule is not added. */
export type ReleasedNoteCode =
  | 'check/brief-outage'
  | 'check/cached-address'
  | 'check/cannot-match'
  | 'check/counted-host'
  | 'check/data-outside-disk'
  | 'check/dead-client'
  | 'check/dead-server-answered'
  | 'check/delay-dropped-packets'
  | 'check/deposed-leader'
  | 'check/did-not-last'
  | 'check/dirty-read'
  | 'check/false-later'
  | 'check/fault-never-fired'
  | 'check/finding-diverged'
  | 'check/goal-already-met'
  | 'check/harm-pending'
  | 'check/harm-refused'
  | 'check/held-before-fault'
  | 'check/held-only-at-first'
  | 'check/hidden-failure'
  | 'check/host-list-misread'
  | 'check/job-failed'
  | 'check/job-not-scheduled'
  | 'check/job-running'
  | 'check/known-bug'
  | 'check/loss-excused'
  | 'check/machine-too-slow'
  | 'check/matches-everything'
  | 'check/member-exited'
  | 'check/member-traffic'
  | 'check/misplaced-option'
  | 'check/missing-dollar'
  | 'check/never-redundant'
  | 'check/never-triggered'
  | 'check/no-checks'
  | 'check/no-operations'
  | 'check/no-write-after-fault'
  | 'check/no-write-during-fault'
  | 'check/not-verified'
  | 'check/nothing-to-check'
  | 'check/nothing-torn'
  | 'check/old-line'
  | 'check/one-seed'
  | 'check/only-reads'
  | 'check/overwritten-variable'
  | 'check/random-hosts'
  | 'check/real-disk'
  | 'check/rest-without-fault'
  | 'check/result-changed'
  | 'check/same-restart-times'
  | 'check/script-incomplete'
  | 'check/server-not-back'
  | 'check/serving-unconfirmed'
  | 'check/shared-memory'
  | 'check/shutdown-never-began'
  | 'check/single-braces'
  | 'check/skipped-member'
  | 'check/some-hosts'
  | 'check/some-processes'
  | 'check/stopped-means-paused'
  | 'check/too-soon'
  | 'check/unconfirmed-release'
  | 'check/undeclared-event'
  | 'check/undeclared-field'
  | 'check/unexplained-refusal'
  | 'check/unknown'
  | 'check/unknown-operations'
  | 'check/unknown-option'
  | 'check/unknown-subject'
  | 'check/unread-server'
  | 'check/unsupported-disk-call'
  | 'check/unused-matrix'
  | 'check/unused-param'
  | 'check/workload-failed'
  | 'check/write-without-server'
  | 'cluster/added-voter'
  | 'cluster/no-daemon';

export type ReleasedDoubtRule = 'check/deposed-leader:out-of-sync' | 'check/deposed-leader:several';

export type ReleasedInvariantCode = 'check/deposed-leader' | 'check/nothing-to-check';

declare module '../base/observation.ts' {
  interface Observations {
    /** A plugin has chosen the note itself. No rule judges this. */
    reported: {
      code: string;
      rule?: string | undefined;
      facts: Facts;
      message?: Text | undefined;
      hint?: Text | undefined;
      isMinor?: boolean | undefined;
      /** The name that was probably meant, or what is needed to find it. */
      meant?: string | undefined;
      spelling?: Spelling | undefined;
    };
  }
}

export interface Spelling {
  readonly given: string;
  readonly known: readonly string[];
}

interface ObservationCarrier {
  readonly observation: Observation;
}

type Report = Omit<Observation<'reported'>, 'kind'>;

/** Lets an observation pass for the released shape `T`, which only the functions below may then read. */
export function carrying<T>(observation: Observation, fields?: Partial<T>): T {
  return { ...fields, observation } as T;
}

export function observationOfMistake(mistake: Report | ObservationCarrier): Observation {
  if ('observation' in mistake) return mistake.observation;

  const { code, facts, meant, spelling, isMinor } = mistake;
  if (code !== 'check/script-incomplete')
    return { kind: 'reported', code, facts, meant, spelling, isMinor };
  const { name, notFound } = facts as { name: string; notFound?: string };
  return { kind: 'program-unavailable', name, notFound };
}

export function observationOfDoubt(
  doubt:
    | (Omit<Report, 'meant'> & { readonly wording?: Pick<Report, 'message' | 'hint'> })
    | ObservationCarrier,
): Observation {
  if ('observation' in doubt) return doubt.observation;

  const { code, rule, facts, isMinor, wording } = doubt;
  return { kind: 'reported', code, rule, facts, isMinor, ...wording };
}

export function observationOfInvariantNote(
  note: { readonly code: string; readonly why: Text; readonly hint: Text } | ObservationCarrier,
): Observation {
  if ('observation' in note) return note.observation;

  const { code, why: message, hint } = note;
  return { kind: 'reported', code, rule: `${code}:invariant`, facts: {}, message, hint };
}

/** The other way round, for a reader's context that a user has written, which has only `note`. */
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
