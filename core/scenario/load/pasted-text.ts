/**
 * Finds what copying from a web page, a chat or an old editor leaves in a YAML file. The YAML library
 * either accepts these or reports only their consequences.
 */

import { type Document, visit } from 'yaml';
import { problem } from '../../plugin/values/problem.ts';
import type { Problem } from '../../plugin/values/source.ts';
import type { SpanFinder } from './span-finder.ts';

/** No-break, typographic, zero-width and full-width spaces. */
const SPACE = '[\\u00a0\\u2000-\\u200b\\u202f\\u3000]';
const KEY = '[\\w./-]+:';
/**
 * Matches a line up to such a space where YAML needs a plain one: as indentation, or around a key.
 *
 * The three alternatives, with `·` for the special space, are: in the indentation (`·key:`); after a dash or a block
 * key (`-·a`, `- key:·a`); and after or before a key of a flow map (`{ key:·a`, `,·key:`). The special space is always
 * the last character of the match, which is how `spaceProblems` locates it.
 */
const MISPLACED_SPACE = new RegExp(
  `^(?: *| *(?:- +)*(?:-|${KEY})|[^#\\n]*?[{,] *(?:${KEY}|(?=${SPACE}${KEY})))${SPACE}`,
  'gm',
);

export function pastedTextProblems(places: SpanFinder, documents: readonly Document[]): Problem[] {
  const { text } = places;
  if (text.trim().includes('\r') && !text.trim().includes('\n'))
    return [problem('yaml/line-ends', {}, places.span(text.indexOf('\r'), 1))];
  const fences = [...text.matchAll(/^```\w*/gm)].map(({ index, 0: fence }) =>
    problem('yaml/fence', {}, places.span(index, fence.length)),
  );
  return [...fences, ...spaceProblems(places, documents)];
}

function spaceProblems(places: SpanFinder, documents: readonly Document[]): Problem[] {
  const { text } = places;
  if (!new RegExp(SPACE).test(text)) return [];
  const contentRanges = documents.flatMap(rangesOfTexts);
  return [...text.matchAll(MISPLACED_SPACE)]
    .map(({ index, 0: start }) => index + start.length - 1)
    .filter((offset) => !contentRanges.some(([from, to]) => from <= offset && offset < to))
    .map((offset) => {
      const code = text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0');
      return problem('yaml/special-space', { code }, places.span(offset, 1));
    });
}

/** In quoted texts and blocks, any space is content. */
function rangesOfTexts(document: Document): (readonly [from: number, to: number])[] {
  const ranges: [number, number][] = [];
  visit(document, {
    Scalar(_, { type, range }) {
      if (type !== 'PLAIN' && range) ranges.push([range[0], range[1]]);
    },
  });
  return ranges;
}
