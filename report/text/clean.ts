/** Removes control characters and terminal sequences from program output. */

import { stripVTControlCharacters } from 'node:util';

/** Everything except XML 1.0 Chars: control characters and unpaired surrogates. */
const FORBIDDEN = /[^\t\n\r\x20-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

/** DEL and the C1 controls: valid in XML, but interpreted by terminals. */
const TERMINAL_CONTROLS = /[\x7f-\x9f]/g;

/** Removes colours, cursor movements, control characters and unpaired surrogates. */
export function withoutControls(text: string): string {
  return stripVTControlCharacters(text).replace(FORBIDDEN, '').replace(TERMINAL_CONTROLS, '');
}

/** A carriage return alone starts no new line in a terminal. */
const LINE_BREAK = /\r?\n|[\u2028\u2029]/g;

// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one
const COLOUR = /(\u001b\[[\d;]*m)/;

/** Cleans a text that must stay on one line and cannot control the terminal. A line break is shown as `\n`. */
export function sanitizeLine(line: string): string {
  return withoutControls(line)
    .replace(LINE_BREAK, '\\n')
    .replaceAll('\t', '        ')
    .replaceAll('\r', '');
}

/** Cleans prose that must stay on one line. A line break becomes a space. */
export function joinLines(text: string): string {
  return withoutControls(text).replace(LINE_BREAK, ' ').replaceAll('\r', ' ');
}

export function splitLines(text: string): string[] {
  return text.split(LINE_BREAK);
}

/** Cleans the finished lines of a report, whose names and messages may contain anything. */
export function printableLines(lines: readonly string[], keepsColours: boolean): string[] {
  const clean = (part: string) => (keepsColours && COLOUR.test(part) ? part : sanitizeLine(part));
  return lines.flatMap(splitLines).map((line) => line.split(COLOUR).map(clean).join(''));
}
