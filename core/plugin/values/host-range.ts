/** Ranges in the names of hosts, as in Ansible's inventories: `w[1:20]`, `w[01:20:2]`, `db-[a:c]`. */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import { msg } from '../../base/errors/message.ts';
import { type ProblemSink, report } from './problem.ts';
import type { Span } from './source.ts';

/** `FIRST:LAST` or `FIRST:LAST:STEP`, with both ends included. An empty FIRST means 0. */
const NUMBERS = /^(\d{0,15}):(\d{1,15})(?::([1-9]\d{0,14}))?$/;
const LETTERS = /^([a-z]):([a-z])(?::([1-9]\d?))?$/i;

/** A range, or the fixed text between ranges. */
interface Part {
  readonly count: number;
  textAt(index: number): string;
}

export function hasRange(text: string): boolean {
  return text.includes('[');
}

/** Lists the names in order; the last range varies fastest. Returns undefined after reporting a problem. */
export function expandRanges(text: string, at: Span, reporter: ProblemSink): string[] | undefined {
  // `split` keeps the captured group, so fixed text and ranges alternate: `w[1:3].lab` gives `w`, `1:3` and `.lab`.
  const parts = text
    .split(/\[([^\]]*)\]/)
    .map((piece, index) => (index % 2 === 0 ? fixedPart(piece) : rangePart(piece)));
  if (!parts.every((part) => part !== undefined))
    return report(reporter, 'cluster/bad-range', { text }, at);

  const count = parts.reduce((product, part) => product * part.count, 1);
  const limit = SIZE_LIMITS.hostRange.most;
  if (count > limit) {
    const facts = { what: `\`${text}\``, count, things: 'hosts', limit };
    return report(
      reporter,
      'language/too-many',
      facts,
      at,
      msg`[shorten-range] Shorten the range.`,
    );
  }

  let names = [''];
  for (const { count: length, textAt } of parts)
    names = names.flatMap((prefix) => Array.from({ length }, (_, index) => prefix + textAt(index)));
  return names;
}

function fixedPart(text: string): Part | undefined {
  return hasRange(text) ? undefined : { count: 1, textAt: () => text };
}

function rangePart(range: string): Part | undefined {
  const text = range.replaceAll(' ', '');
  const [, first, last = '', step = '1'] = NUMBERS.exec(text) ?? LETTERS.exec(text) ?? [];
  if (first === undefined) return undefined;
  if (LETTERS.test(text))
    return sequence(first.charCodeAt(0), last.charCodeAt(0), Number(step), String.fromCharCode);
  const padded = (value: number) => String(value).padStart(first.length, '0');
  return sequence(Number(first), Number(last), Number(step), padded);
}

function sequence(
  first: number,
  last: number,
  step: number,
  format: (value: number) => string,
): Part | undefined {
  if (last < first) return undefined;
  const count = Math.floor((last - first) / step) + 1;
  return { count, textAt: (index) => format(first + index * step) };
}
