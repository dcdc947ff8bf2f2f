/** The level of each `--strict` rule. A released level never gains a rule, so an upgrade fails no true scenario. */

import type { WarningCode } from '../base/errors/warnings.ts';

export const STRICT_LEVELS = [1, 2, 3, 4] as const;

export type StrictLevel = (typeof STRICT_LEVELS)[number];

/** The levels as a choice in a message. */
export const STRICT_LEVEL_CHOICES = `${STRICT_LEVELS.slice(0, -1).join(', ')} or ${STRICT_LEVELS.at(-1)}`;

export const LATEST_STRICT_LEVEL: StrictLevel = 4;

type RuleLevel = StrictLevel | 'informs';

/**
 * The lowest level at which each note fails a run. A rule is named after the code of its note.
 * If a later level fails more cases of a note, those cases are a separate rule, named `code:case`.
 */
export const STRICT_RULES = {
  'check/cannot-match': 1,
  'check/dead-client': 1,
  'check/deposed-leader': 1,
  'check/goal-already-met': 1,
  'check/harm-refused': 1,
  'check/held-before-fault': 1,
  'check/held-only-at-first': 1,
  'check/job-failed': 1,
  'check/matches-everything': 1,
  'check/misplaced-option': 1,
  'check/missing-dollar': 1,
  'check/never-triggered': 1,
  'check/no-checks': 1,
  'check/no-operations': 1,
  'check/nothing-to-check': 1,
  'check/one-seed': 1,
  'check/random-hosts': 1,
  'check/rest-without-fault': 1,
  'check/shared-memory': 1,
  'check/shutdown-never-began': 1,
  'check/some-hosts': 1,
  'check/too-soon': 1,
  'check/unknown': 1,
  'check/unknown-option': 1,
  'check/workload-failed': 1,
  'cluster/added-voter': 1,
  'cluster/no-daemon': 1,

  'check/held-before-fault:across-lists': 2,
  'check/skipped-member': 2,
  'check/stopped-means-paused': 2,
  'check/script-incomplete': 2,
  'check/harm-refused:uncertain': 2,
  'check/harm-pending': 2,
  'check/job-not-scheduled': 2,
  'check/serving-unconfirmed': 2,
  'check/deposed-leader:out-of-sync': 2,
  'check/too-soon:across-lists': 2,
  'check/hidden-failure': 2,

  'check/false-later': 3,
  'check/fault-never-fired': 3,
  'check/known-bug': 3,
  'check/machine-too-slow': 3,
  'check/member-traffic': 3,
  'check/real-disk': 3,
  'check/never-redundant': 3,
  'check/not-verified': 3,
  'check/single-braces': 3,
  'check/some-processes': 3,
  'check/undeclared-event': 3,
  'check/undeclared-field': 3,
  'check/unused-matrix': 3,
  'check/unused-param': 3,

  'check/did-not-last': 4,
  'check/false-later:any-harm': 4,
  'check/not-verified:any-watch': 4,
  'check/member-traffic:by-effect': 4,
  'check/real-disk:by-effect': 4,
  'check/member-exited': 4,
  // Only `set` and `append` can get this note, so it fails no scenario that is older than the rule.
  'check/unread-server': 4,
  'check/script-incomplete:real-client': 4,
  'check/overwritten-variable': 4,
  'check/deposed-leader:invariant': 4,
  'check/deposed-leader:several': 4,
  'check/nothing-to-check:invariant': 4,

  'check/cached-address': 'informs',
  'check/delay-dropped-packets': 'informs',
  'check/finding-diverged': 'informs',
  'check/host-list-misread': 'informs',
  'check/job-running': 'informs',
  'check/loss-excused': 'informs',
  'check/old-line': 'informs',
  'check/same-restart-times': 'informs',
  'check/unknown-operations': 'informs',
} as const satisfies Record<Extract<WarningCode, `check/${string}`>, RuleLevel> &
  Partial<Record<WarningCode | `${WarningCode}:${string}`, RuleLevel>>;

export type StrictRule = keyof typeof STRICT_RULES;

interface RatedNote {
  readonly code?: string;
  readonly rule?: string;
  readonly isMinor?: boolean;
}

/** Returns the lowest level that fails the note, or infinity if the note only informs. */
export function failingLevel({ code, rule = code, isMinor }: RatedNote): number {
  if (rule === undefined || isMinor) return Number.POSITIVE_INFINITY;
  // A plugin may report any other warning as a mistake, which fails at every level.
  const level: RuleLevel = STRICT_RULES[rule as StrictRule] ?? 1;
  return level === 'informs' ? Number.POSITIVE_INFINITY : level;
}

/** Returns the level of a run, or undefined if it is not strict. A level implies `strict`, unless that is `false`. */
export function selectedLevel(options: {
  readonly strict?: boolean | undefined;
  readonly strictLevel?: StrictLevel | undefined;
}): StrictLevel | undefined {
  const { strict, strictLevel } = options;
  if (strict === false) return undefined;
  return strictLevel ?? (strict ? 1 : undefined);
}

/** Returns the command-line arguments that select a level. */
export function strictFlags(level: number): string[] {
  return level === 1 ? ['--strict'] : ['--strict-level', String(level)];
}
