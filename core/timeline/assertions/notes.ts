/** Collects the notes that arise while the timeline runs. */

import type { Facts, Text } from '../../base/errors/message.ts';
import type { WarningCode } from '../../base/errors/warnings.ts';
import type { Doubt } from '../../plugin/matchers/world.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { Note } from '../../result/note.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { type Check, leaves } from '../../scenario/step-parts.ts';
import { createNote, moreSevere, type NoteRule, noteKey } from '../../scenario/strict.ts';
import { codeOfRule } from '../../scenario/strict-levels.ts';
import { formatPlainSeconds } from '../../simulator/kernel/time.ts';
import type { TruthSignal } from '../temporal/signal.ts';
import { isBrieflyUnknown, unknownTime } from '../temporal/throughout.ts';
import { NamedSubjects } from './named-subjects.ts';

/** How one note differs from the others of its rule. */
type NoteOptions = Pick<Doubt, 'isMinor' | 'wording'> & { readonly hint?: Text | undefined };

/** The doubt in a check's verdict. It leads to a note only if a pass relies on that verdict. */
export type CheckDoubt = Doubt & { readonly check: Check };

/** The step, rule or check at whose line a note is shown. */
export interface Noted {
  readonly title: string;
  readonly at: Span;
}

interface Recorded {
  readonly signal: TruthSignal;
  readonly run: { readonly readsOnlyDisks: boolean };
}

export class NoteLog {
  readonly namedSubjects = new NamedSubjects();
  /** By code and place, so that a loop gives each note once. */
  private readonly notes = new Map<string, Note>();
  /** The keys of the notes that are withdrawn, because their check proved something at least once (`addIfVacuous`). */
  private readonly exercisedKeys = new Set<string>();

  constructor(private readonly scenario: ScenarioModel) {
    for (const note of scenario.notes ?? []) this.keep(note);
  }

  get all(): Note[] {
    return [...this.notes].flatMap(([key, note]) => (this.exercisedKeys.has(key) ? [] : note));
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
    const note = wording
      ? { subject: title, code, rule, at, ...wording }
      : createNote(title, rule, facts, at, hint);
    this.keep({ ...note, isMinor });
  }

  /** Makes room for a fuller note, which would otherwise replace the one at its place only if it were more severe. */
  remove(code: WarningCode, at: Span): void {
    this.notes.delete(noteKey({ code, at }));
  }

  /**
   * Adds the note if the check was vacuous this time. One round, cell or seed in which it was not withdraws the note.
   */
  addIfVacuous(isVacuous: boolean, ...note: Parameters<NoteLog['add']>): void {
    const [rule, , { at }] = note;
    if (isVacuous) this.add(...note);
    else this.exercisedKeys.add(noteKey({ code: codeOfRule(rule), at }));
  }

  /** Call it when the run ends. A subject that existed in another round, cell or seed withdraws the note. */
  addUnknownSubjects(): void {
    for (const { check, subject } of this.namedSubjects.all()) {
      const { kind, name, known } = subject;
      const hint = didYouMean(name, known);
      const isUnknown = !known.includes(name);
      this.addIfVacuous(isUnknown, 'check/unknown-subject', { kind, name }, check, [check], {
        hint,
      });
    }
  }

  /** Notes for how long nobody could tell whether a watched check held. */
  addUnknown({ signal, run }: Recorded, noted: Noted, checks: readonly Check[]): void {
    const unknownUs = unknownTime(signal);
    if (unknownUs === 0) return;
    const isMinor = run.readsOnlyDisks || isBrieflyUnknown(signal);
    this.add('check/unknown', { time: formatPlainSeconds(unknownUs) }, noted, checks, { isMinor });
  }

  addDoubt(doubt: CheckDoubt | undefined): void {
    if (!doubt) return;
    const { check } = doubt;
    this.add(doubt.rule ?? doubt.code, doubt.facts, check, [check], doubt);
  }

  private keep(note: Note): void {
    if (this.scenario.silencedNotes?.includes(note.code)) return;

    const key = noteKey(note);
    const earlier = this.notes.get(key);
    this.notes.set(key, earlier ? moreSevere(earlier, note) : note);
  }
}
