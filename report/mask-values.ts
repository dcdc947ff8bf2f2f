/**
 * Masks the values in an excerpt of a configuration file, since nearby values may be passwords. Keys and
 * markup are kept, and so is a value that the error message already quotes.
 */

import { valuesShownBy } from '../core/plugin/values/problem.ts';
import type { Problem, Span } from '../core/plugin/values/source.ts';

const MASK = '…';
const MAX_MASKED_SPAN_CHARS = 80;
const MAX_CHARS_AFTER_SPAN = 200;
const LAST_KEY_SEARCH_CHARS = 200;
const PRECEDING_LINES = 3;
/** Matches a key and its separator. The `=` padding of Base64 does not count as a separator. */
const KEY = /^\s*(- |export )?["']?[\w.-]+["']?\s*(:(\s+|$)|=(?!=|\s*$)\s*)["']?/;
/** Matches a key of an inline map at the end of the text: `b: ` in `{ a: 1, b: `. */
const LAST_KEY = /(?<=[{,]\s*)["']?[\w.-]+["']?\s*:\s*["']?$/;
/** Matches what stays visible (a property's name, Hadoop's tags, whitespace), or captures anything else for masking. */
const XML_TOKEN =
  /<name>[\w.\s-]*|<\/?(?:configuration|property|value|name|final|description)>|\s+|(<|[^<]+)/g;

/**
 * Returns the masked text up to the problem's line, and the problem's new position. That line is masked in three parts:
 * `before` the marked span, `shownSpan` itself, and `after` it. If the message quotes `abc`, then
 * `{ password: x, port: abc, user: y }` becomes `…port: abc, …`.
 */
export function maskValues(text: string, problem: Problem): { text: string; at: Span } {
  const { at } = problem;
  const lines = text.split('\n', at.line).map((line) => line.replace(/\r$/, ''));
  const line = lines[at.line - 1];
  if (line === undefined) return { text: '', at };

  const start = at.column - 1;
  let before = maskedStart(line.slice(0, start));
  const marked = line.slice(start, start + at.length);
  const isName = line.slice(0, start).endsWith('<name>');
  const quoted = quotedStart(marked, valuesShownBy(problem), isName);
  const shownSpan = quoted ?? masked(marked.slice(0, MAX_MASKED_SPAN_CHARS));
  if (shownSpan.startsWith(MASK) && before.endsWith(MASK)) before = before.slice(0, -1);

  const rest = line.slice(
    start + (quoted ?? marked).length,
    start + marked.length + MAX_CHARS_AFTER_SPAN,
  );
  const after = maskedEnd(rest);

  // Lines before the excerpt are emptied rather than removed, to preserve the line numbers.
  const context = lines
    .slice(0, -1)
    .map((earlierLine, index) =>
      index < at.line - 1 - PRECEDING_LINES ? '' : masked(earlierLine),
    );

  return {
    text: [...context, before + shownSpan + after].join('\n'),
    at: { ...at, column: before.length + 1, length: shownSpan.length },
  };
}

/** Returns the prefix of the marked text that ends with a value quoted in the message. */
function quotedStart(
  marked: string,
  quotes: readonly string[],
  isName: boolean,
): string | undefined {
  if (isName) return marked;
  const prefixes = [KEY.exec(marked)?.[0] ?? '', /^["']?/.exec(marked)![0]];
  const starts = prefixes.flatMap((prefix) => quotes.map((quote) => prefix + quote));
  return starts.filter((start) => marked.startsWith(start)).sort((a, b) => b.length - a.length)[0];
}

/** Masks the text before the marked span, and shortens it, since a whole file may be on one line. */
function maskedStart(text: string): string {
  const propertyStart = text.lastIndexOf('<property');
  if (propertyStart > 0 && text.slice(0, propertyStart).trim() !== '')
    return MASK + masked(text.slice(propertyStart));
  const lastKey = LAST_KEY.exec(text.slice(-LAST_KEY_SEARCH_CHARS))?.[0];
  return lastKey === undefined ? masked(text) : MASK + lastKey;
}

/** Masks the text after the marked span. */
function maskedEnd(text: string): string {
  // In XML, ` x` stands in for everything after this property, and becomes one mask.
  if (text.startsWith('<')) return masked(text.replace(/(?<=<\/property>).+/, ' x'));

  return text.replace(/^(["',\s]*).*/, (match, punctuation) =>
    match === punctuation ? punctuation : punctuation + MASK,
  );
}

function masked(text: string): string {
  if (/^\s*</.test(text))
    return text
      .replace(XML_TOKEN, (token, privateText) => (privateText ? MASK : token))
      .replace(/…+/g, MASK);
  const key = KEY.exec(text)?.[0] ?? /^\s*(- )?/.exec(text)![0];
  return key === text ? key : key + MASK;
}
