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
  type Variable,
  type VariableLookup,
} from './variables.ts';

/**
 * Matches `[export] NAME`, optionally followed by `=` or `:` and a value. Captures the name, and the value with its
 * quotes. A quoted value may span lines; an unquoted one ends before ` #`. The match must end with the value, since
 * `withVariable` locates the value from there.
 */
const ENTRY =
  /^[ \t]*(?:export[ \t]+)?([^\s#=:]+)[ \t]*(?:$|[=:][ \t]*("(?:[^"\\]|\\[\s\S])*"|'(?:[^'\\]|\\[\s\S])*'|.*?(?= +#|[ \t]*$)))/gm;
const RAW_ENTRY = /^[ \t]*([^\s#=]+)(?:=(.*))?$/gm;
/** A value that only passes the folder of an installation on. The plugin that reads it says what an empty one means. */
const PASSES_HOME_ON = /^\w+_HOME=\$\{?\w+_HOME\}?$/;
/** The escapes within double quotes. `\$` becomes `$$`, which `interpolate` then turns into a literal `$`. */
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', $: '$$' };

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
  const entries = (input.readRequired(path) ?? '').matchAll(isRaw ? RAW_ENTRY : ENTRY);

  for (const { 1: name = '', 2: rawValue, index } of entries) {
    const at = () => input.at(path, index);
    const onUnset: OnUnsetVariable = (other, isRequired) => {
      if (isRequired && unset) input.report('import/unset-variable', { name: other }, at());
      else if (!PASSES_HOME_ON.test(rawValue ?? '')) unset?.add(other);
    };
    const parse = (text: string) => (isRaw ? text : unquoted(text, lookup, onUnset));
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

function unquoted(rawValue: string, lookup: VariableLookup, unset: OnUnsetVariable): string {
  const literal = /^'(.*)'$/s.exec(rawValue)?.[1];
  if (literal !== undefined) return literal.replaceAll("\\'", "'");
  const quoted = /^"(.*)"$/s
    .exec(rawValue)?.[1]
    ?.replace(/\\(["\\nrt$])/g, (_all, mark) => ESCAPES[mark] ?? mark);
  return interpolate(quoted ?? rawValue, lookup, unset);
}

function withVariable(text: string, name: string, value: string, isRaw = false): string {
  const quotedValue = /[$#\n]/.test(value) && !isRaw ? `'${value}'` : value;
  const line = [...text.matchAll(isRaw ? RAW_ENTRY : ENTRY)].findLast(
    ([, entryName, entryValue]) => entryName === name && entryValue !== undefined,
  );
  if (line) {
    const [entry, , oldValue] = line;
    const end = line.index + entry.length;
    return replaceRange(text, end - oldValue!.length, end, quotedValue);
  }

  const lineEnding = detectLineEnding(text);
  const separator = text === '' || text.endsWith('\n') ? '' : lineEnding;
  return `${text}${separator}${name}=${quotedValue}${lineEnding}`;
}
