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

/**
 * Both say that a check has stopped being true. Which one a run gets depends on whether the check had reacted to the
 * fault by then, and so on the seed. A waiver of either therefore covers both.
 */
const CODES_OF_FALL: readonly string[] = ['check/did-not-last', 'check/false-later'];

/** Returns the narrowest waiver of a note. */
export function findWaiver(
  { waivers = [] }: HasWaivers,
  code: string,
  at: Span,
): Waiver | undefined {
  const codes = CODES_OF_FALL.includes(code) ? CODES_OF_FALL : [code];
  const ofCode = waivers.filter((waiver) => codes.includes(waiver.code));
  return (
    ofCode.find(({ covers }) => covers?.some((part) => contains(part, at))) ??
    ofCode.find(({ covers }) => !covers)
  );
}

export function isWaivedEverywhere({ waivers = [] }: HasWaivers, code: string): boolean {
  return waivers.some((waiver) => waiver.code === code && !waiver.covers);
}

export function contains(part: Span, { file, line, column }: Span): boolean {
  const offset = column - part.column;
  return (
    part.file === file && part.line === line && offset >= 0 && offset < Math.max(1, part.length)
  );
}
