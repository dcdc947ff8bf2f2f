/** Compares a file of appended lines with the operations that wrote them. */

export interface LinesFound {
  /** Acknowledged but missing. */
  readonly lost: readonly string[];
  /** Present without a response. */
  readonly tookPlace: number;
  readonly twice: readonly string[];
}

export function countLines(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const line of text.split('\n')) counts.set(line, (counts.get(line) ?? 0) + 1);
  return counts;
}

export function verifyLines(
  there: ReadonlyMap<string, number>,
  acknowledged: readonly string[],
  unanswered: readonly string[],
): LinesFound {
  const own = [...acknowledged, ...unanswered];
  return {
    lost: acknowledged.filter((line) => !there.has(line)),
    tookPlace: unanswered.filter((line) => there.has(line)).length,
    twice: own.filter((line) => (there.get(line) ?? 0) > 1),
  };
}
