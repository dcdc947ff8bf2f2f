/** Detects values that a YAML comment cuts short: in `run: echo 'a # b'`, YAML treats ` # b'` as a comment. */

import type { Scalar } from 'yaml';
import { msg, type Text } from '../../base/errors/message.ts';

/** Keys whose values are command lines, outputs, data or parts of these. */
const TEXT_KEYS: ReadonlySet<string> = new Set([
  'run',
  'type',
  'transcript',
  'expect',
  'stdin',
  'content',
  'append',
  'stdout',
  'stderr',
  'output',
  'contains',
  'matches',
  'lines',
  'some',
  'none',
  'not',
  'is',
  'env',
  'let',
  'with',
  'params',
  'matrix',
  'each',
]);

/** Detects a comment that starts inside quotes. Returns the text that YAML kept, and a hint. */
export function findTruncatedText(
  node: Scalar,
  path: readonly string[],
): { readonly rest: string; readonly hint: Text } | undefined {
  if (node.type !== 'PLAIN' || !path.some((key) => TEXT_KEYS.has(key))) return undefined;

  const text = node.source ?? '';
  const quote = [`'`, '"'].find((mark) => hasUnclosedQuote(text, mark));
  if (quote === undefined) return undefined;

  const token = node.srcToken;
  const trailingTokens = token && 'end' in token ? (token.end ?? []) : [];
  const comment = trailingTokens.find((sourceToken) => sourceToken.type === 'comment');
  if (!comment) return undefined;

  const intendedText = `${text} ${comment.source}`;
  if (hasUnclosedQuote(intendedText, quote)) return undefined;

  const quoted =
    quote === `'` && !intendedText.includes('\\')
      ? JSON.stringify(intendedText)
      : singleQuoted(intendedText);
  return { rest: text, hint: msg`[write-block-below] write ${quoted}, or a block after \`|\`` };
}

function singleQuoted(text: string): string {
  return `'${text.replaceAll(`'`, `''`)}'`;
}

function hasUnclosedQuote(text: string, quote: string): boolean {
  const quoteCount = text.split(quote).length - 1;
  return quoteCount % 2 === 1;
}
