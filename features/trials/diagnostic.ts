/** The warnings and notes of `assess`, `rehearse` and `explore`, each with the code and the facts that identify it. */

import { type Facts, isMessage, valuesIn } from '../../core/base/errors/message.ts';
import { uniqueBy } from '../../core/base/util/lists.ts';
import { mapValues } from '../../core/base/util/records.ts';
import type { CaveatResult } from '../../core/result/result.ts';

/** A warning or a note. Two are the same if their `code` and `facts` are. */
export interface Diagnostic {
  readonly code: string;
  readonly facts: Readonly<Record<string, string | number>>;
  readonly text: string;
}

interface NoteFields {
  readonly notes: readonly string[];
  readonly codedNotes?: readonly Diagnostic[];
}

export function diagnostic(code: string, facts: Facts, text: string): Diagnostic {
  const values = mapValues(facts, (fact) => (isMessage(fact) ? valuesIn(fact).join('') : fact));
  return { code, facts: values, text };
}

/** Ignores the order of the facts, since a tool may have sorted the keys of a stored report. */
export function diagnosticId({ code, facts }: Diagnostic): string {
  return JSON.stringify([code, Object.entries(facts).sort()]);
}

export function diagnosticOfCaveat(caveat: CaveatResult, text = `${caveat.text}.`): Diagnostic {
  // A feature without a property or an option is named by a message.
  const name = caveat.messages?.text?.facts[1];
  const facts: Facts = isMessage(name)
    ? { variant: name.code, ...name.facts }
    : { name: caveat.name };
  return diagnostic(caveat.kind, facts, text);
}

/** The fields of a report for these notes, without repeated lines. */
export function noteFields(diagnostics: readonly Diagnostic[]): Required<NoteFields> {
  const codedNotes = uniqueBy(diagnostics, ({ text }) => text);
  return { notes: codedNotes.map(({ text }) => text), codedNotes };
}

/** The notes of a report up to 0.1.6 have no codes. */
export function notesOf({ notes, codedNotes }: NoteFields): readonly Diagnostic[] {
  return codedNotes ?? notes.map((text) => diagnostic('uncoded', { text }, text));
}

export function warningFields(codedWarnings: readonly Diagnostic[]) {
  return { warnings: codedWarnings.map(({ text }) => text), codedWarnings };
}
