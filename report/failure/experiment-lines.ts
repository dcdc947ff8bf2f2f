/** Lays out the result of `run --why` for a terminal of 80 columns. */

import { english } from '../../core/base/errors/message.ts';
import type { Failure } from '../../core/result/failure.ts';
import { sanitizeLine } from '../text/clean.ts';
import type { Style } from '../text/style.ts';
import { displayWidth, packLines, padEnd, truncate } from '../text/width.ts';
import { type ExperimentLine, experimentParts } from './experiment.ts';

const LABEL_WIDTH = 16;
/** The columns left for text, out of 80, after the report's label and margin. */
const ROOM = 61;
const GAP = '   ';
const CONTINUATION_INDENT = '  ';
/** Longer source lines are truncated, since their beginning is enough to recognize them. */
const MAX_TEXT_WIDTH = 100;

export function formatExperiment(failure: Failure, style: Style, isVerbose = false): string[] {
  return experimentParts(failure, !isVerbose).flatMap(({ label, lines, notes }) => {
    const sentences = notes.flatMap((note) => packLines(english(note).split(' '), ' ', ROOM));
    return [...formatLines(lines, style, isVerbose), ...sentences].map(
      (text, at) => style.dim(padEnd(at === 0 ? english(label) : '', LABEL_WIDTH)) + text,
    );
  });
}

/**
 * Prints each text followed by its place. The places of short texts are aligned in a column. Any other text is wrapped,
 * with its place on the last row if it fits there, or else below.
 */
function formatLines(lines: readonly ExperimentLine[], style: Style, isVerbose: boolean): string[] {
  const sanitized = lines.map(({ text, place }) => ({
    text: isVerbose ? sanitizeLine(text) : truncate(sanitizeLine(text), MAX_TEXT_WIDTH),
    place: sanitizeLine(english(place)),
  }));

  const unwrapped = sanitized.filter(({ text, place }) => fits(displayWidth(text), place));
  const textColumnWidth = Math.max(0, ...unwrapped.map(({ text }) => displayWidth(text)));

  return sanitized.flatMap(({ text, place }) => {
    if (fits(textColumnWidth, place) && displayWidth(text) <= textColumnWidth)
      return style.bold(padEnd(text, textColumnWidth)) + GAP + style.dim(place);

    return wrapWithPlace(text, place, style);
  });
}

function wrapWithPlace(text: string, place: string, style: Style): string[] {
  const rows = packLines(text.split(' '), ' ', ROOM - CONTINUATION_INDENT.length).map(
    (row, at) => (at === 0 ? '' : CONTINUATION_INDENT) + style.bold(row),
  );

  const lastRow = rows.at(-1)!;
  if (fits(displayWidth(lastRow), place)) return rows.with(-1, lastRow + GAP + style.dim(place));
  return [...rows, CONTINUATION_INDENT + style.dim(place)];
}

/** Whether a row has room for the place after a text of this width. */
function fits(textWidth: number, place: string): boolean {
  return textWidth + GAP.length + displayWidth(place) <= ROOM;
}
