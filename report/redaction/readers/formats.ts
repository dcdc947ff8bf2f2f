/**
 * Detects a file's format, and lets each format's reader pass nested text to the other readers.
 *
 * Throughout this directory, a function named `inX` returns the possible secrets in an X.
 */

import { posix } from 'node:path';
import { locateProperties } from '../../../core/stdlib/formats/properties.ts';
import type { FormatReaders, SecretCandidate } from './candidate.ts';
import { DataReader } from './data.ts';
import { inJaas, jaasComments } from './jaas.ts';
import type { MappedText } from './mapped-text.ts';
import { inPlainText } from './plain-text.ts';
import { ProgramCommands } from './program-commands.ts';
import { inSetting } from './settings.ts';
import { inShell } from './shell.ts';
import { inXml } from './xml.ts';
import { type MappedYaml, readMappedYaml } from './yaml.ts';

/** Far more formats than anyone nests. The limit prevents a stack overflow. */
const MAX_DEPTH = 24;
const LOGIN_MODULE = /(?:Module|\.[A-Z]\w*)\s+(?:required|requisite|sufficient|optional)\b/i;
/** A line that `grep` has taken from a JAAS file, or that `echo` adds to one. */
const JAAS_LINE = /^(?:[ \t]+user_\S+="[^\n]*";?|user_\S+="[^\n]*";)[ \t\r]*$/dgm;
/** Detects YAML or JSON: the first line after any comments starts with a key or a bracket. */
const YAML_START = /^(?:\s*(?:#.*|---)\n)*\s*(?:[{[]|(?:- +)*["']?[\w./-]+["']?:(?:\s|$))/;
const OPEN_VARIABLE = /\$\{\w+:$/;
const MAX_VARIABLE_LENGTH = 200;
const SCRIPT_NAME = /(\.sh|^java\.env|\.bashrc|profile)$/;
const SHELL_SHEBANG = /^#!.*\b(ba|da)?sh\b/;
const SPACE_OR_OPENING_SYNTAX = /\s|^[<{["']/;
const JAAS_COMMENT_BODY = /[^/*].*/dgs;
const PROPERTY_COMMENT = /^[ \t]*[#!](.*)/dgm;
const PROPERTY_ESCAPE = /(\\\r?\n\s*)|\\(?:u.{4}|.)/y;
/**
 * A possible command: a line with its backslash continuations, without a leading `#`. A Chinese comma or full stop also
 * ends it, because no space follows them to separate the last word from the prose.
 */
const COMMAND_LINE = /[^\s#](?:\\\r?\n|[^\r\n，。])*/dg;

export const READERS: FormatReaders = readersFor(new ProgramCommands());

export function readersFor(programs: ProgramCommands, depth = 0): FormatReaders {
  const nested = (text: MappedText, reader: (read: FormatReaders) => SecretCandidate[]) =>
    depth < MAX_DEPTH && programs.mayContainSecret(text.text)
      ? reader(readersFor(programs, depth + 1)).flatMap(withoutOperator)
      : [];
  return {
    programs,
    file: (name, text) => nested(text, (read) => inFile(posix.basename(name), text, read)),
    shell: (script) => nested(script, (read) => inShell(script, read)),
    text: (text) => nested(text, (read) => inText(text, read)),
  };
}

/** `${PASSWORD:-x}` looks like a name and its value. Only the default can be a secret, and the message of `:?` is none. */
function withoutOperator(candidate: SecretCandidate): SecretCandidate | [] {
  const { value } = candidate;
  const [, operator, rest] = /^([-?])([^}]*)/.exec(value.text) ?? [];
  if (!operator) return candidate;

  const { start } = value.ranges()[0]!;
  const before = value.root.text.slice(Math.max(0, start - MAX_VARIABLE_LENGTH), start);
  if (!OPEN_VARIABLE.test(before)) return candidate;
  return operator === '-' && rest ? { ...candidate, value: value.slice(1, 1 + rest.length) } : [];
}

export function isScript(name: string, text: string): boolean {
  return SCRIPT_NAME.test(name) || SHELL_SHEBANG.test(text);
}

function inFile(name: string, file: MappedText, read: FormatReaders): SecretCandidate[] {
  if (isScript(name, file.text)) return read.shell(file);
  if (/^\s*</.test(file.text)) return inXml(file, read) ?? read.text(file);
  if (/\.(ya?ml|json)$/.test(name)) return inYaml(file, readMappedYaml(file), read);
  if (/\.(cfg|properties)$/.test(name)) return inProperties(file, read);
  // Read it both ways: Docker takes a value literally, whereas Compose and the shell remove its quotes.
  if (name.endsWith('.env')) return [...inProperties(file, read), ...read.shell(file)];
  if (/jaas/i.test(name)) return [...inJaas(file), ...inComments(file, read)];
  const yaml = YAML_START.test(file.text) ? readMappedYaml(file) : undefined;
  return yaml?.isReliable ? inYaml(file, yaml, read) : read.text(file);
}

function inYaml(file: MappedText, yaml: MappedYaml, read: FormatReaders): SecretCandidate[] {
  const { documents, comments, isReliable } = yaml;
  return new DataReader(read).find(documents, isReliable ? comments : [file]);
}

function inProperties(file: MappedText, read: FormatReaders): SecretCandidate[] {
  const values = locateProperties(file.text).flatMap(({ key, value, keyStart, start, end }) => {
    const decoded = file.slice(start, end).decodedAs(value, PROPERTY_ESCAPE);
    // Any line parses as a property, but other programs have `.cfg` files too. So scan a line without `=` whole.
    const isAssignment = file.text.slice(keyStart, start).includes('=');
    return [
      ...inSetting(key, decoded),
      ...read.text(isAssignment ? decoded : file.slice(keyStart, end)),
    ];
  });
  const comments = file.matches(PROPERTY_COMMENT);
  return [...values, ...comments.flatMap((comment) => read.text(comment))];
}

function inComments(jaas: MappedText, read: FormatReaders): SecretCandidate[] {
  const comments = jaasComments(jaas.text).flatMap(({ start, end }) =>
    jaas.slice(start, end).matches(JAAS_COMMENT_BODY),
  );
  return comments.flatMap((comment) => [...inJaas(comment), ...read.text(comment)]);
}

/**
 * Text can quote a command or a JAAS entry. The shell reader gets one line at a time, because an apostrophe in prose
 * would open a quote that swallows the following lines.
 */
function inText(text: MappedText, read: FormatReaders): SecretCandidate[] {
  const moduleStart = text.text.search(LOGIN_MODULE);
  const entries = moduleStart < 0 ? text.matches(JAAS_LINE) : [text.slice(moduleStart)];
  return [
    ...entries.flatMap((entry) => [...inJaas(entry), ...inComments(entry, read)]),
    ...inPlainText(text, { isOneValue: !SPACE_OR_OPENING_SYNTAX.test(text.text) }),
    ...text.matches(COMMAND_LINE).flatMap((line) => read.shell(line)),
  ];
}
