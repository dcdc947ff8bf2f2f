/** Reconstructs the contents of a run's terminals at a given time. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { ChartPeriod, TimedScreen } from '../../../core/result/chart.ts';
import type { ScreenPart } from '../../../core/result/step.ts';
import { binarySearch } from '../chart/search.ts';

/** A terminal with all its output, oldest first. */
export interface RecordedTerminal {
  readonly host: string;
  readonly terminal: string;
  readonly screens: readonly TimedScreen[];
}

/** Only this many characters of recent output are shown, because megabytes of text make the page slow. */
const MAX_CHARACTERS = 40_000;

export function recordedTerminals(
  hosts: readonly string[],
  screens: readonly TimedScreen[],
): RecordedTerminal[] {
  const groups = groupBy(screens, ({ host, terminal }) => `${host} ${terminal}`);
  const terminals = groups.map((group) => ({
    host: group[0]!.host,
    terminal: group[0]!.terminal,
    screens: group,
  }));
  return terminals.toSorted((a, b) => hosts.indexOf(a.host) - hosts.indexOf(b.host));
}

export interface ScreenSnapshot {
  readonly parts: readonly ScreenPart[];
  /** Earlier output is left out. */
  readonly isTruncated: boolean;
}

/** The output after the start of a period, up to its end. */
export function screenIn(
  { screens }: RecordedTerminal,
  { fromMs, toMs }: ChartPeriod,
): ScreenSnapshot {
  const first = binarySearch(screens.length, (at) => screens[at]!.timeMs > fromMs);
  const end = binarySearch(screens.length, (at) => screens[at]!.timeMs > toMs);
  let start = end;
  let characterCount = 0;
  while (start > first && characterCount < MAX_CHARACTERS) {
    start--;
    characterCount += screens[start]!.part.text.length;
  }
  return { parts: screens.slice(start, end).map(({ part }) => part), isTruncated: start > first };
}
