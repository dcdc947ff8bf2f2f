/** Turns observations into notes, by the rules that read them. */

import { renderErrorEntry } from '../base/errors/quorate-error.ts';
import type { Observation } from '../base/observation.ts';
import type { Span } from '../plugin/values/source.ts';
import { type Effect, type LocatedNote, moreSevere, type Note } from '../result/note.ts';
import { CORE_RULES } from './index.ts';
import type { Finding, JudgeContext, Judgement, Rule } from './rule.ts';
import { findWaiver, type Waiver } from './waiver.ts';

/** The step, check or program that an observation is about. Its note is shown at that place. */
export interface Subject {
  readonly title: string;
  readonly at: Span;
}

export interface JudgeSettings {
  readonly waivers?: readonly Waiver[] | undefined;
  /** The rules of features and plugins. Those of `core` always apply. */
  readonly rules?: readonly Rule[] | undefined;
}

interface Ruling {
  readonly rule: Rule;
  readonly finding: Finding | 'withdrawn';
}

/**
 * Judges a stream of observations. It keeps one note for each code and place, so that a loop gives its note once, and
 * nothing else, so that a run can go on for days. The notes are in the order of their first observations, but one
 * that is updated moves to the end.
 */
export class Judge {
  private readonly rules: Rule[];
  private readonly notesByKey = new Map<string, LocatedNote>();
  private readonly withdrawnKeys = new Set<string>();

  constructor(
    private readonly settings: JudgeSettings,
    earlier: readonly LocatedNote[] = [],
  ) {
    this.rules = [...CORE_RULES, ...(settings.rules ?? [])];
    for (const note of earlier) this.keep(this.withWaiver(note));
  }

  /** Includes the waived ones. */
  get notes(): LocatedNote[] {
    return [...this.notesByKey].flatMap(([key, note]) => (this.withdrawnKeys.has(key) ? [] : note));
  }

  /** The keys of the notes that this run has withdrawn, also for other cells and seeds. */
  get withdrawn(): string[] {
    return [...this.withdrawnKeys];
  }

  register(rules: readonly Rule[]): void {
    this.rules.push(...rules);
  }

  observe(observation: Observation, subject: Subject): void {
    for (const { rule, finding } of this.rulingsOn(observation, subject.at)) {
      const key = noteKey({ code: rule.code, at: subject.at });
      if (finding === 'withdrawn') this.withdrawnKeys.add(key);
      else {
        if (finding.isUpdate) this.notesByKey.delete(key);
        this.keep(this.withWaiver(createNote(rule, finding, subject)));
      }
    }
  }

  /** Returns the notes for one observation, and keeps none. Several can have the same code and place. */
  notesOn(observation: Observation, subject: Subject): LocatedNote[] {
    return this.rulingsOn(observation, subject.at).flatMap(({ rule, finding }) =>
      finding === 'withdrawn' ? [] : this.withWaiver(createNote(rule, finding, subject)),
    );
  }

  private rulingsOn(observation: Observation, at: Span): Ruling[] {
    const context: JudgeContext = {
      notes: () => this.notes,
      notesHere: () => this.notes.filter((note) => note.at === at),
    };
    return this.rules.flatMap((rule) => {
      const judge = rule.judge[observation.kind] as KindJudge | undefined;
      return judge
        ? [judge(observation, context) || []].flat().map((finding) => ({ rule, finding }))
        : [];
    });
  }

  private withWaiver(note: LocatedNote): LocatedNote {
    const waiver = findWaiver(this.settings, note.code, note.at);
    return waiver ? { ...note, waiver: { because: waiver.because, at: waiver.at } } : note;
  }

  private keep(note: LocatedNote): void {
    const key = noteKey(note);
    const earlier = this.notesByKey.get(key);
    this.notesByKey.set(key, earlier ? moreSevere(earlier, note) : note);
  }
}

type KindJudge = (observation: Observation, context: JudgeContext) => Judgement;

/** For an observation that is made outside a run's stream, as while a file is read or after the run. */
export function notesOn(
  observation: Observation,
  subject: Subject,
  settings: JudgeSettings = {},
): LocatedNote[] {
  return new Judge(settings).notesOn(observation, subject);
}

export function noteKey({ code, at }: Partial<Pick<Note, 'code' | 'at'>>): string {
  return `${code} ${at?.file}:${at?.line}:${at?.column}`;
}

function createNote(rule: Rule, finding: Finding, { title, at }: Subject): LocatedNote {
  const { code } = rule;
  const texts =
    finding.message === undefined ? renderErrorEntry(code, rule, finding.facts ?? {}) : undefined;
  return {
    subject: title,
    code,
    effect: effectOf(rule, finding),
    message: finding.message ?? texts!.message,
    hint: finding.hint ?? texts?.hint,
    at,
    mayCauseFailure: finding.mayCauseFailure,
  };
}

function effectOf({ effect }: Rule, { isMinor, isRefutation }: Finding): Effect {
  if (isMinor) return 'informs';
  return isRefutation ? 'refutes' : effect;
}
