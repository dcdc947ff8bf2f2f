/** Rejects or notes the subcommands and options of a real tool that are not modelled. */

import type { Text } from '../base/errors/message.ts';
import { mapValues } from '../base/util/records.ts';
import { recordRefusal } from '../simulator/host/records/caveat.ts';
import type { System } from '../simulator/host/system.ts';

export interface UnmodelledOptions {
  /** The name of the command or role in its plugin: `DFSAdmin`. */
  readonly program: string;
  /** The command as users type it: `hdfs dfsadmin`. */
  readonly tool: string;
  /** The unmodelled options, comma-separated. An entry such as `-count -t` matches only a call with both arguments. */
  readonly options: string;
  /** Default: 2. */
  readonly exitCode?: number;
}

interface Runnable {
  main(sys: System, args: readonly string[]): unknown;
}

const HELP_FLAG = /^-(help|usage)$/;

/** Splits a list that is separated by commas or newlines. */
export function splitList(text: string): readonly string[] {
  return text.trim().split(/\s*[,\n]\s*/);
}

/** Wraps commands or roles, so that they exit with an error if given an unmodelled option. */
export function rejectUnmodelledOptions<T extends Readonly<Record<string, Runnable>>>(
  unmodelled: readonly UnmodelledOptions[],
  programs: T,
): T {
  return mapValues(programs, (program, name) => {
    const programEntries = unmodelled.filter((entry) => entry.program === name);
    const main: Runnable['main'] = (sys, args) =>
      rejectIfUnmodelled(sys, programEntries, args) ?? program.main(sys, args);
    return programEntries.length === 0 ? program : { ...program, main };
  }) as T;
}

function rejectIfUnmodelled(
  sys: System,
  unmodelled: readonly UnmodelledOptions[],
  args: readonly string[],
): number | undefined {
  if (HELP_FLAG.test(args[0] ?? '')) return undefined;

  const normalizedArgs = new Set(args.map(normalizeOption));
  const isGiven = (option: string) =>
    option.split(' ').every((word) => normalizedArgs.has(normalizeOption(word)));
  for (const { tool, options, exitCode = 2 } of unmodelled) {
    const option = splitList(options).find(isGiven);
    if (option !== undefined) return sys.fail(exitCode, recordRefusal(sys, tool, option));
  }
  return undefined;
}

/** Reports a caveat for each given option that has no effect. @param lacks the caveat's text, by option name */
export function reportIgnoredOptions(
  sys: System,
  command: string,
  options: { has(name: string): boolean; value(name: string): string | undefined },
  lacks: Readonly<Record<string, Text>>,
  { isMinor = false } = {},
): void {
  for (const [name, what] of Object.entries(lacks)) {
    if (options.has(name) || options.value(name))
      sys.caveat({ notModelled: `${command} -${name}`, what, isMinor });
  }
}

/** Normalizes a long option. Tools accept one or two dashes and `=value`, and some ignore case. */
function normalizeOption(word: string): string {
  const [, name] = /^--?([^=]{2,})/.exec(word) ?? [];
  return name === undefined ? word : `-${name.toLowerCase()}`;
}
