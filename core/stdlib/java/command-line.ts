/** Parses command lines with the rules and messages of Apache Commons CLI, and formats option help. */

import { JavaException } from './exception.ts';

/**
 * Maps each option, written as in the help text, to a short description.
 *
 * | Form | Values |
 * |---|---|
 * | `-list`, `--files`, `-d,--debug` | none |
 * | `-status <ID>`, `-launch <Name> <File>` | one; up to two |
 * | `-g [<seconds>]` | one or none |
 * | `-kill <ID>...`, `-states <State>,...` | any number; also with commas |
 */
export type OptionTable = Readonly<Record<string, string>>;

export interface CommandSyntax {
  /**
   * The Commons CLI parser. `basic` accepts only full option names. `gnu` also accepts `-name=value` and
   * `-vVALUE`. `default` also accepts combined short options (`-sw`) and prefixes of long names.
   */
  readonly parser: 'basic' | 'gnu' | 'default';
  readonly options: OptionTable | readonly string[];
  readonly required?: readonly string[] | undefined;
  /** If set, the options are mutually exclusive. */
  readonly choice?: 'optional' | 'required' | undefined;
}

interface Option {
  /** The first name of the option. */
  readonly name: string;
  readonly long: string | undefined;
  readonly about: string;
  readonly least: number;
  readonly most: number;
  readonly isList: boolean;
}

/** The options in a single argument (`-sw` has two), and the value attached to the last option. */
interface ParsedWord {
  readonly options: readonly Option[];
  readonly value?: string | undefined;
}

export class CommandLine {
  constructor(
    private readonly found: ReadonlyMap<string, readonly string[]>,
    /** The positional arguments. */
    readonly args: readonly string[],
  ) {}

  has(name: string): boolean {
    return this.found.has(name);
  }

  hasOtherThan(...names: readonly string[]): boolean {
    return [...this.found.keys()].some((name) => !names.includes(name));
  }

  /** Returns the option's first value, even if the option is repeated. */
  get(name: string): string | undefined {
    return this.found.get(name)?.[0];
  }

  /** Like `get`, but returns an empty string if the option is absent. */
  value(name: string): string {
    return this.get(name) ?? '';
  }

  values(name: string): readonly string[] {
    return this.found.get(name) ?? [];
  }
}

const END_OF_OPTIONS = '--';
const DOUBLE_QUOTED = /^"([^"]*)"$/;

const PACKAGE = 'org.apache.commons.cli';
export const MISSING_ARGUMENT = `${PACKAGE}.MissingArgumentException`;

const parseError = (kind: string, message: string) =>
  new JavaException(`${PACKAGE}.${kind}Exception`, message);

export function isParseException(error: unknown): error is JavaException {
  return error instanceof JavaException && error.javaClass.startsWith(PACKAGE);
}

/** @throws JavaException see {@link isParseException} */
export function parseCommandLine(syntax: CommandSyntax, words: readonly string[]): CommandLine {
  const options = optionsOf(syntax.options);
  const read = (word: string) => readWord(syntax.parser, options, word);

  const selected = new Map<string, string[]>();
  const args: string[] = [];
  const remaining = [...words];
  for (let word = remaining.shift(); word !== undefined; word = remaining.shift()) {
    if (word === END_OF_OPTIONS) {
      args.push(...remaining);
      break;
    }
    if (!word.startsWith('-') || word === '-') {
      args.push(word);
      continue;
    }

    const parsed = read(word);
    if (!parsed) throw parseError('UnrecognizedOption', `Unrecognized option: ${word}`);

    for (const { name } of parsed.options) {
      if (syntax.choice) checkExclusive(name, [...selected.keys()]);
      selected.set(name, selected.get(name) ?? []);
    }

    const lastOption = parsed.options.at(-1)!;
    selected.get(lastOption.name)!.push(...takeValues(lastOption, parsed.value, remaining, read));
  }

  checkRequired(syntax, options, [...selected.keys()]);
  return new CommandLine(selected, args);
}

function checkExclusive(name: string, selected: readonly string[]): void {
  const rival = selected.find((key) => key !== name);
  if (!rival) return;

  const why = `an option from this group has already been selected: '${rival}'`;
  throw parseError('AlreadySelected', `The option '${name}' was specified but ${why}`);
}

/** Removes the option's values from `remaining`. Any argument that is not a known option counts as a value, even `-1`. */
function takeValues(
  option: Option,
  attached: string | undefined,
  remaining: string[],
  read: (word: string) => ParsedWord | undefined,
): string[] {
  const values = attached === undefined ? [] : [attached];
  while (values.length < option.most) {
    const [next] = remaining;
    if (next === undefined || next === END_OF_OPTIONS || read(next)) break;

    remaining.shift();
    values.push(next.replace(DOUBLE_QUOTED, '$1'));
  }

  if (values.length < option.least)
    throw parseError('MissingArgument', `Missing argument for option: ${option.name}`);
  return option.isList ? values.flatMap((value) => value.split(',')) : values;
}

function checkRequired(
  syntax: CommandSyntax,
  options: readonly Option[],
  selected: readonly string[],
): void {
  const missing = (syntax.required ?? []).filter((name) => !selected.includes(name));
  if (syntax.choice === 'required' && selected.length === 0) {
    missing.push(`[${options.map(({ name, about }) => `-${name} ${about}`).join(', ')}]`);
  }
  if (missing.length === 0) return;

  const what = missing.length > 1 ? 'options' : 'option';
  throw parseError('MissingOption', `Missing required ${what}: ${missing.join(', ')}`);
}

/** Returns undefined on any parse error, for tools that then only print their usage. */
export function tryCommandLine(
  syntax: CommandSyntax,
  words: readonly string[],
): CommandLine | undefined {
  try {
    return parseCommandLine(syntax, words);
  } catch (error) {
    if (!isParseException(error)) throw error;
    return undefined;
  }
}

function optionsOf(table: CommandSyntax['options']): Option[] {
  const forms = Array.isArray(table) ? table.map((form) => [form, '']) : Object.entries(table);
  return forms.map(([form, about]) => {
    const [, name = '', other, values = ''] = /^--?([^ ,]+)(?:,--(\S+))?(.*)$/.exec(form) ?? [];
    const count = values.split('<').length - 1;

    return {
      name,
      long: form.startsWith('--') ? name : other,
      about,
      least: values.startsWith(' <') ? 1 : 0,
      most: values.endsWith('...') ? Number.POSITIVE_INFINITY : count,
      isList: values.endsWith(',...'),
    };
  });
}

/** Returns undefined if the argument is not an option. @throws JavaException if it is ambiguous */
function readWord(
  parser: CommandSyntax['parser'],
  options: readonly Option[],
  word: string,
): ParsedWord | undefined {
  const [, dashes, text = ''] = /^(--?)(.+)$/s.exec(word) ?? [];
  if (dashes === undefined) return undefined;

  const [head = '', value] = parser === 'basic' ? [text] : text.split(/=(.*)/s);
  const exactMatch = findOption(options, head);
  const prefixMatches =
    parser === 'default' ? options.filter(({ long }) => long?.startsWith(head)) : [];
  if (!exactMatch && prefixMatches.length > 1) {
    const names = prefixMatches.map(({ long }) => `'${long}'`).join(', ');
    const message = `Ambiguous option: '${dashes}${head}'  (could be: ${names})`;
    throw parseError('AmbiguousOption', message);
  }

  const whole = exactMatch ?? prefixMatches[0];
  const isLongForm = dashes === '--' || (value !== undefined && head.length > 1);
  if (parser === 'default' && isLongForm && !whole?.long) return undefined;
  if (whole) return value === undefined || whole.most > 0 ? { options: [whole], value } : undefined;
  if (parser === 'basic' || dashes === '--') return undefined;

  return readShortOptions(parser, options, text);
}

function findOption(options: readonly Option[], name: string): Option | undefined {
  return options.find((option) => option.name === name || option.long === name);
}

/** Reads combined short options up to the first that takes a value. The rest of the text is that value. */
function readShortOptions(
  parser: CommandSyntax['parser'],
  options: readonly Option[],
  text: string,
): ParsedWord | undefined {
  const letters = [...text].map((letter) => findOption(options, letter));
  const last = letters.findIndex((letter) => letter === undefined || letter.most > 0);
  const joined = last < 0 ? letters : letters.slice(0, last + 1);
  if (!joined.every((option) => option !== undefined)) return undefined;
  if (parser === 'gnu' && last !== 0) return undefined;
  return { options: joined, value: [...text].slice(joined.length).join('') || undefined };
}

/** Formats the help text: one line per option, sorted by name. */
export function optionHelp(options: OptionTable): string {
  const key = (form: string) => form.replace(/^-+/, '').toLowerCase();
  const forms = Object.keys(options).sort((a, b) => (key(a) < key(b) ? -1 : 1));
  const width = Math.max(...forms.map((form) => form.length)) + 3;
  return forms.map((form) => ` ${form.padEnd(width)}${options[form]}\n`).join('');
}
