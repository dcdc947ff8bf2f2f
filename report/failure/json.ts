/** The report of a failure as the JSON reporter writes it. */

import { english } from '../../core/base/errors/message.ts';
import {
  type FactKind,
  type FailureReport,
  mapFacts,
  type ReportFact,
  type Section,
} from './model/fact.ts';

/** A line of the report. Its wording may change; the other fields of the failure have the data. */
export interface JsonFact extends Pick<ReportFact, 'atMs' | 'place'> {
  readonly kind: Exclude<FactKind, 'address' | 'drift'>;
  /** `essential` for the check, its waits, its cause and the advice, and `detail` for the full report only. */
  readonly priority: 'essential' | 'high' | 'medium' | 'low' | 'detail';
  readonly text: string;
  readonly note?: string | undefined;
  readonly effects?: readonly Omit<JsonFact, 'effects'>[] | undefined;
}

export type JsonFailureReport = Readonly<Record<Exclude<Section, 'commands'>, readonly JsonFact[]>>;

/** Programs select `essential` facts for a summary. The screen has no use for priorities. */
const ESSENTIAL_KINDS: readonly FactKind[] = [
  'expected',
  'actual',
  'diff',
  'history',
  'member',
  'stack',
];

export function toJsonReport(report: FailureReport): JsonFailureReport {
  const timeouts = report.waited.filter(({ kind }) => kind === 'timeout');
  const essentialFacts = [...report.commands, ...timeouts, ...report.cause, ...report.next];

  const { commands, ...sections } = mapFacts(report, (fact) =>
    toJsonFact(fact, ESSENTIAL_KINDS.includes(fact.kind) || essentialFacts.includes(fact)),
  );
  // The released set of sections is closed.
  return { ...sections, errors: [...commands, ...sections.errors] };
}

function toJsonFact(fact: ReportFact, isEssential: boolean): JsonFact {
  const { kind, isDetail, text, note, atMs, place, effects } = fact;
  const priorityOnScreen = isEssential ? 'essential' : 'high';

  return {
    // The released set of kinds is closed.
    kind: kind === 'address' || kind === 'drift' ? 'condition' : kind,
    priority: isDetail ? 'detail' : priorityOnScreen,
    text: english(text),
    note: note && english(note),
    atMs,
    place,
    effects: effects?.map((effect) => toJsonFact(effect, false)),
  };
}
