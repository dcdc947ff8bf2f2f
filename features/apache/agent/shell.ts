/**
 * A terminal of a real host: a login shell that keeps its working directory and variables between commands.
 *
 * One long-lived bash reads the command lines from a pipe. After each, it prints an end marker on stdout and stderr.
 * The line has ended when both markers have arrived, and thus all output before them. A command's own stdin is a file,
 * or the "keyboard", a FIFO that `input` writes to. If bash exits, the next line starts a new one.
 */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { singleQuoted } from '../../../core/plugin/values/shell-words.ts';
import type { TerminalInput } from '../../../core/simulator/host/control/control.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { KindAndData } from '../../../core/simulator/kernel/events.ts';
import { FifoKeyboard } from './keyboard.ts';
import type { AgentRequest, SendReport } from './protocol.ts';
import { Screen, STREAMS, type Stream } from './screen.ts';
import { restoreCommand, saveCommand } from './shell-state.ts';

export type AgentLine = Extract<AgentRequest, { verb: 'type' }>;

/** The marker that follows a command's output on both streams, with its exit code and the working directory. */
const END_MARKER = /\0quorate (\d+) ([^\0]*)\0/;
/** The marker that follows a saved state on stdout, with the working directory. */
const SAVED_MARKER = /\0quorate saved ([^\0]*)\0/;
/** The working directory, as the prompt shows it. */
const DIRECTORY = `"\${PWD/#$HOME/\\~}"`;
/** The maximum output per command, so that a command with endless output cannot exhaust memory. */
const MAX_OUTPUT_CHARS = 16_000_000;
/** Matches the line number that non-interactive bash adds to errors, and that an interactive shell would omit. */
const LINE_NUMBER = /^-bash: (?:eval: )?line \d+: /gm;
/** Duplicates stdout and stderr for the end markers, so that `exec >file` cannot redirect the markers. */
const SETUP = 'shopt -s expand_aliases; cd; exec 61>&1 62>&2\n';
/** As in an interactive shell, Ctrl-C ends the whole line and not the shell. */
const ON_INTERRUPT = `trap 'QUORATE_EXIT=130; break 999 2>/dev/null' INT\n`;
/** For how many polls a program must read the keyboard and print nothing, before it counts as waiting. */
const QUIET_POLLS = 3;
const UNSUPPORTED_EXIT_CODE = 2;
const NO_PROGRAM_EXIT_CODE = 255;
const KILLED_EXIT_CODE = 137;
const LAST_OUTPUT_WAIT_MS = 50;

export interface ShellOptions {
  readonly terminal: string;
  /** The start of the paths of the shell's own files. */
  readonly files: string;
  /** Without a keyboard, a command that has no `stdin` reads an empty input. */
  readonly hasKeyboard: boolean;
  readonly sendReport: SendReport;
  /** Called to report a command's effects before its exit is reported. */
  readonly beforeEnd: () => void;
}

/** Called before the end of a line is reported. Resolves with an error message if the line must fail. */
type EndHook = () => Promise<string | undefined>;

export class Shell {
  private bash: ChildProcessWithoutNullStreams | undefined;
  /** Queued command lines. The first is running. */
  private readonly lines: { readonly line: AgentLine; readonly onEnd?: EndHook }[] = [];
  private readonly keyboard: FifoKeyboard | undefined;
  private readonly screen = new Screen((stream, text) => this.reportOutput(stream, text));
  /** The id of the latest input, whether to the shell or to a program. Output belongs to it. */
  private lastTyped = 0;
  private directory = '~';
  private lastExit = 0;
  private endedStreams = 0;
  private outputChars = 0;
  private quietPolls = 0;
  private isWaiting = false;
  private isEnding = false;
  private onSaved = () => {};

  constructor(private readonly options: ShellOptions) {
    if (options.hasKeyboard) this.keyboard = new FifoKeyboard(`${options.files}.keyboard`);
  }

  type(line: AgentLine, onEnd?: EndHook): void {
    if (this.lines.push({ line, onEnd }) === 1) this.run(line);
  }

  input(id: number, input: TerminalInput): void {
    const text = 'line' in input ? input.line : input.key;
    this.beginInput(id, text, this.screen.prompt);
    this.screen.typed(text);
    // The program has ended since the timeline last heard of it.
    if (this.lines.length === 0) this.reportEnd(NO_PROGRAM_EXIT_CODE);
    else if ('line' in input) this.keyboard?.type(`${text}\n`);
    else if (input.key === '^D') this.keyboard?.endInput();
    else if (this.bash?.pid) process.kill(-this.bash.pid, 'SIGINT');
  }

  get isOpen(): boolean {
    return this.bash !== undefined;
  }

  /** Returns a script that recreates the state, or undefined if bash ends first. Call it between two lines. */
  async readState(): Promise<string | undefined> {
    const path = `${this.options.files}.state`;
    await new Promise<void>((resolve) => {
      this.onSaved = resolve;
      const marker = `builtin printf '\\0quorate saved %s\\0' ${DIRECTORY}`;
      this.write(`${saveCommand(path)}; { ${marker}; } >&61 2>/dev/null`);
    });
    return this.bash && readFileSync(path, 'utf8');
  }

  /** Replaces the state with one that `readState` has returned. */
  loadState(state: string): void {
    const path = `${this.options.files}.loaded`;
    writeFileSync(path, state);
    this.write(restoreCommand(path));
  }

  async applyChanges(script: string): Promise<void> {
    this.write(`eval ${singleQuoted(script)} 2>/dev/null || :`);
    // The script may have changed the directory of the prompt.
    await this.readState();
  }

  /** Ends bash without running its traps. Background jobs keep running. */
  close(): void {
    this.bash?.kill('SIGKILL');
    this.keyboard?.endInput();
  }

  /** Reports once for each input that a program has begun to wait for the next. */
  poll(): void {
    if (!this.keyboard || !this.bash?.pid) return;
    if (this.isWaiting || this.lines.length === 0) return this.screen.flush();
    const program = this.keyboard.readerIn(this.bash.pid);
    this.quietPolls = program === undefined ? 0 : this.quietPolls + 1;
    if (program === undefined || this.quietPolls < QUIET_POLLS) return;
    this.isWaiting = true;
    this.screen.flush();
    this.report({ kind: EVENT_KIND.waits, data: { ...this.currentLine, program } });
  }

  private beginInput(id: number, text: string, prompt: string): void {
    this.lastTyped = id;
    this.outputChars = 0;
    this.quietPolls = 0;
    this.isWaiting = false;
    this.report({
      kind: EVENT_KIND.output,
      data: { ...this.currentLine, stream: 'typed', text, prompt },
    });
  }

  private run({ id, text, stdin, env, dir }: AgentLine): void {
    this.bash ??= this.open();
    this.endedStreams = 0;
    this.beginInput(id, text, `root@${process.env.HOSTNAME}:${this.directory}# `);

    const setup = [
      ...Object.entries(env).map(([name, value]) => `export ${singleQuoted(`${name}=${value}`)}`),
      ...(dir === null ? [] : [`cd ${singleQuoted(dir)}`]),
    ];
    const plain = `eval ${singleQuoted(text)}`;
    const command = setup.length === 0 ? plain : `(${[...setup, plain].join(' && ')})`;

    // Restore `$?`, which printing the markers has overwritten. `&& :` keeps that from ending a shell with `set -e`.
    const restoreExitCode = this.lastExit === 0 ? '' : `(exit ${this.lastExit}) && :; `;
    const line = `${restoreExitCode}${command} <${this.inputFor(stdin)}; QUORATE_EXIT=$?`;
    // A loop that runs once gives the `break` in `ON_INTERRUPT` something to leave.
    const breakable = this.keyboard ? `for _ in once; do ${line}; done` : line;
    const printEndMarker = `builtin printf '\\0quorate %d %s\\0' "$QUORATE_EXIT" ${DIRECTORY}`;
    this.bash.stdin.write(`${breakable}; ${printEndMarker} >&61; ${printEndMarker} >&62\n`);
  }

  private write(line: string): void {
    this.bash ??= this.open();
    this.bash.stdin.write(`${line}\n`);
  }

  private inputFor(stdin: string | null): string {
    if (stdin === null && this.keyboard) {
      this.keyboard.open();
      return this.keyboard.path;
    }
    const path = `${this.options.files}.stdin`;
    writeFileSync(path, stdin ?? '');
    return path;
  }

  private open(): ChildProcessWithoutNullStreams {
    const bash = spawn('/bin/bash', ['-s'], { argv0: '-bash', cwd: '/', detached: true });
    bash.stdin.on('error', () => {}).write(SETUP + (this.keyboard ? ON_INTERRUPT : ''));
    for (const stream of STREAMS)
      bash[stream].setEncoding('utf8').on('data', (text: string) => this.onOutput(stream, text));
    bash.on('exit', (code) => {
      this.bash = undefined;
      this.directory = '~';
      this.onSaved();
      // Wait briefly for the shell's last output. The pipes may never close, since daemons inherit them.
      setTimeout(() => void this.finishLine(code ?? KILLED_EXIT_CODE), LAST_OUTPUT_WAIT_MS);
    });
    return bash;
  }

  private onOutput(stream: Stream, chunk: string): void {
    const saved = SAVED_MARKER.exec(chunk);
    if (saved) {
      this.directory = saved[1]!;
      this.onSaved();
    }

    // `split` also returns the marker's two groups. Without a marker, `before` is the whole chunk.
    const [before = '', code, directory = this.directory, after = ''] = chunk.split(END_MARKER);
    const text = (before + after).replace(SAVED_MARKER, '').replace(LINE_NUMBER, 'bash: ');
    this.directory = directory;
    this.quietPolls = 0;
    if (this.keyboard && this.outputChars <= MAX_OUTPUT_CHARS) this.screen.write(stream, text);
    else this.reportOutput(stream, text);
    if (code !== undefined && ++this.endedStreams === STREAMS.length)
      void this.finishLine(Number(code));
  }

  private reportOutput(stream: Stream, text: string): void {
    if (text === '' || this.outputChars > MAX_OUTPUT_CHARS) return;
    this.outputChars += text.length;
    this.report({ kind: EVENT_KIND.output, data: { ...this.currentLine, stream, text } });
  }

  private async finishLine(ownCode: number): Promise<void> {
    const [running] = this.lines;
    if (!running || this.isEnding) return;

    this.isEnding = true;
    const error = running.onEnd && (await running.onEnd());
    this.isEnding = false;
    this.lines.shift();
    if (error) this.reportOutput('stderr', `${error}\n`);

    const code = error ? UNSUPPORTED_EXIT_CODE : ownCode;
    this.lastExit = this.bash ? code : 0;
    this.screen.flush();
    this.options.beforeEnd();
    this.reportEnd(code);
    if (this.lines[0]) this.run(this.lines[0].line);
  }

  private reportEnd(code: number): void {
    this.report({ kind: EVENT_KIND.lineEnded, data: { ...this.currentLine, code, prompt: '' } });
  }

  private get currentLine(): { terminal: string; id: number } {
    return { terminal: this.options.terminal, id: this.lastTyped };
  }

  private report(event: KindAndData): void {
    this.options.sendReport({ ...event, pid: 0 });
  }
}
