/**
 * Chooses which facts appear in the short failure report, which must fit one screen.
 *
 * Essential facts are always shown. The sections then add their most important facts round-robin, so that a long list
 * in one section cannot crowd out another. The timeline adds its latest steps first. Each fact is truncated to a few
 * rows or omitted, and an effect is never shown without its step. Spare rows go to truncated facts first, and then to
 * facts of low priority.
 */

import { english } from '../../core/base/errors/message.ts';
import { type FactFormat, factLines } from './fact-lines.ts';
import {
  byPriority,
  type FactKind,
  type FailureReport,
  type Priority,
  type ReportFact,
  type Section,
} from './model/fact.ts';
import { fits, heightOf } from './screen.ts';

/** A check's text of up to this many rows is shown in full. A longer one is probably a list or a dump. */
export const MAX_SENTENCE_HEIGHT = 6;

/** The order of the sections within a round. A section that is not listed here contributes no facts. */
const SECTION_ORDER: readonly Section[] = [
  'expected',
  'now',
  'cause',
  'timeline',
  'calls',
  'errors',
  'saw',
  'waited',
];
const USUAL_HEIGHT = 3;
const HEIGHTS: Partial<Record<FactKind, number>> = {
  expected: 2,
  step: 2,
  member: 2,
  daemon: 4,
  condition: 4,
  error: 4,
  diff: 6,
  history: 10,
  stack: 8,
};
/** Facts are never truncated below this height, since one row would hold only the time and the process. */
const MIN_CUT_HEIGHT = 2;
const MAX_GROWTH = 3;
/** Truncated facts from this many initial rounds get one more row before facts from later rounds are added. */
const FIRST_TURNS = 2;

export interface ScreenFormat extends Pick<FactFormat, 'style' | 'file'> {
  readonly height: number;
  /** True if the check wrote its own failure text. That may end with advice, so it should not be truncated. */
  readonly mayAdvise: boolean;
}

interface Candidate {
  readonly fact: ReportFact;
  readonly parent?: ReportFact;
}

/** Returns the lines of each fact that is shown. */
export function fitReport(
  report: FailureReport,
  format: ScreenFormat,
): ReadonlyMap<ReportFact, readonly string[]> {
  const screen = new Screen(format);
  const essential = roundRobin(report, 'essential');
  for (const { fact } of essential) screen.force(fact);

  const important = roundRobin(report, 'high', 'medium');
  const earlyCandidates = important.filter(({ turn }) => turn < FIRST_TURNS);
  for (const candidate of earlyCandidates) screen.offer(candidate);
  for (const candidate of earlyCandidates) screen.grow(candidate, 1);
  for (const candidate of important) screen.offer(candidate);
  for (const candidate of [...essential, ...important]) screen.grow(candidate);
  for (const candidate of roundRobin(report, 'low')) screen.offer(candidate);
  return screen.shown;
}

/** Orders the facts with these priorities round-robin by section. The second priority is delayed by one round. */
function roundRobin(
  report: FailureReport,
  ...priorities: Priority[]
): (Candidate & { turn: number })[] {
  const candidates = SECTION_ORDER.flatMap((section) =>
    candidatesIn(report, section)
      .filter(({ fact }) => priorities.includes(fact.priority))
      .map((candidate, position) => ({
        ...candidate,
        turn: position + priorities.indexOf(candidate.fact.priority),
      })),
  );

  return candidates.sort((a, b) => a.turn - b.turn);
}

/** The facts of a section and their effects, the most important first. */
function candidatesIn(report: FailureReport, section: Section): Candidate[] {
  const facts = section === 'timeline' ? report.timeline.toReversed() : report[section];
  const effects = facts.flatMap(
    (parent) => parent.effects?.map((fact) => ({ fact, parent })) ?? [],
  );

  return [...facts.map((fact) => ({ fact })), ...effects].sort((a, b) =>
    byPriority(a.fact, b.fact),
  );
}

class Screen {
  readonly shown = new Map<ReportFact, readonly string[]>();
  private freeRows: number;

  constructor(private readonly format: ScreenFormat) {
    this.freeRows = format.height;
  }

  /** Shows a fact even if there is no room for it, so `freeRows` can become negative. */
  force(fact: ReportFact): void {
    const lines = this.linesOf({ fact }, this.usualHeight(fact));
    // Facts about real processes do not count against the height, since their run cannot be repeated with `-v`.
    if (fact.kind === 'member') this.shown.set(fact, lines);
    else this.show(fact, lines);
  }

  /** Shows a fact if it fits, truncated if necessary. An effect must fit together with its step. */
  offer(candidate: Candidate): void {
    const { fact, parent } = candidate;
    if (this.shown.has(fact) || this.freeRows <= 0) return;

    const step = parent && !this.shown.has(parent) ? parent : undefined;
    const stepLines = step ? this.linesOf({ fact: step }, this.usualHeight(step)) : [];
    const room = this.freeRows - heightOf(stepLines);
    const usual = this.usualHeight(fact);
    // Do not squeeze a low-priority fact into the remaining rows. It gets its usual height, or is omitted.
    const height =
      fact.priority === 'low' ? usual : Math.max(MIN_CUT_HEIGHT, Math.min(usual, room));
    const lines = this.linesOf(candidate, height);
    if (heightOf(lines) > room) return;

    if (step) this.show(step, stepLines);
    this.show(fact, lines);
  }

  /** Gives a fact that is already shown up to `rows` more rows. */
  grow(candidate: Candidate, rows = MAX_GROWTH): void {
    const shownLines = this.shown.get(candidate.fact);
    if (!shownLines || this.freeRows <= 0 || candidate.fact.kind === 'member') return;
    const height = heightOf(shownLines) + Math.min(this.freeRows, rows);
    const lines = this.linesOf(candidate, height);
    if (fits(lines, height)) this.show(candidate.fact, lines);
  }

  private show(fact: ReportFact, lines: readonly string[]): void {
    this.freeRows += heightOf(this.shown.get(fact) ?? []) - heightOf(lines);
    this.shown.set(fact, lines);
  }

  private linesOf({ fact, parent }: Candidate, height: number): string[] {
    return factLines(fact, { ...this.format, parent, height });
  }

  /** The rows that a fact may take before it grows. */
  private usualHeight({ kind, text, gist }: ReportFact): number {
    if (kind === 'stack' && gist === undefined) return Number.POSITIVE_INFINITY;
    if (kind !== 'actual') return HEIGHTS[kind] ?? USUAL_HEIGHT;
    const lines = english(text).split('\n');
    if (this.format.mayAdvise && fits(lines, MAX_SENTENCE_HEIGHT)) return MAX_SENTENCE_HEIGHT;
    // The exit status of a command takes a row of its own.
    return lines.length > 1 ? USUAL_HEIGHT + 1 : MIN_CUT_HEIGHT;
  }
}
