/**
 * Subshells: `( … )`, `$(…)`, parts of pipelines and background lists. There is no `fork`, so each
 * is a new `bash` process. It receives variables, parameters, `$?`, `$$` and the parsed command in
 * an environment variable, which it removes at start.
 */

import type { Child } from '../lib/system.ts';
import type { Command, Script } from './ast.ts';
import type { Shell, ShellOption } from './shell.ts';
import { childStreams, type Streams } from './streams.ts';
import type { VariableSnapshot } from './variables.ts';

const CARRIER = 'QUORATE_FORKED_SHELL';

export interface ForkedState {
  readonly name: string;
  readonly positional: readonly string[];
  readonly variables: VariableSnapshot;
  readonly functions: readonly (readonly [string, Command])[];
  readonly status: number;
  readonly shellPid: number;
  readonly lastBackgroundPid: number | undefined;
  /** Whether errors name the line: `x.sh: line 3: ` instead of `bash: `. */
  readonly tellsLines: boolean;
  readonly exitsOnError: boolean;
  readonly options: readonly ShellOption[];
  readonly sources: readonly string[];
  /** Only for `history | …`, since it can be long. */
  readonly history: readonly string[];
  readonly body: Script | Command;
}

export function fork(
  shell: Shell,
  body: Script | Command,
  streams: Streams,
  exitsOnError = shell.runner.endsOnFailure,
): Child {
  const state: ForkedState = {
    name: shell.name,
    positional: shell.positional,
    variables: shell.variables.snapshot(),
    functions: [...shell.functions],
    status: shell.status,
    shellPid: shell.shellPid,
    lastBackgroundPid: shell.lastBackgroundPid,
    tellsLines: shell.tellsLines && !shell.interactive,
    exitsOnError,
    options: [...shell.options],
    sources: shell.sources,
    history: 'text' in body && /^history\b/.test(body.text) ? shell.history : [],
    body,
  };
  const env = shell.variables.environment();
  env.set(CARRIER, JSON.stringify(state));
  return shell.sys.spawnProgram('bash', shell.sys.argv, {
    env,
    cwd: shell.sys.cwd,
    ...childStreams(shell.sys, streams),
  });
}

/** A child that only exits with `code`, and holds the streams of a failed command until then. */
export function forkFailure(shell: Shell, code: number, streams: Streams): Child {
  const word = (text: string) => ({ parts: [{ kind: 'quoted', text } as const] });
  const words = [word('exit'), word(String(code))];
  return fork(
    shell,
    { kind: 'simple', assignments: [], words, redirects: [], line: 0, text: '' },
    streams,
  );
}

/** Removes the state of a forked shell from its environment. @returns undefined if not forked */
export function takeForkedState(env: Map<string, string>): ForkedState | undefined {
  const text = env.get(CARRIER);
  env.delete(CARRIER);
  return text === undefined ? undefined : (JSON.parse(text) as ForkedState);
}
