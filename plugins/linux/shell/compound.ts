/** Compound commands: groups, subshells, `if`, `case`, loops, `[[ … ]]` and functions. */

import { compilePattern } from '../lib/glob.ts';
import { evaluateForCommand } from './arithmetic.ts';
import type { Case, Command, CountingFor, For, If, Script, While, Word } from './ast.ts';
import { evaluateCondition } from './conditional.ts';
import { fork } from './fork.ts';
import { defineFunction } from './functions.ts';
import { LoopJump } from './jumps.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';

/** Virtual time charged per loop iteration, so that an infinite loop cannot freeze the simulation. */
const ITERATION_MS = 0.01;
/** A loop that has changed no variable in this many rounds only waits. From then on it gets one round per second. */
const IDLE_ROUNDS = 10_000;

/** Runs a compound command whose redirections are already open. @returns the exit code */
export async function runCompound(
  shell: Shell,
  command: Exclude<Command, { kind: 'simple' }>,
  streams: Streams,
): Promise<number> {
  switch (command.kind) {
    case 'group':
      return shell.runner.runScript(command.body, streams);
    case 'subshell':
      return shell.runner.waitFor([fork(shell, command.body, streams)], streams, command);
    case 'if':
      return runIf(shell, command, streams);
    case 'for':
      return runFor(shell, command, streams);
    case 'while':
      return runWhile(shell, command, streams);
    case 'case':
      return runCase(shell, command, streams);
    case 'arithmetic':
      return (await numberOf(shell, streams, command.expression)) === 0n ? 1 : 0;
    case 'counting for':
      return runCountingFor(shell, command, streams);
    case 'conditional':
      return (await evaluateCondition(shell, command.condition, streams)) ? 0 : 1;
    case 'function':
      if (defineFunction(shell, command.name, command.body)) return 0;
      shell.complain(streams, `${command.name}: readonly function`, command.line);
      return 1;
  }
}

async function runCase(shell: Shell, command: Case, streams: Streams): Promise<number> {
  const value = await shell.runner.expander(streams).text(command.word, { tilde: true });
  let status = 0;
  let runsNext = false;
  for (const { patterns, body, end } of command.branches) {
    let matches = runsNext;
    for (const pattern of matches ? [] : patterns) {
      matches ||= compilePattern(
        await shell.runner.expander(streams).pattern(pattern),
        shell.options.has('nocasematch'),
      ).test(value);
    }
    if (!matches) continue;

    status = body.lines.length === 0 ? 0 : await shell.runner.runScript(body, streams);
    if (end === ';;') return status;

    runsNext = end === ';&';
  }

  return status;
}

async function runIf(shell: Shell, command: If, streams: Streams): Promise<number> {
  const { runner } = shell;
  for (const { condition, body } of command.branches) {
    const status = await runner.runCondition(() => runner.runScript(condition, streams));
    if (status === 0) return runner.runScript(body, streams);
  }
  return command.otherwise ? runner.runScript(command.otherwise, streams) : 0;
}

async function runFor(shell: Shell, command: For, streams: Streams): Promise<number> {
  const values = command.words
    ? await shell.runner.expander(streams).fields(command.words)
    : [...shell.positional];
  let status = 0;
  for (const value of values) {
    shell.variables.set(command.variable, value);
    const turn = await runIteration(shell, command.body, streams);
    status = turn.status;
    if (turn.leaves) break;
  }
  return status;
}

async function numberOf(shell: Shell, streams: Streams, expression: Word): Promise<bigint> {
  const text = await shell.runner.expander(streams).text(expression);
  return evaluateForCommand('((', text, shell.variables);
}

/** Returns a function to call in each round. It keeps a busy wait from using up the events of the run. */
function idleBrake(shell: Shell): () => Promise<void> | undefined {
  let rounds = 0;
  let last: string | undefined;
  return () => {
    if (++rounds % IDLE_ROUNDS !== 0) return undefined;
    const before = last;
    last = JSON.stringify(shell.variables.snapshot());
    if (last !== before) return undefined;
    rounds -= 1;
    return shell.sys.sleep(1_000);
  };
}

async function runCountingFor(shell: Shell, loop: CountingFor, streams: Streams): Promise<number> {
  const brake = idleBrake(shell);
  let status = 0;
  for (await numberOf(shell, streams, loop.first); ; await numberOf(shell, streams, loop.next)) {
    if ((await numberOf(shell, streams, loop.condition)) === 0n) return status;
    await brake();
    const turn = await runIteration(shell, loop.body, streams);
    shell.line = loop.line;
    status = turn.status;
    if (turn.leaves) return status;
  }
}

async function runWhile(shell: Shell, command: While, streams: Streams): Promise<number> {
  const brake = idleBrake(shell);
  let status = 0;
  for (;;) {
    await brake();
    const condition = await runIteration(shell, command.condition, streams, true);
    if (condition.leaves) return condition.status;
    if ((condition.status === 0) === command.until) return status;
    const turn = await runIteration(shell, command.body, streams);
    status = turn.status;
    if (turn.leaves) return status;
  }
}

async function runIteration(
  shell: Shell,
  body: Script,
  streams: Streams,
  isCondition = false,
): Promise<{ readonly status: number; readonly leaves: boolean }> {
  await shell.sys.sleep(ITERATION_MS);
  shell.loopDepth += 1;

  try {
    const run = () => shell.runner.runScript(body, streams);
    return { status: await (isCondition ? shell.runner.runCondition(run) : run()), leaves: false };
  } catch (error) {
    if (!(error instanceof LoopJump)) throw error;
    shell.status = 0;
    if (error.levels > 1 && shell.loopDepth > 1) throw new LoopJump(error.kind, error.levels - 1);
    return { status: 0, leaves: error.kind === 'break' };
  } finally {
    shell.loopDepth -= 1;
  }
}
