/**
 * The rules of strict mode, and the level of each. Levels are editions: a released level is frozen, so that an upgrade
 * fails no true scenario. Whatever can fail a scenario that used to pass is a new rule of the newest level, even if it
 * only widens an old note. test/core/scenario/released-levels.test.ts holds the released levels to that.
 */

import type { WarningCode } from '../base/errors/warnings.ts';

export const STRICT_LEVELS = [1, 2, 3, 4, 5] as const;

export type StrictLevel = (typeof STRICT_LEVELS)[number];

/** The levels as a choice in a message. */
export const STRICT_LEVEL_CHOICES = `${STRICT_LEVELS.slice(0, -1).join(', ')} or ${STRICT_LEVELS.at(-1)}`;

export const LATEST_STRICT_LEVEL: StrictLevel = 5;

interface RuleRow {
  /** The lowest level at which the rule's note fails a run. */
  readonly level: StrictLevel | 'informs';
  /** The release that added the rule to that level. */
  readonly since: `${number}.${number}.${number}`;
}

/** A rule is named after the code of its note. Further cases of that note are separate rules, named `code:case`. */
export const STRICT_RULES = {
  'check/cannot-match': { level: 1, since: '0.1.0' },
  'check/dead-client': { level: 1, since: '0.1.2' },
  'check/deposed-leader': { level: 1, since: '0.1.0' },
  'check/goal-already-met': { level: 1, since: '0.1.1' },
  'check/harm-refused': { level: 1, since: '0.1.3' },
  'check/held-before-fault': { level: 1, since: '0.1.0' },
  'check/held-only-at-first': { level: 1, since: '0.1.0' },
  'check/job-failed': { level: 1, since: '0.1.1' },
  'check/matches-everything': { level: 1, since: '0.1.0' },
  'check/misplaced-option': { level: 1, since: '0.1.4' },
  'check/missing-dollar': { level: 1, since: '0.1.4' },
  'check/never-triggered': { level: 1, since: '0.1.0' },
  'check/no-checks': { level: 1, since: '0.1.1' },
  'check/no-operations': { level: 1, since: '0.1.0' },
  'check/nothing-to-check': { level: 1, since: '0.1.1' },
  'check/one-seed': { level: 1, since: '0.1.1' },
  'check/random-hosts': { level: 1, since: '0.1.1' },
  'check/rest-without-fault': { level: 1, since: '0.1.1' },
  'check/shared-memory': { level: 1, since: '0.1.4' },
  'check/shutdown-never-began': { level: 1, since: '0.1.4' },
  'check/some-hosts': { level: 1, since: '0.1.0' },
  'check/too-soon': { level: 1, since: '0.1.1' },
  'check/unknown': { level: 1, since: '0.1.0' },
  'check/unknown-option': { level: 1, since: '0.1.4' },
  'check/workload-failed': { level: 1, since: '0.1.1' },
  'cluster/added-voter': { level: 1, since: '0.1.1' },
  'cluster/no-daemon': { level: 1, since: '0.1.1' },

  'check/held-before-fault:across-lists': { level: 2, since: '0.1.5' },
  'check/skipped-member': { level: 2, since: '0.1.5' },
  'check/stopped-means-paused': { level: 2, since: '0.1.5' },
  'check/script-incomplete': { level: 2, since: '0.1.5' },
  'check/harm-refused:uncertain': { level: 2, since: '0.1.5' },
  'check/harm-pending': { level: 2, since: '0.1.5' },
  'check/job-not-scheduled': { level: 2, since: '0.1.5' },
  'check/serving-unconfirmed': { level: 2, since: '0.1.5' },
  'check/deposed-leader:out-of-sync': { level: 2, since: '0.1.5' },
  'check/too-soon:across-lists': { level: 2, since: '0.1.5' },
  'check/hidden-failure': { level: 2, since: '0.1.5' },

  'check/false-later': { level: 3, since: '0.1.6' },
  'check/fault-never-fired': { level: 3, since: '0.1.6' },
  'check/known-bug': { level: 3, since: '0.1.6' },
  'check/machine-too-slow': { level: 3, since: '0.1.6' },
  'check/member-traffic': { level: 3, since: '0.1.6' },
  'check/real-disk': { level: 3, since: '0.1.6' },
  'check/never-redundant': { level: 3, since: '0.1.6' },
  'check/not-verified': { level: 3, since: '0.1.6' },
  'check/single-braces': { level: 3, since: '0.1.6' },
  'check/some-processes': { level: 3, since: '0.1.6' },
  'check/undeclared-event': { level: 3, since: '0.1.6' },
  'check/undeclared-field': { level: 3, since: '0.1.6' },
  'check/unused-matrix': { level: 3, since: '0.1.6' },
  'check/unused-param': { level: 3, since: '0.1.6' },

  'check/did-not-last': { level: 4, since: '0.1.7' },
  'check/false-later:any-harm': { level: 4, since: '0.1.7' },
  'check/not-verified:any-watch': { level: 4, since: '0.1.7' },
  'check/member-traffic:by-effect': { level: 4, since: '0.1.7' },
  'check/real-disk:by-effect': { level: 4, since: '0.1.7' },
  'check/member-exited': { level: 4, since: '0.1.7' },
  // Only `set` and `append` can get this note, so it fails no scenario that is older than the rule.
  'check/unread-server': { level: 4, since: '0.1.8' },
  'check/script-incomplete:real-client': { level: 4, since: '0.1.7' },
  'check/overwritten-variable': { level: 4, since: '0.1.7' },
  'check/deposed-leader:invariant': { level: 4, since: '0.1.7' },
  'check/deposed-leader:several': { level: 4, since: '0.1.7' },
  'check/nothing-to-check:invariant': { level: 4, since: '0.1.7' },

  'check/script-incomplete:in-step': { level: 5, since: '0.1.9' },
  'check/script-incomplete:in-workload': { level: 5, since: '0.1.9' },
  'check/script-incomplete:in-start': { level: 5, since: '0.1.9' },
  'check/misplaced-option:in-step': { level: 5, since: '0.1.9' },
  'check/some-hosts:in-result': { level: 5, since: '0.1.9' },
  'check/no-operations:not-counted': { level: 5, since: '0.1.9' },
  'check/real-disk:in-step': { level: 5, since: '0.1.9' },
  'check/unknown-subject': { level: 5, since: '0.1.9' },
  'check/did-not-last:fewer-excuses': { level: 5, since: '0.1.9' },
  'check/false-later:fewer-excuses': { level: 5, since: '0.1.9' },
  'check/not-verified:fewer-excuses': { level: 5, since: '0.1.9' },
  'check/result-changed': { level: 5, since: '0.1.9' },
  'check/counted-host': { level: 5, since: '0.1.9' },
  'check/unconfirmed-release': { level: 5, since: '0.1.9' },
  'check/dirty-read': { level: 5, since: '0.1.9' },
  'check/write-without-server': { level: 5, since: '0.1.9' },
  'check/dead-server-answered': { level: 5, since: '0.1.9' },
  'check/no-write-after-fault': { level: 5, since: '0.1.9' },
  'check/server-not-back': { level: 5, since: '0.1.9' },
  'check/only-reads': { level: 5, since: '0.1.9' },
  'check/member-exited:before-cause': { level: 5, since: '0.1.9' },

  'check/brief-outage': { level: 'informs', since: '0.1.9' },
  'check/cached-address': { level: 'informs', since: '0.1.5' },
  'check/data-outside-disk': { level: 'informs', since: '0.1.9' },
  'check/delay-dropped-packets': { level: 'informs', since: '0.1.8' },
  'check/finding-diverged': { level: 'informs', since: '0.1.5' },
  'check/host-list-misread': { level: 'informs', since: '0.1.5' },
  'check/job-running': { level: 'informs', since: '0.1.5' },
  'check/loss-excused': { level: 'informs', since: '0.1.2' },
  'check/no-write-during-fault': { level: 'informs', since: '0.1.9' },
  'check/unsupported-disk-call': { level: 'informs', since: '0.1.9' },
  'check/nothing-torn': { level: 'informs', since: '0.1.9' },
  'check/old-line': { level: 'informs', since: '0.1.2' },
  'check/same-restart-times': { level: 'informs', since: '0.1.6' },
  'check/unexplained-refusal': { level: 'informs', since: '0.1.9' },
  'check/unknown-operations': { level: 'informs', since: '0.1.2' },
} as const satisfies Record<Extract<WarningCode, `check/${string}`>, RuleRow> &
  Partial<Record<WarningCode | `${WarningCode}:${string}`, RuleRow>>;

export type StrictRule = keyof typeof STRICT_RULES;

/** The code of the note that a rule gives. */
export function codeOfRule(rule: string): WarningCode {
  return rule.split(':')[0] as WarningCode;
}

interface RatedNote {
  readonly code?: string;
  readonly rule?: string;
  readonly isMinor?: boolean;
}

/** Returns the lowest level that fails the note, or infinity if the note only informs. */
export function failingLevel({ code, rule = code, isMinor }: RatedNote): number {
  if (rule === undefined || isMinor) return Number.POSITIVE_INFINITY;
  // A plugin may report any other warning as a mistake, which fails at every level.
  const level = STRICT_RULES[rule as StrictRule]?.level ?? 1;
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
