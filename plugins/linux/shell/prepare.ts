/** What comes before a simple command runs: its words, its assignments and its redirections, in this order. */

import { reportGap } from '../../../core/plugin/internal.ts';
import { assignArray } from './array-assignment.ts';
import { readAssignment } from './assignment-parser.ts';
import { plainText, quotedWord, type SimpleCommand, type Word } from './ast.ts';
import { DECLARATIONS } from './command-parser.ts';
import type { Expander } from './expander.ts';
import { openRedirects, RedirectFailure } from './redirects.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';
import { expandValue } from './updates.ts';
import type { Variables } from './variables.ts';

export interface Prepared {
  readonly argv: readonly string[];
  readonly assignments: readonly (readonly [string, string])[];
  readonly streams: Streams;
  /** `$!` before the redirections. Bash opens those of a program in its child, where `<(…)` does not change it. */
  readonly lastBackgroundPid: Shell['lastBackgroundPid'];
}

export async function prepare(
  shell: Shell,
  command: SimpleCommand,
  streams: Streams,
  variables: Variables,
): Promise<Prepared> {
  const expander = shell.runner.expander(streams, variables);
  const argv = await expandWords(shell, expander, command.words);
  const assignments = await (argv.length === 0
    ? assign(shell, command, expander, variables)
    : expandPrefix(shell, command, streams, variables));

  try {
    return {
      argv,
      assignments,
      lastBackgroundPid: shell.lastBackgroundPid,
      streams: await openRedirects(shell, command.redirects, streams, expander),
    };
  } catch (error) {
    if (error instanceof RedirectFailure) reportGap(shell.sys, { kind: 'redirect', argv });
    throw error;
  }
}

/** Without a command, assignments persist. @returns those of plain variables */
async function assign(
  shell: Shell,
  command: SimpleCommand,
  expander: Expander,
  variables: Variables,
): Promise<Prepared['assignments']> {
  const assigned: [string, string][] = [];
  for (const assignment of command.assignments) {
    const { name, value, appends } = assignment;
    if (assignment.elements || assignment.index) {
      await assignArray(shell, variables, expander, assignment);
      continue;
    }
    const added = await expandValue(shell, expander, name, value);
    const text = appends ? variables.appended(name, variables.get(name), added) : added;
    assigned.push([name, text]);
    variables.set(name, text);
  }

  return assigned;
}

/** Expands the assignments before a command. Each sees the earlier ones, as in `A=1 B=$A env`. */
async function expandPrefix(
  shell: Shell,
  command: SimpleCommand,
  streams: Streams,
  variables: Variables,
): Promise<Prepared['assignments']> {
  const assigned: [string, string][] = [];
  for (const { name, value, appends, index, elements } of command.assignments) {
    if (index || variables.has(name, 'r')) {
      shell.complain(
        streams,
        `${name}: ${index ? 'not a valid identifier' : 'readonly variable'}`,
        command.line,
      );
      continue;
    }

    const restore = variables.exportTemporarily(assigned);
    try {
      const added = await expandValue(
        shell,
        shell.runner.expander(streams, variables),
        name,
        elements ? arrayAsText(elements) : value,
      );
      assigned.push([name, appends ? variables.appended(name, variables.get(name), added) : added]);
    } finally {
      restore();
    }
  }

  return assigned;
}

/** Assignments in the arguments of `export` and `local` are expanded like assignments. */
async function expandWords(
  shell: Shell,
  expander: Expander,
  words: readonly Word[],
): Promise<string[]> {
  const first = words[0] && plainText(words[0]);
  if (!DECLARATIONS.has(first ?? '')) return expander.fields(words);

  const argv: string[] = [];
  for (const word of words) {
    const assignment = readAssignment(word);
    if (assignment && !assignment.index) {
      const { name, value, appends } = assignment;
      argv.push(`${name}${appends ? '+=' : '='}${await expandValue(shell, expander, name, value)}`);
    } else argv.push(...(await expander.fields([word])));
  }
  return argv;
}

/** Before a command, `A=(1 2)` assigns the text `(1 2)`. */
function arrayAsText(elements: readonly Word[]): Word {
  const separated = elements.flatMap((word) => [quotedWord(' '), word]).slice(1);
  return { parts: [quotedWord('('), ...separated, quotedWord(')')].flatMap(({ parts }) => parts) };
}
