/** Formats one entry of a failure report (a `ReportFact`) for a terminal, in full or cut to a number of rows. */

import { english } from '../../core/base/errors/message.ts';
import { compact } from '../../core/base/util/lists.ts';
import { sanitizeLine } from '../text/clean.ts';
import type { Style } from '../text/style.ts';
import { formatTimestamp } from '../text/units.ts';
import { formatPlace } from './calls.ts';
import type { FactKind, ReportFact, Section } from './model/fact.ts';
import { clip, firstLines, fits } from './screen.ts';

export interface FactFormat {
  readonly style: Style;
  /** The fact of which this one is an effect. */
  readonly parent?: ReportFact | undefined;
  /** A place in this file is named by its line alone. */
  readonly file?: string;
  /** The maximum number of rows. Default: unlimited. */
  readonly height?: number;
}

/** The short report omits the timestamp of an effect that follows its step within this time. */
const MAX_IMMEDIATE_MS = 1_000;

/** Matches a path of at least 55 characters, and captures the start and end that remain when it is shortened. */
const LONG_PATH = /(?<= )(\/\S{19})\S{20,}(\S{15})/g;

export function labelOf(section: Section): string {
  return section === 'saw' ? 'last saw' : section;
}

export function factLines(fact: ReportFact, format: FactFormat): string[] {
  const { style, height } = format;
  const [prefix, suffix] = [prefixOf(fact, format), suffixOf(fact, format)];

  const linesOf = (text: string) =>
    text
      .trimEnd()
      .split('\n')
      .map(
        (line, lineIndex) =>
          (lineIndex === 0 ? prefix : '') + paint(sanitizeLine(line), lineIndex, fact.kind, style),
      );

  const withSuffix = (lines: readonly string[]) => lines.with(0, lines[0] + suffix);
  const fullLines = linesOf(english(fact.text));
  // Show the actual output in full if it fits. For other kinds of facts, the short report prefers the gist.
  if (height === undefined || (fact.kind === 'actual' && fits(fullLines, height)))
    return withSuffix(fullLines);

  const lines = fact.gist === undefined ? fullLines : linesOf(fact.gist);
  if (fits(withSuffix(lines), height)) return withSuffix(lines);

  // Shorten long paths first, so that truncation is less likely to cut off the end of the sentence.
  const shortened = lines.map((line) => line.replace(LONG_PATH, '$1…$2'));
  return lines.length === 1 || suffix
    ? [clip(shortened[0]!, height, suffix)]
    : firstLines(shortened, height);
}

function prefixOf({ atMs }: ReportFact, { style, parent, height }: FactFormat): string {
  const arrow = parent ? style.dim('→ ') : '';
  if (atMs === undefined) return arrow;
  const isImmediate = parent?.atMs !== undefined && atMs - parent.atMs < MAX_IMMEDIATE_MS;
  return isImmediate && height !== undefined
    ? arrow
    : `${arrow}${style.dim(`${formatTimestamp(atMs)} s`)} `;
}

function suffixOf({ note, place }: ReportFact, { style, file }: FactFormat): string {
  const where = place && (place.file === file ? `line ${place.line}` : formatPlace(place));
  return compact([
    note && ` ${style.yellow(sanitizeLine(english(note)))}`,
    where && `   ${style.dim(where)}`,
  ]).join('');
}

function paint(line: string, lineIndex: number, kind: FactKind, style: Style): string {
  if (kind === 'expected') return style.green(line);
  if (kind === 'actual') return style.red(line);
  if (kind === 'step') return style.bold(line);
  if (kind === 'diff' && lineIndex > 0 && !line.startsWith(' '))
    return line.startsWith('-') ? style.green(line) : style.red(line);
  return kind === 'diff' || kind === 'attempts' ? style.dim(line) : line;
}
