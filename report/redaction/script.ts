/**
 * Hides values in shell scripts, and preserves their structure. The values of unread variables and the arguments of
 * programs that are not simulated are replaced by placeholders such as `hidden-1`.
 *
 * A value is "read" if the simulation may depend on it. A variable also becomes read when a retained value refers to
 * it, even later or in another script, so `ConfFileRedactor` repeats the redaction until `used` stops growing.
 */

import { javaStartError } from '../../core/stdlib/java/options.ts';
import { isSecretName, type Secrets } from './secrets.ts';
import { type ShellWordPart, shellParts, shellTokens, type Token } from './shell-words.ts';

const TEST_COMMAND = /^(\[\[?|test)$/;
const EMPTINESS_TEST = /^-[zn]$/;

export interface ScriptReadRules {
  readonly secrets: Secrets;
  readsVariable(name: string): boolean;
  /** Whether the simulation reads this Java system property. */
  readsProperty(name: string): boolean;
  readsArguments(command: string): boolean;
}

type Word = Extract<Token, { kind: 'word' }>;

/** Words that can precede a command name. */
const PREFIX =
  /^(if|then|else|elif|do|while|until|!|\{|time|exec|command|sudo|env|nohup|timeout|-\w|\d+s?)$/;
const DECLARES = /^(export|declare|typeset|local|readonly)$/;
const BUILTIN =
  /^(\[\[?|test|\.|source|case|for|function|cd|set|shopt|unset|shift|exit|return|break|continue|eval|let|read|getopts|trap|wait|kill|type|ulimit|umask|echo|printf|hadoop_add_\w+)$/;
/** Commands that do not affect a daemon unless their output is used. */
const ONLY_OUTPUT = /^(echo|printf|logger|curl|wget|kinit|keytool)$/;
const ASSIGNMENT = /^["']?([A-Za-z_]\w*)(\[\w*\])?(\+?=)/;
const REDIRECTION = /^(\d*[<>][<>&|]?|&>>?|<<-)$/;
const COMMAND_SEPARATOR = /^[;&|()\n]$/;
const COMMAND_SUBSTITUTION = /^(`|\$\()(.*?)([`)]?)$/s;
const VARIABLE_USE = /\$\{?(\w+)/g;
const PLAIN_ARGUMENT = /^(-\w?|--[a-z-]*|\d{1,3}|\})$/;
/** Splits `${name[index]:-word}` into the opening (with any `#` or `!`), name, index, operator, word and `}`. */
const BRACES = /^(\$\{[#!]?)(\w+|.)(\[[^\]]*\])?(:?[-=+?])?(.*?)(\}?)$/s;

/** Private-use characters that stand in for quotes and expansions while a shell word is matched against `OPTION`. */
const QUOTE = '\uE000';
const EXPANSION = '\uE001';
const MARKER = /[\uE000\uE001]/g;
const TEXT_BETWEEN_MARKERS = /[^\uE000\uE001]+/g;
/**
 * Matches a Java option with a value. The value ends before the next option or expansion.
 *
 * The groups are the head (`-Dname=`, `-XX:Name=`, `--name=` or `-name:`), the property name of a `-D` option, and the
 * value. The value continues over spaces, unless `-`, `\` or an expansion follows them.
 */
const OPTION =
  /(?<![^\s=\uE000])(-D([^\s=]+)=|-XX:\w+=|(?!-XX:)--?[a-zA-Z][\w-]*[:=])((?:\\"[^"]*"|'[^']*'|\S|\s+(?=\uE000*[^\s\\\uE000\uE001-]))*)/g;
const PLAIN_VALUE = /^\uE000*(true|false|\d{1,5}[kmg]?)?\uE000*$/i;

export class ScriptRedactor {
  /** The variables that the retained parts of scripts refer to. Each call of `redact` may add more. */
  readonly used = new Set<string>();

  constructor(private readonly rules: ScriptReadRules) {}

  /**
   * Redacts a script in one pass over its tokens. `command` is the name of the current command: it is undefined until a
   * word that is neither an assignment nor a `PREFIX`, and again after a separator. `previous` is the last word or
   * operator. Command names and redirection targets always count as read.
   * @param isOutputUsed false for a script that only sets variables
   */
  redact(text: string, isOutputUsed: boolean): string {
    let command: string | undefined;
    let keepsHeredoc = false;
    /** The name of the array whose items are being read. */
    let arrayName: string | undefined;
    let previous = '';
    const keepsArguments = (name: string) =>
      (isOutputUsed || !ONLY_OUTPUT.test(name)) &&
      (BUILTIN.test(name) || name.includes('$') || this.rules.readsArguments(name));

    const redactWord = (word: Word): string => {
      if (arrayName !== undefined) return this.redactParts(word.parts, this.isRead(arrayName));
      if (REDIRECTION.test(previous)) return this.withoutUnreadOptions(word.parts);
      if (ASSIGNMENT.test(word.raw) && (command === undefined || DECLARES.test(command)))
        return this.redactAssignment(word);
      if (command === undefined) {
        if (!PREFIX.test(word.raw)) command = word.raw.replace(/["']/g, '');
        return this.withoutUnreadOptions(word.parts);
      }

      // Inside `[[ … ]]`, `&&` and `||` do not end the command. Renaming it lets the next separator end it again.
      if (word.raw === ']]') command = '[';
      if (DECLARES.test(command) || PLAIN_ARGUMENT.test(word.raw)) return word.raw;

      // Hide the operand of `-z` and `-n`: they only test for emptiness, which a placeholder preserves.
      const isTested = TEST_COMMAND.test(command) && EMPTINESS_TEST.test(previous);
      return this.redactParts(word.parts, !isTested && keepsArguments(command));
    };

    const redacted = shellTokens(text).map((token) => {
      const { kind, raw } = token;
      if (kind === 'blank') return raw;
      if (kind === 'heredoc')
        return keepsHeredoc || raw.includes('LoginModule') ? this.markUsed(raw, VARIABLE_USE) : '';

      const result = token.kind === 'word' ? redactWord(token) : raw;
      if (raw.startsWith('<<')) keepsHeredoc = isOutputUsed && keepsArguments(command ?? '');
      if (raw === '(' && previous.endsWith('=')) arrayName = ASSIGNMENT.exec(previous)?.[1];
      else if (raw === ')') arrayName = undefined;
      if (COMMAND_SEPARATOR.test(raw) && command !== '[[') command = undefined;
      previous = raw;
      return result;
    });
    return redacted.join('');
  }

  /** Hides the unread values of Java options outside a script, such as in a configuration value. */
  options(text: string): string {
    return this.withoutUnreadOptions([{ kind: 'text', raw: text }]);
  }

  isRead(variable: string): boolean {
    return (
      !isSecretName(variable) && (this.used.has(variable) || this.rules.readsVariable(variable))
    );
  }

  private redactAssignment({ raw, parts }: Word): string {
    const [start, name = '', index = '', sign = ''] = ASSIGNMENT.exec(raw)!;
    if (this.isRead(name)) return this.withoutUnreadOptions(parts);
    const quote = /^["']?/.exec(start)![0];
    return (
      name + index + sign + this.redactParts(shellParts(quote + raw.slice(start.length)), false)
    );
  }

  /**
   * Redacts one word. A word that is read loses only the values of unread options. In any other word, literal text
   * becomes placeholders, while expansions keep their structure.
   */
  private redactParts(parts: readonly ShellWordPart[], isRead: boolean): string {
    if (isRead) return this.withoutUnreadOptions(parts);
    const { secrets } = this.rules;
    if (parts.every(({ kind }) => kind === 'text' || kind === 'quote')) {
      const texts = parts.filter(({ kind }) => kind === 'text').map(({ raw }) => raw);
      return secrets.placeholderOf(texts.join('')) || parts.map(({ raw }) => raw).join('');
    }
    const hide = (part: ShellWordPart) => {
      if (part.kind === 'text') return secrets.placeholderOf(part.raw);
      // Write `$A` as `${A}`, so that a following placeholder does not become part of the variable name.
      return part.kind === 'variable'
        ? `\${${part.raw.slice(1)}}`
        : this.redactExpansion(part, false);
    };
    return parts.map(hide).join('');
  }

  /**
   * Hides the values of secret and unread options in a word that is otherwise kept: `"$OPTS -Dunread=abc"` becomes
   * `"$OPTS -Dunread=hidden-1"`.
   *
   * An option can span several parts, so the parts are joined, with one marker character for each quote or expansion.
   * `restore` replaces the markers by taking parts from the front of `nonTextParts`. It must therefore see every marker
   * exactly once, from left to right.
   */
  private withoutUnreadOptions(parts: readonly ShellWordPart[]): string {
    const nonTextParts = parts.filter(({ kind }) => kind !== 'text');
    const text = parts.map(textOrMarker).join('');
    const restore = (piece: string, isRead: boolean) =>
      piece.replace(MARKER, () => this.redactExpansion(nonTextParts.shift()!, isRead));

    let result = '';
    let copiedUpTo = 0;
    for (const match of text.matchAll(OPTION)) {
      const { 0: option, 1: head = '', 2: property, 3: value = '', index } = match;
      const isSecret = isSecretName(property ?? head.slice(0, -1));
      const isRead = property !== undefined && this.rules.readsProperty(property);
      if (!isSecret && (isRead || PLAIN_VALUE.test(value))) continue;
      if (decidesOutcome(option.replaceAll(QUOTE, ''))) continue;

      // After an expansion, `-` keeps the placeholder from becoming part of the variable's name.
      const hidden = value.replace(
        TEXT_BETWEEN_MARKERS,
        (literal, at) =>
          (value[at - 1] === EXPANSION ? '-' : '') + this.rules.secrets.placeholderOf(literal),
      );
      result += restore(text.slice(copiedUpTo, index) + head, true) + restore(hidden, false);
      copiedUpTo = index + option.length;
    }

    return result + restore(text.slice(copiedUpTo), true);
  }

  private redactExpansion({ kind, raw }: ShellWordPart, isRead: boolean): string {
    if (kind === 'arithmetic' || (kind === 'variable' && isRead))
      return this.markUsed(raw, /(\w+)/g);
    if (kind === 'command') {
      const [, opening = '', inside = '', closing = ''] = COMMAND_SUBSTITUTION.exec(raw)!;
      return opening + this.redact(inside, isRead) + closing;
    }

    const braces = kind === 'braces' ? BRACES.exec(raw) : null;
    if (!braces) return raw;

    const [, opening = '', name = '', index = '', operator, word = '', closing = ''] = braces;
    if (isRead) this.used.add(name);
    if (operator === undefined)
      return opening + name + index + (isRead ? this.markUsed(word, VARIABLE_USE) : '') + closing;

    // `${A:=word}` assigns the word, which is thus read if `A` is. In `${A:?word}`, it is only an error message.
    const isWordRead = operator.endsWith('=')
      ? this.isRead(name)
      : isRead && !operator.endsWith('?') && !isSecretName(name);
    return (
      opening + name + index + operator + this.redactParts(shellParts(word), isWordRead) + closing
    );
  }

  private markUsed(text: string, pattern: RegExp): string {
    for (const [, name = ''] of text.matchAll(pattern)) this.used.add(name);
    return text;
  }
}

function textOrMarker({ kind, raw }: ShellWordPart): string {
  if (kind === 'text') return raw.replace(MARKER, '');
  return kind === 'quote' ? QUOTE : EXPANSION;
}

/**
 * Whether a placeholder would change the option's effect, by flipping an ssh switch or replacing a number that Java
 * rejects.
 */
function decidesOutcome(option: string): boolean {
  if (/^-o\w+=(yes|no)$/.test(option)) return true;
  if (!/^-XX:\w+=[\w.]+$/.test(option)) return false;
  const isRejected = (word: string) =>
    javaStartError(`-XX:+UnlockExperimentalVMOptions ${word}`) !== undefined;
  return isRejected(option) && !isRejected(option.replace(/=.*/, '=hidden'));
}
