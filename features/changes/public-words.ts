/**
 * Masks the words that may be secrets before a text gets a checksum, from which a short secret could be guessed.
 *
 * A word is "public" if it may go into the checksum unmasked. A change to a masked word leaves the checksum as it is.
 */

import { posix } from 'node:path';
import { mayBeSecret, SECRET_MASK } from '../../core/base/util/secret-names.ts';
import { Secrets } from '../../report/redaction/secrets.ts';
import type { Token } from '../../report/redaction/shell-words.ts';
import { outlineScript } from './script-outline.ts';

/** Programs that take no secrets, so all their arguments go into the checksum. */
const PLAIN_PROGRAM =
  /^(rm|rmdir|mv|cp|ln|mkdir|touch|chmod|chown|cd|source|\.|unset|ulimit|umask|sleep|kill|pkill|test|\[\[?)$/;
const BEFORE_PROGRAM = /^(!|exec|command|sudo|env|nohup|time|\w+\+?=.*)$/s;
const SHELL = /(^|\/)(ba|da|a|z)?sh$/;
const INLINE_SCRIPT_FLAG = /^-[a-z]*c$/;
const PASSWORD_FLAG = /^-[pPw]$/;
const OUTPUT_REDIRECTION = /^\d?>+$/;
const ESCAPED_QUOTE = /\\(["'])/g;
const SUBSTITUTION_DELIMITERS = /^(`|\$\()|[`)]$/g;
const SWITCH = /^(true|false|yes|no|need|want|none)$/;
const NAME_AND_VALUE = /^(-XX:\w+|[\w.-]+\+?)=(.*)$/s;
/** A flag with its value is recorded by its own name. */
const FLAG_WITH_VALUE = /^(--[\w-]+|-D[\w.-]+)=/;
/** Such as `/data`, `../conf`, `$HOME/lib/*` or `file:/tmp`. A URL with `//` does not match. */
const PATH = /^(\w[\w.-]*:|\.{1,2}|~|\$\{?\w+\}?)?\/(?!\/)[\w./*:${}-]*$/;
/** A flag without a value. `-pabc` and `-wabc` do not match, since `abc` may be a password. */
const FLAG = /^(--[\w-]*|-\w|-(?![pPw])[a-zA-Z]+|-XX:[+-]\w+)$/;
const AMOUNT = /^(-X[a-z]+)?\d{1,5}([kmgt]i?b?)?$/i;
const ACTION = /^(start|stop|restart|status|run|init|format|upgrade)(-[a-z]+)?$/;
const VARIABLE = /^\$\{?[A-Z_@]+\}?$/;
const REDIRECTION = /^[\d&]?[<>]+&?$/;
const PUBLIC_FORMS = [PATH, FLAG, AMOUNT, SWITCH, ACTION, VARIABLE, REDIRECTION];

/** Returns the value of a key, field or variable unmasked, unless something suggests a secret. */
export function publicValue(name: string, value: string): string {
  if (isSuspect(name)) return SWITCH.test(value) ? value : SECRET_MASK;
  const hasSecret =
    mayBeSecret('', value) ||
    new Secrets().inText(value) !== value ||
    value.split(/\s+/).some((word) => word.startsWith('-')) ||
    value.split('=').slice(0, -1).some(isSuspect);
  return hasSecret ? publicOptions(name, value) : value;
}

/** Keeps only the words that have a known form, such as paths, flags and sizes. */
export function publicOptions(name: string, value: string): string {
  if (isSuspect(name) && !SWITCH.test(value)) return SECRET_MASK;
  const words = value.trim().split(/\s+/);
  return words.map((word, at) => publicArgument(word, words[at - 1])).join(' ');
}

/** @param keepsFlags false to leave out each `--flag=value` */
export function publicScript(script: string, keepsFlags = true): string {
  const pieces = outlineScript(script, () => undefined).flat();
  const lines = pieces.flatMap(({ tokens }) => {
    const words = tokens
      .filter(({ kind }) => kind !== 'blank' && kind !== 'heredoc')
      .map(unquoted)
      .filter((word) => keepsFlags || !FLAG_WITH_VALUE.test(word));
    const substitutions = tokens
      .flatMap(substitutionsIn)
      .map((text) => publicScript(text, keepsFlags));
    return [publicCommand(words, keepsFlags), ...substitutions];
  });
  return lines.filter((line) => line.trim() !== '').join('\n');
}

/**
 * Keeps the program's name and the arguments of a `PLAIN_PROGRAM`, unless they look secret. Other arguments need one of
 * the `PUBLIC_FORMS`. The text after `sh -c` is treated as a script.
 */
function publicCommand(words: readonly string[], keepsFlags: boolean): string {
  const programIndex = words.findIndex((word) => !BEFORE_PROGRAM.test(word));
  const program = posix.basename(words[programIndex] ?? '');
  // Keep only the targets of redirections: messages may change, and the keys that a script writes are compared one by
  // one.
  if (program === 'echo' || program === 'printf')
    return [program, ...words.filter((_, at) => OUTPUT_REDIRECTION.test(words[at - 1] ?? ''))].join(
      ' ',
    );

  const isPlain = PLAIN_PROGRAM.test(program) && !words.some(isSuspect);
  const hasShell = program.startsWith('-') || words.some((word) => SHELL.test(word));
  const kept = words.map((word, at) => {
    const previous = words[at - 1] ?? '';
    if (hasShell && INLINE_SCRIPT_FLAG.test(previous)) return publicScript(word, keepsFlags);
    const isKept = at === programIndex || (at > programIndex && isPlain);
    return isKept ? publicValue('', word) : publicArgument(word, previous);
  });
  return kept.join(' ');
}

function publicArgument(word: string, previous = ''): string {
  const isAfterFlag = /^-[\w.-]+$/.test(previous);
  if (isAfterFlag && (isSuspect(previous) || PASSWORD_FLAG.test(previous))) return SECRET_MASK;
  const [, name, value = ''] = NAME_AND_VALUE.exec(word) ?? [];
  // Base64 may end with `=`. Reading `c2VjcmV0cw==` as `name=value` would expose the secret as the name.
  if (name !== undefined && /[^=]/.test(value)) return `${name}=${publicOptions(name, value)}`;
  if (/\s/.test(word)) return publicOptions('', word);
  return word === '' || PUBLIC_FORMS.some((form) => form.test(word)) ? word : SECRET_MASK;
}

function isSuspect(name: string): boolean {
  return mayBeSecret(name.replace(/\W+$/, ''), '');
}

/** The token without its quotes, and with a variable in place of each command that it runs. */
function unquoted(token: Token): string {
  if (token.kind !== 'word') return token.raw;
  const parts = token.parts.filter(({ kind }) => kind !== 'quote');
  const texts = parts.map(({ kind, raw }) => (kind === 'command' ? '$OUTPUT' : raw));
  return texts.join('').replace(ESCAPED_QUOTE, '$1');
}

function substitutionsIn(token: Token): string[] {
  if (token.kind !== 'word') return [];
  const commands = token.parts.filter(({ kind }) => kind === 'command');
  return commands.map(({ raw }) => raw.replace(SUBSTITUTION_DELIMITERS, ''));
}
