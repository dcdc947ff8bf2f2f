/** Collects the notes about checks that passed without proving what they seem to say. */

import { type Facts, render, type Text } from '../../base/errors/message.ts';
import type { WarningCode } from '../../base/errors/warnings.ts';
import type { Doubt } from '../../plugin/matchers/world.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { VacuousCheck } from '../../result/result.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { type Check, leaves } from '../../scenario/step-parts.ts';
import { moreSevere, noteKey, toNote } from '../../scenario/strict.ts';
import { codeOfRule, type StrictRule } from '../../scenario/strict-levels.ts';
import { formatPlainSeconds } from '../../simulator/kernel/time.ts';
import type { TruthSignal } from '../temporal/signal.ts';
import { isBrieflyUnknown, unknownTime } from '../temporal/throughout.ts';
import { NamedSubjects } from './named-subjects.ts';

/** How one note differs from the others of its rule. */
type NoteOptions = Pick<Doubt, 'isMinor' | 'wording'> & { readonly hint?: Text | undefined };

/** A plugin's doubt can name any warning, which is then its own rule. */
type NoteRule = StrictRule | WarningCode;

/** A check whose verdict is literally correct, but probably not what its author meant. */
export interface DoubtfulCheck {
  readonly check: Check;
  readonly doubt: Doubt;
}

/** The step, rule or check at whose line a note is shown. */
export interface Noted {
  readonly title: string;
  readonly at: Span;
}

interface Recorded {
  readonly signal: TruthSignal;
  readonly run: { readonly readsOnlyDisks: boolean };
}

export class CheckNotes {
  readonly namedSubjects = new NamedSubjects();
  /** By code and place, so that a loop gives each note once. */
  private readonly found = new Map<string, VacuousCheck>();
  /** The keys of the notes that are withdrawn, because their check proved something at least once (`addIfEmpty`). */
  private readonly exercisedKeys = new Set<string>();

  constructor(private readonly scenario: ScenarioModel) {
    for (const { check, problem, isMinor } of scenario.notes ?? [])
      this.keep({ ...toNote(check, problem), ...(isMinor && { isMinor }) });
  }

  get all(): VacuousCheck[] {
    return [...this.found].flatMap(([key, note]) => (this.exercisedKeys.has(key) ? [] : note));
  }

  get exercised(): string[] {
    return [...this.exercisedKeys];
  }

  /** Adds a note, unless one of the `checks` that it is about has an excuse for it. */
  add(
    rule: NoteRule,
    facts: Facts,
    noted: Noted,
    checks: readonly Check[],
    { isMinor, wording, hint }: NoteOptions = {},
  ): void {
    const code = codeOfRule(rule);
    if (leaves(checks).some(({ excused }) => excused?.includes(code))) return;

    const { title, at } = noted;
    const problem = wording ? render({ code, at, ...wording }) : warning(code, facts, at, hint);
    this.keep({ ...toNote(title, problem, rule), ...(isMinor && { isMinor }) });
  }

  /** Makes room for a fuller note, which would otherwise replace the one at its place only if it were more severe. */
  remove(code: WarningCode, at: Span): void {
    this.found.delete(noteKey({ code, at }));
  }

  /**
   * Adds the note if the check was vacuous this time. One round, cell or seed in which it was not withdraws the note.
   */
  addIfEmpty(isEmpty: boolean, ...note: Parameters<CheckNotes['add']>): void {
    const [rule, , { at }] = note;
    if (isEmpty) this.add(...note);
    else this.exercisedKeys.add(noteKey({ code: codeOfRule(rule), at }));
  }

  /** Call it when the run ends. A subject that existed in another round, cell or seed withdraws the note. */
  addUnknownSubjects(): void {
    for (const { check, subject } of this.namedSubjects.all()) {
      const { kind, name, known } = subject;
      const hint = didYouMean(name, known);
      const isUnknown = !known.includes(name);
      this.addIfEmpty(isUnknown, 'check/unknown-subject', { kind, name }, check, [check], { hint });
    }
  }

  /** Notes for how long nobody could tell whether a watched check held. */
  addUnknown({ signal, run }: Recorded, noted: Noted, checks: readonly Check[]): void {
    const unknownUs = unknownTime(signal);
    if (unknownUs === 0) return;
    const isMinor = run.readsOnlyDisks || isBrieflyUnknown(signal);
    this.add('check/unknown', { time: formatPlainSeconds(unknownUs) }, noted, checks, { isMinor });
  }

  addDoubt(doubtful: DoubtfulCheck | undefined): void {
    if (!doubtful) return;
    const { check, doubt } = doubtful;
    this.add(doubt.rule ?? doubt.code, doubt.facts, check, [check], doubt);
  }

  private keep(note: VacuousCheck): void {
    const key = noteKey(note);
    const known = this.found.get(key);
    if (this.scenario.silencedNotes?.includes(note.code!)) return;
    this.found.set(key, known ? moreSevere(known, note) : note);
  }
}
