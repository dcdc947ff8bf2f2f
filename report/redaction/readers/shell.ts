/**
 * Finds the secrets in a shell script, and in the scripts, files and answers to prompts that its commands quote.
 *
 * Each word has two forms: `written` is its source text, and `value` has the quotes and escapes decoded. Several rules
 * may read the same text, so candidates can overlap; `editsFor` in `candidate.ts` resolves that.
 */

import { posix } from 'node:path';
import type { FormatReaders, SecretCandidate } from './candidate.ts';
import { inJaas } from './jaas.ts';
import { inKeyFile, isKeyFileName } from './key-files.ts';
import type { MappedText } from './mapped-text.ts';
import { inPlainText } from './plain-text.ts';
import { inArguments, inRedisCommand, REDIS_CLIENT, splitLogin } from './program-options.ts';
import { asSecret, defaultOf, inSetting } from './settings.ts';
import {
  type DecodedWord,
  decodeEscapes,
  decodeWord,
  type LocatedPart,
  type ParsedCommand,
  splitScript,
} from './shell-commands.ts';

/** `NAME=`, `-Dname=` and `--name=`. */
const ASSIGNMENT = /^(?:-D|--?)?([\w.-]+)(?:\[\w*\])?\+?=/;
const RUNS_SCRIPT = /^((ba|da|k|z)?sh|ssh|pssh|pdsh|su|runuser|eval|trap|watch)$/;
/** Commands for which a quoted `NAME=a b` is one setting. For other commands, it may be a list of settings. */
const TAKES_SETTINGS = /^(export|declare|typeset|local|readonly|env|java)$/;
const ASKS_FOR_PASSWORD = /^(.*bin\/)?(kinit|kpasswd|passwd)$|^--password-stdin$/;
const REDIS_WORD = /"[^"]*"|'[^']*'|\S+/dg;
const PRINTS = /^(.*bin\/)?(echo|printf)$/;
/** sed's `s/pattern/replacement/flags`, with any delimiter. Captures the delimiter, the pattern and the replacement. */
const SUBSTITUTION = /^s([^\w\s\\])(.*?)(?<!\\)\1(.*)\1[gIi\d]*$/ds;
const COMMAND_SUBSTITUTION = /^(?:`|\$\()(.*?)[`)]?$/dgs;
const NEXT_FORM_FIELD = /&\w+=/;
const EMPTY_ASSIGNMENT = /^\w+=$/;
const ECHO_OPTIONS = /^-[neE]+$/;
const PRINTF_FORMAT = /^(%s|:)+$/;
const JAAS_FILE = /jaas[^\s]*$/i;
const JAAS_LOGINS = /\buser_[\w.-]+\s*=\s*"(?:[^"\\]|\\.)*"/dg;
/** A regular expression for any value, such as `.*` or `[^"]*`. */
const WILDCARD = /^\W*(\.[*+]|\[\^)/;

export function inShell(script: MappedText, read: FormatReaders): SecretCandidate[] {
  const { commands, comments } = splitScript(script);
  return [
    ...commands
      .flatMap((command) => formsOf(command, read))
      .flatMap((command) => withoutExpansions(inCommand(command, read), command))
      // Drop candidates in the words that `formsOf` inserted, which have no position in this script.
      .filter(({ value }) => value.root === script.root),
    ...comments.flatMap((comment) => read.text(comment)),
  ];
}

/** The secrets in the standard input of a script, if one of its commands asks for a password. */
export function inScriptStdin(
  script: MappedText,
  input: MappedText,
  read: FormatReaders,
): SecretCandidate[] {
  return splitScript(script)
    .commands.flatMap((command) => formsOf(command, read))
    .flatMap((command) => inInput(command, input));
}

/** The command as it is written, and as it runs if it names one of the cluster's `programs`. */
function formsOf(command: ParsedCommand, { programs }: FormatReaders): ParsedCommand[] {
  const printed = new Set(printingWords(command));
  const expanded = command.words.flatMap((name, at) =>
    (printed.has(name) ? [] : programs.commandsOf(name.value.text)).map((line) => {
      const words = line.map((word): DecodedWord => ({ written: word, value: word, parts: [] }));
      return { ...command, words: command.words.toSpliced(at, 1, ...words) };
    }),
  );
  return [command, ...expanded];
}

/** What the program of a command does with its arguments. */
interface Usage {
  readonly runsScript: boolean;
  readonly takesSettings: boolean;
  readonly isSed: boolean;
  readonly isCurl: boolean;
  /** The operands of `echo` or `printf`, which are read together. */
  readonly printed: ReadonlySet<DecodedWord>;
}

function inCommand(command: ParsedCommand, read: FormatReaders): SecretCandidate[] {
  const { words, inputs, files, piped } = command;
  const usage: Usage = {
    runsScript: runsProgram(command, RUNS_SCRIPT) && !runsProgram(command, /^(cat|tee)$/),
    takesSettings: runsProgram(command, TAKES_SETTINGS),
    isSed: runsProgram(command, /^sed$/),
    isCurl: runsProgram(command, /^curl$/),
    printed: new Set(printingWords(command)),
  };
  const answers = [...inputs.map(({ value }) => value), ...(piped ? printedBy(piped) : [])];

  return [
    ...inArguments(words.map(({ value }) => value)),
    ...inArray(words),
    ...inJaasEdit(command),
    ...[...words, ...files].flatMap((word) => inWord(word, usage, read)),
    ...inputs.flatMap(({ value }) => inHeredoc(value, command, usage, read)),
    ...printedBy(command).flatMap((text) => read.file(files[0]?.value.text ?? '', text)),
    ...answers.flatMap((answer) => inInput(command, answer)),
    ...inWrittenKeyFile(command),
  ];
}

/** `echo KEY >keyfile`. */
function inWrittenKeyFile(command: ParsedCommand): SecretCandidate[] {
  if (!command.files.some(({ value }) => isKeyFileName(value.text))) return [];
  const contents = [...printedBy(command), ...command.inputs.map(({ value }) => value)];
  return contents.flatMap(inKeyFile);
}

function inHeredoc(
  body: MappedText,
  { words, files }: ParsedCommand,
  usage: Usage,
  read: FormatReaders,
): SecretCandidate[] {
  if (!usage.runsScript) return read.file((files[0] ?? words.at(-1))?.value.text ?? '', body);
  // Also read the body as a file, because in `ssh HOST 'cat > FILE' <<END` it is data rather than a script.
  return [...read.shell(body), ...(words.some(isQuotedText) ? read.file('', body) : [])];
}

/**
 * Reads one word as the first of these that fits: a sed substitution, quoted text with spaces, or a single value. A
 * single value is tried as `name=value`, and also as plain text unless its name already marks all of it as secret.
 */
function inWord(word: DecodedWord, usage: Usage, read: FormatReaders): SecretCandidate[] {
  const { value, parts } = word;
  const sides = usage.isSed ? sidesOfSubstitution(value) : [];
  if (sides.length > 0) return sides.flatMap((side) => inEditedText(side, read));
  if (isQuotedText(word)) return inQuotedText(word, usage, read);

  // The fields of a form, and the lines of `printf`, share a word.
  const isList =
    (usage.isCurl && NEXT_FORM_FIELD.test(value.text)) ||
    (usage.printed.has(word) && value.text.includes('\\n'));
  const assigned = isList ? [] : inAssignment(value);
  const isWholeValueSecret = assigned.some(({ evidence }) => evidence === 'named');

  return [
    ...assigned,
    ...(isWholeValueSecret ? [] : inPlainText(value, { isOneValue: true })),
    ...parts.flatMap((part) => inExpansion(part, read)),
  ];
}

/**
 * Reads a word that contains spaces: as an assignment, as a nested script (`ssh HOST '…'`), or as file contents. Skips
 * other operands of `echo` and `printf`, since `inCommand` reads the printed text.
 */
function inQuotedText(word: DecodedWord, usage: Usage, read: FormatReaders): SecretCandidate[] {
  const { written, value } = word;
  const [name] = ASSIGNMENT.exec(usage.takesSettings ? value.text : written.text) ?? [];
  // After its name, `OPTS="-Da=b -Dc=d"` is a list of options.
  if (name !== undefined)
    return [...inAssignment(value), ...read.file('', value.slice(name.length))];
  if (usage.printed.has(word)) return [];
  return usage.runsScript ? read.shell(value) : read.file('', value);
}

/** Follows a chain such as `OPTS=-Dpassword=x` to its first secret name. */
function inAssignment(word: MappedText): SecretCandidate[] {
  const [head, name = ''] = ASSIGNMENT.exec(word.text) ?? [];
  if (head === undefined) return [];
  const value = word.slice(head.length);
  const candidates = inSetting(name, value);
  return candidates.length > 0 || /\s/.test(value.text) ? candidates : inAssignment(value);
}

function inArray(words: readonly DecodedWord[]): SecretCandidate[] {
  const start = words.findIndex(({ written }) => EMPTY_ASSIGNMENT.test(written.text));
  const name = words[start]?.written.text.slice(0, -1) ?? '';
  // `NAME=(a b)` and `NAME= command` yield the same words, so the items are only `suspect`.
  const items = words.slice(start + 1).flatMap(({ value }) => inSetting(name, value));
  return items.map((item) => ({ ...item, evidence: 'suspect' }));
}

function inExpansion({ kind, written }: LocatedPart, read: FormatReaders): SecretCandidate[] {
  if (kind === 'command')
    return written.matches(COMMAND_SUBSTITUTION).flatMap((script) => read.shell(script));
  if (kind !== 'braces') return [];
  const fallback = defaultOf(written);
  if (!fallback) return read.text(written.slice(2));
  return [...inSetting(fallback.name, fallback.value), ...read.text(fallback.value)];
}

/** The pattern and the replacement of `s/…/…/`. */
function sidesOfSubstitution(script: MappedText): MappedText[] {
  const [, , ...sides] = SUBSTITUTION.exec(script.text)?.indices ?? [];
  return sides.map((range) => {
    const side = script.slice(...range!);
    const escapes = [...side.text.matchAll(/\\(.)/gs)];
    return side.edited(
      escapes.map(({ 0: sequence, 1: char = '', index }) => ({
        start: index,
        end: index + sequence.length,
        text: char === 'n' ? '\n' : char,
      })),
    );
  });
}

/** `sed` edits a part of a line, so a JAAS option is known only by its quoted value. */
function inEditedText(side: MappedText, read: FormatReaders): SecretCandidate[] {
  const candidates = [...read.text(side), ...side.matches(JAAS_LOGINS).flatMap(inJaas)];
  return candidates.filter(({ value }) => !WILDCARD.test(value.text));
}

/** A command that names a JAAS file may quote a part of it. */
function inJaasEdit({ words, files, piped }: ParsedCommand): SecretCandidate[] {
  if (![...words, ...files].some(({ value }) => JAAS_FILE.test(value.text))) return [];
  const texts = [...words, ...(piped?.words ?? [])].map(({ value }) => value);
  const logins = texts.flatMap((text) => text.matches(JAAS_LOGINS).flatMap(inJaas));
  return logins.filter(({ value }) => !WILDCARD.test(value.text));
}

/** The word `echo` or `printf`, and those after it. */
function printingWords({ words }: ParsedCommand): DecodedWord[] {
  const start = words.findIndex(({ value }) => PRINTS.test(value.text));
  return start < 0 ? [] : words.slice(start);
}

/** What `echo` prints, or each operand of `printf`. */
function printedBy(command: ParsedCommand): MappedText[] {
  const [program, ...args] = printingWords(command);
  const firstOperand = args.findIndex(({ value }) => !ECHO_OPTIONS.test(value.text));
  if (!program || firstOperand < 0) return [];
  const operands = args.slice(firstOperand);
  if (program.value.text.endsWith('printf'))
    return operands.map(({ value }, at) => (at === 0 ? decodeEscapes(value) : value));
  const line = decodeWord(operands[0]!.written.through(operands.at(-1)!.written));
  const hasEscapes = args.slice(0, firstOperand).some(({ value }) => value.text.includes('e'));
  return [hasEscapes ? decodeEscapes(line) : line];
}

/**
 * Takes each line of `input` for a password if the command prompts for one, or for `USER:PASSWORD` if it is `chpasswd`.
 * Skips lines such as `%s:%s`, which are the format of a `printf` that supplies the input.
 */
function inInput(command: ParsedCommand, input: MappedText): SecretCandidate[] {
  if (runsProgram(command, REDIS_CLIENT))
    return input.lines().flatMap((line) => inRedisCommand(line.matches(REDIS_WORD)));

  const words = command.words.map(({ value }) => value.text);
  const asksForPassword =
    words.some((word) => ASKS_FOR_PASSWORD.test(word)) ||
    (words[0] === 'sudo' && words[1] === '-S');
  const setsLogins = runsProgram(command, /^chpasswd$/);
  if (!asksForPassword && !setsLogins) return [];
  const lines = input.lines().filter(({ text }) => !PRINTF_FORMAT.test(text));
  const passwords = lines.map((line) => (setsLogins ? splitLogin(line).password : line));
  return passwords.flatMap((password) => (password ? asSecret(password, 'typed') : []));
}

/** Whether any word names the program. It need not be the first word, as after `sudo`. */
function runsProgram({ words }: ParsedCommand, program: RegExp): boolean {
  return words.some(({ value }) => program.test(posix.basename(value.text)));
}

/** Whether quotes or escapes hold several words together. */
function isQuotedText({ parts }: DecodedWord): boolean {
  return parts.some(
    ({ kind, written }) => kind === 'text' && /\s/.test(written.text.replaceAll('\\\n', '')),
  );
}

/** Drops the candidates that the shell expands, such as `$name`. In single quotes, the same text may be a password. */
function withoutExpansions(
  candidates: readonly SecretCandidate[],
  command: ParsedCommand,
): SecretCandidate[] {
  const words = [...command.words, ...command.inputs, ...(command.piped?.words ?? [])];
  const expansions = words
    .flatMap(({ parts }) => parts)
    .filter(({ kind }) => kind === 'variable' || kind === 'command')
    .map(({ written }) => written.text);
  return candidates.filter(({ value }) => !expansions.includes(value.text));
}
