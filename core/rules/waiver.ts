/** An entry of `without` that accepts the notes of a rule. The rule still runs, so that a report can show what it found. */

import type { Span } from '../plugin/values/source.ts';

export interface Waiver {
  readonly code: string;
  readonly because: string;
  /** The place of the entry. */
  readonly at: Span;
  /** The parts of the step or check that has the entry. Without them, it covers the whole scenario. */
  readonly covers?: readonly Span[];
}

interface HasWaivers {
  readonly waivers?: readonly Waiver[] | undefined;
}

/** Returns the narrowest waiver of a note. */
export function findWaiver(
  { waivers = [] }: HasWaivers,
  code: string,
  at: Span,
): Waiver | undefined {
  const ofCode = waivers.filter((waiver) => waiver.code === code);
  return (
    ofCode.find(({ covers }) => covers?.some((part) => contains(part, at))) ??
    ofCode.find(({ covers }) => !covers)
  );
}

export function isWaivedEverywhere({ waivers = [] }: HasWaivers, code: string): boolean {
  return waivers.some((waiver) => waiver.code === code && !waiver.covers);
}

function contains(part: Span, { file, line, column }: Span): boolean {
  const offset = column - part.column;
  return (
    part.file === file && part.line === line && offset >= 0 && offset < Math.max(1, part.length)
  );
}
