/** The failure report as data. The short screen, the full report, the page and JSON all render this one value. */

import type { Text } from '../../../core/base/errors/message.ts';
import type { FailingCall } from '../../../core/result/call-log.ts';
import type { SourceLine } from '../../../core/simulator/host/system.ts';

/**
 * In the order in which a reader asks: what failed (`expected`, `saw`, `commands`, `waited`), what is wrong now (`now`, `calls`,
 * `errors`), what the timeline did (`timeline`, `cause`), and what to try next.
 */
export const SECTIONS = [
  'expected',
  'saw',
  'commands',
  'waited',
  'now',
  'calls',
  'errors',
  'timeline',
  'cause',
  'next',
] as const;

export type Section = (typeof SECTIONS)[number];

export type FailureReport = Readonly<Record<Section, readonly ReportFact[]>>;

/** Both forms have the same facts, apart from the counts of the steps and the changes of leader that they leave out. */
export type ReportForm = 'screen' | 'full';

export type FactKind =
  | 'expected'
  | 'actual'
  | 'diff'
  | 'attempts'
  | 'history'
  | 'other-failure'
  | 'outage'
  | 'timeout'
  | 'condition'
  | 'address'
  | 'drift'
  | 'daemon'
  | 'member'
  | 'await'
  | 'state'
  | 'call'
  | 'error'
  | 'log'
  | 'stack'
  | 'step'
  | 'event'
  | 'warning'
  | 'fix'
  | 'later';

export interface ReportFact {
  readonly kind: FactKind;
  /** Only the full report has it. The default screen has the other facts, up to the counts in fit-report.ts. */
  readonly isDetail?: boolean | undefined;
  /** It quotes the error of a real process, so the screen does not cut it. */
  readonly isWhole?: boolean;
  /** It stands for facts that are left out. */
  readonly isOmissionNotice?: boolean;
  /** It may have several lines. */
  readonly text: Text;
  /** The lines of a long text that matter most, for a screen without room for all. */
  readonly gist?: string | undefined;
  /** Follows the text, and is never cut: a property, a count, or how long a fault lasted. */
  readonly note?: Text | undefined;
  readonly atMs?: number | undefined;
  readonly place?: SourceLine | undefined;
  /** For a step: what the trace links to it, oldest first. */
  readonly effects?: readonly ReportFact[] | undefined;
  /** For the page, which opens it in the call log. */
  readonly call?: FailingCall | undefined;
}

/** Each fact, followed by its effects. */
export function withEffects(facts: readonly ReportFact[]): ReportFact[] {
  return facts.flatMap((fact) => [fact, ...(fact.effects ?? [])]);
}

export function mapFacts<T>(
  report: FailureReport,
  change: (fact: ReportFact) => T,
): Record<Section, T[]> {
  const sections = SECTIONS.map((section) => [section, report[section].map(change)]);
  return Object.fromEntries(sections);
}

export function asDetail(fact: ReportFact): ReportFact {
  return { ...fact, isDetail: true };
}

export function withoutDetails(facts: readonly ReportFact[] = []): ReportFact[] {
  return facts.filter(({ isDetail }) => !isDetail);
}
