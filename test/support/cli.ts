/**
 * The real command line: `quorate` calls it in the process of the test, which is several times
 * cheaper; `start` gives it a process of its own, for signals, pipes and terminals.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { resolve } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { vi } from 'vitest';
import type * as CommandLine from '../../cli/command-line.ts';
import { shareThreads } from './warm-threads.ts';

const MAIN = resolve('dist/cli/main.js');
const COMMAND_LINE = resolve('dist/cli/command-line.js');

/** Clears the environment variables that would change the output. */
const PLAIN = {
  NO_COLOR: '1',
  FORCE_COLOR: undefined,
  GITHUB_ACTIONS: undefined,
  GITHUB_STEP_SUMMARY: undefined,
  JENKINS_URL: undefined,
  JENKINS_HOME: undefined,
};

export interface Ended {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Started {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
  /** Resolves when stderr contains this text. */
  heard(text: string): Promise<void>;
}

/** Starts `quorate` with these arguments. With cached runs, it could end before a test's signal arrives. */
export function start(
  parameters: readonly string[],
  environment: NodeJS.ProcessEnv = {},
  cwd = '.',
): Started {
  const child = spawn(process.execPath, [MAIN, ...parameters], {
    cwd,
    env: { ...process.env, ...PLAIN, QUORATE_RUN_CACHE: 'off', ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let stdout = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (text) => {
    stdout += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text) => {
    stderr += text;
  });
  const ended = new Promise<Ended>((resolve) => {
    child.on('close', (code, signal) =>
      resolve({ code, signal, stdout, stderr: withoutSlowRunNote(stderr) }),
    );
  });
  const heard = (text: string) =>
    new Promise<void>((resolve, reject) => {
      const check = () => {
        if (stderr.includes(text)) resolve();
      };
      child.stderr.on('data', check);
      child.on('close', () =>
        reject(new Error(`it ended without \`${text}\`:\n${stdout}${stderr}`)),
      );
      check();
    });
  return { child, ended, heard };
}

let last: Promise<unknown> = Promise.resolve();

/**
 * Runs `quorate` in this process, one call at a time. Hosts run inline, which takes half the time;
 * `QUORATE_EXECUTOR: undefined` gives each host a thread.
 */
export function quorate(
  parameters: readonly string[],
  environment: NodeJS.ProcessEnv = {},
  cwd = '.',
  input = '',
): Promise<Ended> {
  const ended = last.then(() => inProcess(parameters, environment, cwd, input));
  last = ended.catch(() => {});
  return ended;
}

async function inProcess(
  parameters: readonly string[],
  environment: NodeJS.ProcessEnv,
  cwd: string,
  input: string,
): Promise<Ended> {
  const stdout = new CapturedStream();
  const stderr = new CapturedStream();
  const home = process.cwd();
  const before = signalListeners();
  const restoreEnvironment = setEnvironment({
    ...PLAIN,
    QUORATE_EXECUTOR: 'inline',
    ...environment,
  });
  const spies = [
    shareThreads(parameters[0]),
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([input]) as never),
    vi.spyOn(process, 'stdout', 'get').mockReturnValue(stdout as never),
    vi.spyOn(process, 'stderr', 'get').mockReturnValue(stderr as never),
  ];
  process.chdir(cwd);
  try {
    const { main } = (await import(COMMAND_LINE)) as typeof CommandLine;
    const code = await main(parameters);
    return { code, signal: null, stdout: stdout.text, stderr: withoutSlowRunNote(stderr.text) };
  } finally {
    process.chdir(home);
    for (const spy of spies) spy.mockRestore();
    restoreEnvironment();
    for (const [signal, listener] of signalListeners()) {
      if (!before.some(([, known]) => known === listener)) process.off(signal, listener);
    }
  }
}

/** A stream that collects its output. */
class CapturedStream extends Writable {
  text = '';

  override _write(chunk: Buffer, _: string, done: () => void): void {
    this.text += chunk;
    done();
  }
}

/** Sets variables, or deletes those that are undefined. Returns a function that restores them. */
function setEnvironment(variables: NodeJS.ProcessEnv): () => void {
  const before = Object.fromEntries(
    Object.keys(variables).map((name) => [name, process.env[name]] as const),
  );
  for (const [name, value] of Object.entries(variables)) {
    if (value === undefined) delete process.env[name];
    else process.env[name] = value;
  }
  return () => void setEnvironment(before);
}

/** Commands install signal listeners and never remove them, because their process normally exits. */
function signalListeners(): (readonly [NodeJS.Signals, () => void])[] {
  const signals: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'];
  return signals.flatMap((signal) =>
    process.listeners(signal).map((listener) => [signal, listener as () => void] as const),
  );
}

/** Whether a run gets this note depends on the speed of the machine. */
export function withoutSlowRunNote(text: string): string {
  return text.replace(/^.* note .*`--executor inline` is usually faster.*\n/gm, '');
}

/** Masks times, hashes and stack traces, which differ between machines and versions. */
export function steady(text: string): string {
  return text
    .replace(/ in \d[\w. ]*? s(?=\s)/g, ' in <time>')
    .replace(/trace [0-9a-f]{12,}/g, 'trace <hash>')
    .replace(/^ +at .*$/gm, '         at <stack>')
    .replace(/( +at <stack>\n)+/g, '         at <stack>\n');
}
