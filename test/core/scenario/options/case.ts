/** A case shows the effect of one option: its scenario passes with the option, and fails without it. */

import type { Needs, SubjectName } from './subjects.ts';

export type Plain = Readonly<Record<string, unknown>>;

export interface Case {
  readonly before?: readonly Plain[];
  /** The step that has the option. */
  readonly step: Plain;
  readonly after?: readonly Plain[];
  /** The value in the other run. By default, that run leaves the option out. */
  readonly otherwise?: unknown;
  /** For an option that is required and has one value: the other run leaves out the whole step. */
  readonly withoutStep?: boolean;
  /** Reverses the two: the option makes the scenario fail. */
  readonly isStricter?: boolean;
  /** A run with this note counts as failed. */
  readonly failsByNote?: string;
  readonly needs?: Needs;
  /** The subjects for which the step must be rejected, or must fail. */
  readonly rejectedFor?: readonly SubjectName[];
  /** The option cannot reach the subject, and gets this note, which fails a strict run. */
  readonly isNotedAs?: string;
  /** Replaces the case for a subject. */
  readonly for?: Partial<Record<SubjectName, Case>>;
}

/** By the name of the option. That of a nested one is like `expect.took`. */
export type Cases = Readonly<Record<string, Case>>;

export const REAL = ['real process'] as const;
export const ALL = ['simulated role', 'Node program', 'real process'] as const;

/** A step that runs the subject's client. */
export function client(words: string, more: Plain = {}): Plain {
  return { host: 'c1', run: `Client ${words}`, ...more };
}

export function shell(run: string, more: Plain = {}): Plain {
  return { host: 'c1', run, ...more };
}

export function memberIs(is: string, host = 's1'): Plain {
  return { process: 'Member', host, is };
}

/** For what a real process does in its own time. A run that must fail never waits for this. */
export const SOON = { within: '1m' };

export const PAUSE = { fault: 'pause', process: 'Member', host: 's1' };
export const KILL = { fault: 'kill', process: 'Member', host: 's1' };
