/** Finds the secrets among the options of a JAAS file. Only there does `user_NAME` hold a password. */

import { type JaasToken, jaasTokens } from '../../../core/zookeeper/sasl/jaas.ts';
import type { SecretCandidate } from './candidate.ts';
import type { MappedText, TextRange } from './mapped-text.ts';
import { asSecret, inSetting } from './settings.ts';
import { inUrls } from './urls.ts';

export interface JaasOption {
  /** The class of its login module. Empty in a part of a file that names none. */
  readonly module: string;
  readonly name: string;
  /** Where the value is written, with its quotes. */
  readonly range: TextRange;
  readonly value: string;
}

const FLAG = /^(required|requisite|sufficient|optional)$/i;
const ESCAPE = /\\./sy;

/** Also reads a file that Java rejects, whose error message may quote a value. */
export function jaasOptions(text: string): JaasOption[] {
  const tokens = jaasTokens(text).filter(({ kind }) => kind !== 'comment' && kind !== 'end');
  const options: JaasOption[] = [];
  let module = '';
  // At each word, look for `MODULE FLAG`, `NAME = VALUE`, or the malformed `NAME "VALUE"`.
  for (let at = 0; at < tokens.length; at++) {
    const [first, second, third] = [tokens[at]!, tokens[at + 1], tokens[at + 2]];
    if (first.kind !== 'word' || !second) continue;

    if (FLAG.test(text.slice(second.start, second.end))) module = first.text ?? '';
    const hasSign = second.kind === 'sign' && second.text === '=';
    const isQuoted = /["']/.test(text[second.start]!) && !FLAG.test(first.text ?? '');
    if (!hasSign && !isQuoted) continue;

    const value = hasSign ? third : second;
    if (value?.kind !== 'word') continue;

    const option = { module, name: first.text ?? '', ...valueAt(value, text) };
    options.push(option);
    // Skip the value's tokens, so that none is taken for the next name.
    while (tokens[at + 1] && tokens[at + 1]!.start < option.range.end) at++;
  }

  return options;
}

/**
 * Extends a value from its first token to the next space or `;`, because a value with missing or stray quotes is split
 * into several tokens. A `/` or `}` directly after a closing quote is not part of the value.
 */
function valueAt({ start, end, text: value }: JaasToken, text: string) {
  const isQuoted = /["']/.test(text[start]!);
  const adjacent = isQuoted ? /(?![/}])[^\s;]*/y : /[^\s;]*/y;
  adjacent.lastIndex = end;
  const range = { start, end: end + (adjacent.exec(text)?.[0].length ?? 0) };
  const isOneToken = range.end === end && value !== undefined;
  return { range, value: isOneToken ? value : text.slice(range.start, range.end) };
}

export function inJaas(file: MappedText): SecretCandidate[] {
  return jaasOptions(file.text).flatMap(({ name, range, value }) => {
    const written = file.slice(range.start, range.end);
    const decoded = written.decodedAs(value, ESCAPE);
    const candidates = name.startsWith('user_')
      ? asSecret(decoded, 'named')
      : inSetting(name, decoded);
    if (candidates.length === 0) return inUrls(decoded, true);
    // Java's syntax errors quote single tokens, so each token of a malformed secret is a candidate too.
    const tokens = jaasTokens(written.text).filter(({ text }) => text && text !== value);
    return [
      ...candidates,
      ...tokens.flatMap(({ start, end }) => asSecret(written.slice(start, end), 'suspect')),
    ];
  });
}

export function jaasComments(text: string): TextRange[] {
  return jaasTokens(text).filter(({ kind }) => kind === 'comment');
}
