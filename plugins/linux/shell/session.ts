/**
 * The shell of one terminal. It keeps its directory, variables, jobs and `$?` between calls to `run`, and
 * behaves like an interactive bash (job notices, no line numbers, Ctrl-C), but prints no prompt.
 */

import type { System, TypedLine } from '../../../core/plugin/index.ts';
import { newShell } from './interpreter.ts';
import { ExitShell, Jump } from './jumps.ts';
import { DEFAULT_PROMPT, expandPrompt } from './prompt.ts';
import { runText } from './run-text.ts';
import type { Shell } from './shell.ts';
import { readStartFiles, setUpVariables } from './start.ts';
import { OWN_STREAMS, type Streams, TextInput, writeTo } from './streams.ts';

/** Every command gets the whole of `stdin` as its input. `env` and `dir` apply to this call only. */
export interface RunOptions extends Partial<Pick<TypedLine, 'stdin' | 'env' | 'dir'>> {
  readonly stopOnError?: boolean;
  /** Called with each line before it runs, and with its prompt. */
  readonly onLine?: (prompt: string, text: string) => void;
}

export class ShellSession {
  readonly shell: Shell;
  /** The exit code of the session after `exit`. */
  exited: number | undefined;

  constructor(sys: System) {
    this.shell = newShell(sys);
    this.shell.interactive = true;
    setUpVariables(this.shell);
    if (this.shell.variables.get('PS1') === undefined) {
      this.shell.variables.set('PS1', DEFAULT_PROMPT);
    }
  }

  /** Reads the start-up files: /etc/profile and ~/.profile, or ~/.bashrc. */
  async start(isLogin: boolean): Promise<void> {
    try {
      await readStartFiles(this.shell, isLogin ? 'login' : 'interactive');
    } catch (error) {
      if (error instanceof ExitShell) this.exited = error.code;
      else if (!(error instanceof Jump)) throw error;
    }
  }

  /** Runs a command text of one or more lines. Output goes to the shell's own streams. */
  async run(text: string, options: RunOptions = {}): Promise<number> {
    const { shell } = this;
    const { sys, variables } = shell;
    const { dir, env = {} } = options;
    const home = sys.cwd;
    const before = Object.keys(env).map((name) => ({
      name,
      value: variables.get(name),
      exported: variables.isExported(name),
    }));
    for (const [name, value] of Object.entries(env)) variables.export(name, value);
    const streams: Streams =
      options.stdin === undefined
        ? OWN_STREAMS
        : { ...OWN_STREAMS, stdin: { from: 'text', text: new TextInput(options.stdin) } };
    const code = await this.runIn(text, streams, options);
    for (const { name, value, exported } of before) {
      if (value === undefined) variables.unset(name);
      else variables.set(name, value);
      if (!exported) variables.unexport(name);
    }
    if (dir !== undefined) this.enter(home);
    for (const line of shell.jobs.report(sys, true)) sys.stderr.write(`${line}\n`);
    return code;
  }

  /** The prompt before the next line: `root@m1:~# `. */
  prompt(): string {
    const { sys, variables } = this.shell;
    return expandPrompt(variables.get('PS1') ?? '', {
      user: variables.get('USER') ?? 'root',
      host: sys.host.name,
      cwd: sys.cwd,
      home: variables.get('HOME') ?? '/root',
    });
  }

  private async runIn(text: string, streams: Streams, options: RunOptions): Promise<number> {
    const { shell } = this;
    const { dir, stopOnError, onLine } = options;
    if (dir !== undefined) {
      const { disk } = shell.sys;
      if (!disk.exists(dir) || disk.stat(dir).kind !== 'directory') {
        const reason = disk.exists(dir) ? 'Not a directory' : 'No such file or directory';
        writeTo(shell.sys, streams.stderr, `bash: cd: ${dir}: ${reason}\n`);
        return 1;
      }
      this.enter(dir);
    }
    try {
      return await runText(shell, text, streams, {
        stopOnError,
        onLine: (line) => {
          if (shell.variables.get('HISTSIZE') !== '0') shell.history.push(line);
          onLine?.(this.prompt(), line);
        },
      });
    } catch (error) {
      if (!(error instanceof Jump)) throw error;
      if (error instanceof ExitShell) this.exited = error.code;
      shell.status = error.code;
      return error.code;
    }
  }

  private enter(directory: string): void {
    this.shell.sys.cwd = directory;
    this.shell.variables.set('PWD', directory);
  }
}
