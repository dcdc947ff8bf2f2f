/**
 * Runs a simple command: expands words, opens redirections, then runs a builtin in-process or spawns a program.
 * A command in a pipeline or in the background gets a copy of the shell's state, because bash forks first.
 */

import type { Child } from '../../../core/plugin/index.ts';
import { NotModelled, strerror } from '../lib/errors.ts';
import { singleQuoted } from '../lib/quotes.ts';
import { expandAlias, runExpandedAlias } from './aliases.ts';
import { type Assignment, plainText, quotedWord, type SimpleCommand, type Word } from './ast.ts';
import type { Builtin } from './builtins/builtin.ts';
import { BUILTINS } from './builtins/index.ts';
import { shellFunction } from './builtins/scope.ts';
import { DECLARATIONS } from './command-parser.ts';
import { launch } from './execute.ts';
import { type Expander, ExpansionFailure } from './expander.ts';
import { fork, forkFailure } from './fork.ts';
import { launching, reportShellGap } from './launch-context.ts';
import { openRedirects, RedirectFailure } from './redirects.ts';
import type { Shell } from './shell.ts';
import { NeedsFork, OWN_STREAMS, type Streams, writeTo } from './streams.ts';
import { expandElements, expandValue } from './updates.ts';
import type { Variables } from './variables.ts';

interface Prepared {
  readonly argv: readonly string[];
  readonly assignments: readonly (readonly [string, string])[];
  readonly streams: Streams;
}

export async function runSimple(
  shell: Shell,
  command: SimpleCommand,
  streams: Streams,
): Promise<number> {
  shell.substitutionStatus = undefined;
  const other = expandAlias(shell, command);
  if (other)
    return runExpandedAlias(shell, other, (script) => shell.runner.runScript(script, streams));
  const prepared = await prepare(shell, command, streams, shell.variables);
  const { argv } = prepared;
  if (shell.options.has('xtrace')) trace(shell, prepared);
  const [word] = argv;
  if (word === undefined) return shell.substitutionStatus ?? 0;
  const body = shell.functions.get(word);
  const builtin = body ? shellFunction(body) : BUILTINS.get(word);
  if (builtin) {
    const status = await runBuiltin(shell, builtin, prepared, command);
    for (const array of command.arrays ?? []) {
      await assignArray(shell, shell.variables, shell.runner.expander(), array);
    }
    return status;
  }
  const child = launchPrepared(shell, prepared, command, shell.variables);
  if (typeof child === 'number') return child;
  return shell.runner.waitFor([child], prepared.streams, command);
}

/** Prints the `set -x` trace of a command and its assignments. */
function trace(shell: Shell, { argv, assignments }: Prepared): void {
  const set = assignments.map(([name, value]) => `${name}=${quoted(value)}`);
  const lines = argv.length === 0 ? set : [...set, argv.map(quoted).join(' ')];
  const text = lines.map((line) => `${shell.variables.get('PS4') ?? '+ '}${line}\n`).join('');
  writeTo(shell.sys, OWN_STREAMS.stderr, text);
}

function quoted(word: string): string {
  return /^[\w@%+=:,./~^-]+$/.test(word) ? word : singleQuoted(word);
}

/** Starts a simple command in a separate process, for pipelines and `&`. */
export async function startSimple(
  shell: Shell,
  command: SimpleCommand,
  streams: Streams,
): Promise<Child> {
  const other = expandAlias(shell, command);
  if (other) return fork(shell, other.script, streams);
  const variables = shell.variables.copy();
  let prepared: Prepared;
  try {
    prepared = await prepare(shell, command, streams, variables);
  } catch (error) {
    if (!(error instanceof RedirectFailure) && !(error instanceof ExpansionFailure)) throw error;
    shell.complain(streams, error.message, command.line);
    return forkFailure(shell, 1, streams);
  }
  const [word] = prepared.argv;
  const inFork = () => {
    const words = prepared.argv.map(quotedWord);
    const assignments = prepared.assignments.map(([name, value]) => ({
      name,
      value: quotedWord(value),
    }));
    return fork(shell, { ...command, words, assignments, redirects: [] }, prepared.streams);
  };
  if (word === undefined || shell.functions.has(word) || BUILTINS.has(word)) return inFork();
  if (shell.options.has('xtrace')) trace(shell, prepared);
  let child: Child | number;
  try {
    child = launchPrepared(shell, prepared, command, variables);
  } catch (error) {
    // Forks if the shell's own output must go into a pipe, as the error does in `nosuch 2>&1 | less`.
    if (error instanceof NeedsFork) return inFork();
    if (!(error instanceof NotModelled)) throw error;
    shell.complain(streams, error.record(shell.sys, 'bash'), command.line);
    child = 2;
  }
  return typeof child === 'number' ? forkFailure(shell, child, prepared.streams) : child;
}

async function prepare(
  shell: Shell,
  command: SimpleCommand,
  streams: Streams,
  variables: Variables,
): Promise<Prepared> {
  const expander = shell.runner.expander(variables, streams.stdin);
  const argv = await expandWords(shell, expander, command.words);
  let open: Streams;
  try {
    open = await openRedirects(shell, command.redirects, streams, expander);
  } catch (error) {
    if (error instanceof RedirectFailure)
      reportShellGap(shell, streams, { kind: 'redirect', argv });
    throw error;
  }
  const assignments: [string, string][] = [];
  for (const assignment of command.assignments) {
    const { name, value, appends } = assignment;
    if (assignment.elements || assignment.index) {
      await assignArray(shell, variables, expander, assignment);
      continue;
    }
    const added = await expandValue(shell, expander, name, value);
    const text = appends ? `${variables.get(name) ?? ''}${added}` : added;
    assignments.push([name, text]);
    // Without a command, assignments persist, and `A=1 B=$A` sees A.
    if (argv.length === 0) variables.set(name, text);
  }
  return { argv, assignments, streams: open };
}

async function assignArray(
  shell: Shell,
  variables: Variables,
  expander: Expander,
  { name, value, appends, index, elements }: Assignment,
): Promise<void> {
  if (elements) {
    variables.setArray(
      name,
      await expandElements(shell, expander, name, elements),
      appends === true,
    );
    return;
  }
  const at = Number(await expander.number(index ?? { parts: [] }));
  const text = await expander.text(value, { assignment: true });
  const before = appends
    ? variables.elements(name).find(([index]) => index === at)?.[1]
    : undefined;
  variables.setElement(name, at, (before ?? '') + text);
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
    const [part] = word.parts;
    const name = part?.kind === 'text' && /^([A-Za-z_]\w*)\+?=/.exec(part.text)?.[1];
    if (name) argv.push(await expandValue(shell, expander, name, word));
    else argv.push(...(await expander.fields([word])));
  }
  return argv;
}

function launchPrepared(
  shell: Shell,
  { argv, assignments, streams }: Prepared,
  command: SimpleCommand,
  variables: Variables,
): Child | number {
  const environment = variables.environment();
  for (const [name, value] of assignments) environment.set(name, value);
  const search = new Map(assignments).get('PATH') ?? variables.get('PATH');
  const written = [...variables.scenarioNames(), ...assignments.map(([name]) => name)];
  return launching(
    shell,
    written,
    streams,
    () => launch(shell, argv, environment, search, streams, command.line),
    command.redirects,
  );
}

/** Assignments before a builtin apply only while it runs. */
async function runBuiltin(
  shell: Shell,
  builtin: Builtin,
  { argv, assignments, streams }: Prepared,
  command: SimpleCommand,
): Promise<number> {
  const [name = '', ...args] = argv;
  const restoreVariables = shell.variables.exportTemporarily(assignments);
  const fail = (code: number, message: string) => {
    shell.complain(streams, `${name}: ${message}`, command.line);
    return code;
  };
  try {
    return await builtin({
      shell,
      name,
      args,
      streams,
      line: command.line,
      print: (text) => writeTo(shell.sys, streams.stdout, text),
      fail,
      usage: (text) => writeTo(shell.sys, streams.stderr, `${name}: usage: ${text}\n`),
    });
  } catch (error) {
    if (error instanceof NotModelled) return fail(2, error.record(shell.sys, name));
    return fail(1, `write error: ${strerror(error)}`);
  } finally {
    restoreVariables();
  }
}
