/** Finds completion candidates for any shell. Called by the scripts in `scripts.ts`. */

import type { Command, Option } from 'commander';
import { REPORTER_NAMES } from '../../../report/reporters/registry.ts';
import { readRunExecutor } from '../../flags/values.ts';
import { completeFiles } from './files.ts';
import { type CompletionCandidate, NameCompleter } from './names.ts';

const NO_FILE_NAME = /(?!)/;
const ANY_FILE_NAME = /./;
const YAML_FILE_NAME = /\.ya?ml$/i;
const FILE_WITH_LINE = /^(.+\.ya?ml):\d*$/i;
const FLAG_WITH_VALUE = /^(--[\w-]+)=(.*)$/s;
const REPORTER_WITH_FILE = /^([\w-]+)=(.*)$/s;

/** Returns the completions of the last of `words`, which may be empty. `words` are the arguments after `quorate`. */
export async function completionCandidates(
  program: Command,
  words: readonly string[],
): Promise<CompletionCandidate[]> {
  const typed = words.slice(0, -1);
  const current = words.at(-1) ?? '';
  const command = program.commands.find((candidate) => candidate.name() === typed[0]);
  if (!command) {
    if (typed.length > 0) return [];
    return withPrefix(current, [...subcommands(program), ...flagsOf(program)]);
  }

  const line = readLine(command, typed.slice(1));
  const completer = new NameCompleter(line.values);
  if (line.open) return withPrefix(current, await valuesOf(line.open, current, completer));

  const [, flag, typedValue = ''] = FLAG_WITH_VALUE.exec(current) ?? [];
  if (flag !== undefined) {
    const option = optionOf(command, flag);
    return option
      ? withPrefix(current, assigned(flag, await valuesOf(option, typedValue, completer)))
      : [];
  }
  if (current.startsWith('-')) return withPrefix(current, flagsOf(command, typed));
  return withPrefix(current, await argumentsOf(command, line.values.length, current, completer));
}

function withPrefix(
  current: string,
  candidates: readonly CompletionCandidate[],
): CompletionCandidate[] {
  return candidates.filter(({ value }) => value.startsWith(current));
}

/** Turns each value into `name=value`. */
function assigned(name: string, values: readonly CompletionCandidate[]): CompletionCandidate[] {
  return values.map(({ value, about }) => ({ value: `${name}=${value}`, about }));
}

function subcommands(program: Command): CompletionCandidate[] {
  const shown = program.commands.filter((command) => !isHidden(command));
  return shown.map((command) => ({ value: command.name(), about: command.description() }));
}

/** Whether the command is hidden. Reads a private field, since Commander has no public accessor. */
export function isHidden(command: Command): boolean {
  return (command as unknown as { readonly _hidden?: boolean })._hidden === true;
}

/** Returns the flags to offer: those not typed yet, plus repeatable ones. */
function flagsOf({ options }: Command, typed: readonly string[] = []): CompletionCandidate[] {
  const available = options.filter(({ long, short, hidden, parseArg }) => {
    // A parser with a second parameter collects values, so the flag is repeatable.
    const isRepeatable = (parseArg?.length ?? 0) > 1;
    const given = typed.some((word) => word === short || word.split('=')[0] === long);
    return !hidden && (isRepeatable || !given);
  });
  const flags = available.map(({ long, description }) => ({ value: long!, about: description }));
  return [...flags, { value: '--help', about: 'display help for command' }];
}

interface TypedLine {
  /** Positional arguments. */
  readonly values: readonly string[];
  /** The flag that expects a value next. */
  readonly open: Option | undefined;
}

function readLine(command: Command, typed: readonly string[]): TypedLine {
  const values: string[] = [];
  let pendingOption: Option | undefined;
  for (const word of typed) {
    if (pendingOption) pendingOption = undefined;
    else if (!word.startsWith('-')) values.push(word);
    else if (!word.includes('=')) {
      const option = optionOf(command, word);
      pendingOption = option?.required || option?.optional ? option : undefined;
    }
  }
  return { values, open: pendingOption };
}

function optionOf({ options }: Command, word: string): Option | undefined {
  return options.find(({ long, short }) => word === long || word === short);
}

/** Candidates for a flag's value. If the flag has no case here, its placeholder, such as `<host>`, decides. */
async function valuesOf(
  option: Option,
  current: string,
  names: NameCompleter,
): Promise<CompletionCandidate[]> {
  if (option.argChoices) return option.argChoices.map(toCandidate);

  switch (option.attributeName()) {
    case 'name':
      return names.scenarios();
    case 'tag':
      return names.tags(current.startsWith('!'));
    case 'param':
      return names.params(current);
    case 'executor':
      return ['threads', 'inline', ...(option.parseArg === readRunExecutor ? ['real'] : [])].map(
        toCandidate,
      );
    case 'reporter':
      return reporters(current);
    case 'start':
      return ['bare', 'configured', 'formatted', 'running'].map(toCandidate);
  }

  const [, placeholder = ''] = /<(.*)>/.exec(option.flags) ?? [];
  if (placeholder === 'host') return names.hosts();
  if (placeholder === 'directory') return completeFiles(current, NO_FILE_NAME);
  return placeholder === 'file' ? completeFiles(current, ANY_FILE_NAME) : [];
}

function reporters(current: string): CompletionCandidate[] {
  const [, name, file = ''] = REPORTER_WITH_FILE.exec(current) ?? [];
  return name === undefined
    ? REPORTER_NAMES.map(toCandidate)
    : assigned(name, completeFiles(file, ANY_FILE_NAME));
}

async function argumentsOf(
  { registeredArguments }: Command,
  position: number,
  current: string,
  names: NameCompleter,
): Promise<CompletionCandidate[]> {
  const last = registeredArguments.at(-1);
  const argument = registeredArguments[position] ?? (last?.variadic ? last : undefined);
  if (!argument) return [];
  if (argument.argChoices) return argument.argChoices.map(toCandidate);
  if (argument.name() === 'directory') return completeFiles(current, NO_FILE_NAME);

  const [, file] = FILE_WITH_LINE.exec(current) ?? [];
  if (file !== undefined) return names.lines(file);

  const files = completeFiles(current, YAML_FILE_NAME);
  return argument.name().includes('names') ? [...(await names.plugins()), ...files] : files;
}

function toCandidate(value: string): CompletionCandidate {
  return { value, about: '' };
}
