/** Variables as Docker Compose reads them: environment files, and `${…}` in texts. */

import { detectLineEnding, replaceRange } from '../../../core/stdlib/formats/edit-keys.ts';
import type { ImportInput } from '../input.ts';
import type { SourceReader } from '../reading.ts';
import { containerFiles, createEnvironmentKeySetter, type Variable } from './container.ts';
import { readDirectory } from './directory.ts';

export type VariableLookup = (name: string) => string | undefined;

/** Called for a variable without a value. `isRequired` is true if it was written as `${NAME:?…}`. */
export type OnUnsetVariable = (name: string, isRequired: boolean) => void;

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

/** Expands `$NAME`, `${NAME}` and the `:-`, `:?` and `:+` forms, with or without the colon. `$$` yields `$`. */
export function interpolate(text: string, lookup: VariableLookup, unset: OnUnsetVariable): string {
  const start = /\$(?:(\$)|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-?+]|(?=\})))/.exec(text);
  if (!start) return text;

  const [all, dollar, bare, braced, operator = ''] = start;
  const from = start.index + all.length;
  const end = braced ? closingBraceAt(text, from) : from;
  const suffix = interpolate(text.slice(braced ? end + 1 : end), lookup, unset);
  if (dollar) return `${text.slice(0, start.index)}$${suffix}`;

  const name = (bare ?? braced)!;
  const assigned = lookup(name);
  const value = operator.startsWith(':') && assigned === '' ? undefined : assigned;
  const argument = () => interpolate(text.slice(from, end), lookup, unset);
  if (value === undefined && !/[-+]/.test(operator)) unset(name, operator.endsWith('?'));

  // `${A-x}` yields `x` if A is unset, and `${A+x}` if it is set. With a colon, an empty value counts as unset.
  const usesArgument = operator.endsWith(value === undefined ? '-' : '+');
  const put = usesArgument ? argument() : (value ?? '');
  return text.slice(0, start.index) + put + suffix;
}

function closingBraceAt(text: string, from: number): number {
  let depth = 1;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '{') depth++;
    if (text[at] === '}' && --depth === 0) return at;
  }
  return text.length;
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
 */
export function readEnvFile(
  input: ImportInput,
  path: string,
  outer: VariableLookup,
  { earlier, isRaw, unset }: EnvFileOptions = {},
): Map<string, Variable> {
  const variables = new Map<string, Variable>();
  const lookup: VariableLookup = (name) =>
    outer(name) ?? variables.get(name)?.value ?? earlier?.get(name);
  const set: Variable['set'] = (files, name, value) =>
    files.change(path, (text) => withVariable(text, name, value, isRaw));
  const entries = (input.text(path) ?? '').matchAll(isRaw ? RAW_ENTRY : ENTRY);

  for (const { 1: name = '', 2: written, index } of entries) {
    const at = () => input.at(path, index);
    const onUnset: OnUnsetVariable = (other, isRequired) => {
      if (isRequired && unset) input.report('import/unset-variable', { name: other }, at());
      else if (!PASSES_HOME_ON.test(written ?? '')) unset?.add(other);
    };
    const value =
      written === undefined ? outer(name) : isRaw ? written : unquoted(written, lookup, onUnset);
    if (value !== undefined) variables.set(name, { value, at, set });
  }

  return variables;
}

function unquoted(written: string, lookup: VariableLookup, unset: OnUnsetVariable): string {
  const literal = /^'(.*)'$/s.exec(written)?.[1];
  if (literal !== undefined) return literal.replaceAll("\\'", "'");
  const quoted = /^"(.*)"$/s
    .exec(written)?.[1]
    ?.replace(/\\(["\\nrt$])/g, (_all, mark) => ESCAPES[mark] ?? mark);
  return interpolate(quoted ?? written, lookup, unset);
}

function withVariable(text: string, name: string, value: string, isRaw = false): string {
  const written = /[$#\n]/.test(value) && !isRaw ? `'${value}'` : value;
  const line = [...text.matchAll(isRaw ? RAW_ENTRY : ENTRY)].findLast(
    (entry) => entry[1] === name && entry[2] !== undefined,
  );
  const end = line ? line.index + line[0].length : 0;
  if (line) return replaceRange(text, end - line[2]!.length, end, written);
  return `${text}${text === '' || text.endsWith('\n') ? '' : detectLineEnding(text)}${name}=${written}${detectLineEnding(text)}`;
}

/** Reads environment files that come without a Compose file, as used by `docker run --env-file`. */
export const readEnvFiles: SourceReader = (input, systems) => {
  const paths = input.candidates(/^config$|\.env$/);
  const variables = new Map(
    paths.flatMap((path) => [...readEnvFile(input, path, () => undefined)]),
  );
  const beside = readDirectory(input, systems, input.directoryFiles);
  const mounted = beside.copies.filter(({ hosts }) => !hosts);
  const spec = { names: [], image: '', command: [], variables, mounted, setVariable: () => {} };
  const copies = containerFiles(spec, [], systems);
  if (copies.every((copy) => mounted.includes(copy))) return undefined;

  return {
    ...beside,
    source: 'the variables of containers',
    documents: paths,
    copies: [...copies, ...beside.copies.filter(({ hosts }) => hosts)],
    editNew: (file) => createEnvironmentKeySetter([spec], systems, file),
  };
};
