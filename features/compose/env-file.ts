/** Files of variables, as Docker Compose reads them. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { syntheticSpan } from '../../core/scenario/load/plain.ts';
import { Sources } from '../../core/scenario/load/sources.ts';
import { detectLineEnding, replaceRange } from '../../core/stdlib/formats/edit-keys.ts';
import type { ImportInput } from '../source-files/input.ts';
import {
  interpolate,
  type OnUnsetVariable,
  TOO_LARGE,
  type Variable,
  type VariableLookup,
} from './variables.ts';

/**
 * Matches `[export] NAME`, and then `=` or `:` up to the value, or the end of the line. Captures the name and that sign.
 * An empty value lies before the CR of a CRLF, since `withVariable` writes there.
 */
const START_OF_ENTRY =
  /[^\S\n]*(?:export[ \t]+)?([^\s#=:]+)[^\S\n]*(?:([=:])[ \t\v\f\r\xa0]*(?<!\r(?=\n))|(?=\n|$))/y;
const RAW_ENTRY = /^[ \t]*([^\s#=]+)(?:=(.*))?$/gm;
/** A value that only passes the folder of an installation on. The plugin that reads it says what an empty one means. */
const PASSES_HOME_ON = /^\w+_HOME=\$\{?\w+_HOME\}?$/;
/** The escapes within double quotes. `\$` becomes `$$`, which `interpolate` then turns into a literal `$`. */
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  $: '$$',
  '"': '"',
  '\\': '\\',
};

interface Entry {
  readonly name: string;
  readonly start: number;
  /** With its quotes. */
  readonly rawValue: string | undefined;
  /** Where the value ends. */
  readonly end: number;
}

export interface EnvFileOptions {
  /** The variables of the files before this one. */
  readonly earlier?: ReadonlyMap<string, string>;
  /** If true, values are taken literally, including their quotes. */
  readonly isRaw?: boolean;
  /** Collects the variables that are used without a value. */
  readonly unset?: Set<string>;
}

/**
 * Reads an environment file. Single-quoted values are literal; other values expand variables from `outer`, then
 * from earlier definitions. A name without a value takes its value from `outer`.
 * @throws QuorateError input/unreadable
 */
export function readEnvFile(
  input: Pick<ImportInput, 'readRequired' | 'at' | 'report'>,
  path: string,
  outer: VariableLookup,
  { earlier, isRaw, unset }: EnvFileOptions = {},
): Map<string, Variable> {
  const variables = new Map<string, Variable>();
  const lookup: VariableLookup = (name) =>
    outer(name) ?? variables.get(name)?.value ?? earlier?.get(name);
  const set: Variable['set'] = (files, name, value) =>
    files.change(path, (text) => withVariable(text, name, value, isRaw));

  for (const { name, rawValue, start } of entriesOf(input.readRequired(path) ?? '', isRaw)) {
    const at = () => input.at(path, start);
    const passesHomeOn = PASSES_HOME_ON.test(rawValue ?? '');
    const onUnset: OnUnsetVariable = (other, isRequired) => {
      if (isRequired && unset) input.report('import/unset-variable', { name: other }, at());
      else if (!passesHomeOn) unset?.add(other);
    };
    // An invalid reference stays, since a file for `docker run` may have those of Hadoop, such as `${hadoop.tmp.dir}`.
    const expand = (text: string) =>
      interpolate(text, lookup, onUnset, (problem) => {
        if (problem === 'too-large')
          throw new QuorateError('input/unreadable', { path, why: TOO_LARGE });
      });

    const parse = (text: string) => (isRaw ? text : unquoted(text, expand));
    const value = rawValue === undefined ? outer(name) : parse(rawValue);
    if (value !== undefined) variables.set(name, { value, at, set });
  }

  return variables;
}

/** Like {@link readEnvFile}, outside an import. A missing file has no variables. @throws QuorateError input/unreadable */
export function readVariables(
  path: string,
  outer: VariableLookup,
  earlier?: ReadonlyMap<string, string>,
): Map<string, string> {
  const sources = new Sources(DISK_FILES, process.cwd());
  const read = DISK_FILES.kindOf(path) === 'file' ? sources.read(sources.nameOf(path)) : undefined;
  if (read && 'why' in read) throw new QuorateError('input/unreadable', { path, why: read.why });

  const input = {
    readRequired: () => read?.text,
    at: () => syntheticSpan(path),
    report: () => undefined,
  };
  const variables = readEnvFile(input, path, outer, { ...(earlier && { earlier }) });
  return new Map([...variables].map(([name, { value }]) => [name, value]));
}

function entriesOf(text: string, isRaw = false): Entry[] {
  if (isRaw) {
    return [...text.matchAll(RAW_ENTRY)].map(({ 0: line, 1: name = '', 2: rawValue, index }) => ({
      name,
      rawValue,
      start: index,
      end: index + line.length,
    }));
  }

  const entries: Entry[] = [];
  for (let start = 0; start < text.length;) {
    const entry = entryAt(text, start);
    if (entry) entries.push(entry);
    // Another entry may follow a closing quote on the same line.
    start = entry?.end ?? endOfLine(text, start) + 1;
  }
  return entries;
}

function entryAt(text: string, start: number): Entry | undefined {
  START_OF_ENTRY.lastIndex = start;
  const [opening, name, sign] = START_OF_ENTRY.exec(text) ?? [];
  if (!opening || !name) return undefined;

  const valueStart = start + opening.length;
  if (!sign) return { name, start, rawValue: undefined, end: valueStart };
  const rawValue = quotedValueAt(text, valueStart) ?? plainValueAt(text, valueStart);
  return { name, start, rawValue, end: valueStart + rawValue.length };
}

/** It may span lines. A regular expression would overflow the stack on a long value. */
function quotedValueAt(text: string, start: number): string | undefined {
  const quote = text[start];
  if (quote !== '"' && quote !== "'") return undefined;

  for (let at = start + 1; at < text.length; at += text[at] === '\\' ? 2 : 1) {
    if (text[at] === quote) return text.slice(start, at + 1);
  }
  return undefined;
}

function plainValueAt(text: string, start: number): string {
  return text.slice(start, endOfLine(text, start)).split(' #', 1)[0]!.trimEnd();
}

function endOfLine(text: string, from: number): number {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end;
}

function unquoted(rawValue: string, expand: (text: string) => string): string {
  if (quotedValueAt(rawValue, 0) === undefined) return expand(rawValue);

  const content = rawValue.slice(1, -1);
  if (rawValue.startsWith("'")) return content.replaceAll("\\'", "'");
  return expand(content.replace(/\\(?:0([0-3][0-7]{2})?|(.))/g, unescaped));
}

/** `\0101` is `A`. Compose drops a zero that is not followed by such a byte. */
function unescaped(written: string, octal: string | undefined, mark: string | undefined): string {
  if (mark !== undefined) return ESCAPES[mark] ?? written;
  return octal ? String.fromCharCode(Number.parseInt(octal, 8)) : '\\';
}

function quotedIfNeeded(value: string, restOfLine = ''): string {
  // A comment needs a blank and a value before it.
  const endsThere = restOfLine.trim() === '' || (value !== '' && /^ +#/.test(restOfLine));
  if (endsThere && !/^[\s"']|[$#\n]|\s$/.test(value)) return value;
  if (!/'|\\$/.test(value)) return `'${value}'`;
  return `"${value.replace(/["\\$]/g, '\\$&')}"`;
}

function withVariable(text: string, name: string, value: string, isRaw = false): string {
  const entry = entriesOf(text, isRaw).findLast(
    (other) => other.name === name && other.rawValue !== undefined,
  );
  const restOfLine = entry && text.slice(entry.end, endOfLine(text, entry.end));
  const quotedValue = isRaw ? value : quotedIfNeeded(value, restOfLine);
  if (entry) return replaceRange(text, entry.end - entry.rawValue!.length, entry.end, quotedValue);

  const lineEnding = detectLineEnding(text);
  const separator = text === '' || text.endsWith('\n') ? '' : lineEnding;
  return `${text}${separator}${name}=${quotedValue}${lineEnding}`;
}
