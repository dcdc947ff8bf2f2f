/** The terminal of a real host: a login shell that keeps its working directory and variables between commands. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { EVENT_KIND } from '../../machine/kinds.ts';
import { type AgentRequest, SANDBOX_PATHS, type SendReport } from './protocol.ts';

type Line = Extract<AgentRequest, { verb: 'type' }>;

/** The marker that follows a command's output on both streams, with its exit code. */
const END = /\0quorate (\d+)\0/;
/** The maximum output per command, so that a command with endless output cannot exhaust memory. */
const MAX_OUTPUT_CHARS = 16_000_000;
const STREAMS = ['stdout', 'stderr'] as const;
/** Matches the line number that non-interactive bash adds to errors, and that an interactive shell would omit. */
const LINE_NUMBER = /^-bash: (?:eval: )?line \d+: /gm;

export class Shell {
  private bash: ChildProcessWithoutNullStreams | undefined;
  /** Queued command lines. The first is running. */
  private readonly lines: Line[] = [];
  private last: Line | undefined;
  private endedStreams = 0;
  private outputChars = 0;

  /** @param beforeEnd called to report a command's effects before its exit is reported */
  constructor(
    private readonly sendReport: SendReport,
    private readonly beforeEnd: () => void,
  ) {}

  type(line: Line): void {
    if (this.lines.push(line) === 1) this.run(line);
  }

  private run(line: Line): void {
    const { text, stdin, env, dir } = line;
    this.bash ??= this.open();
    this.last = line;
    this.endedStreams = 0;
    this.outputChars = 0;
    this.reportOutput('typed', text, { prompt: `root@${process.env.HOSTNAME}:~# ` });
    const input = `${SANDBOX_PATHS.run}/stdin`;
    writeFileSync(input, stdin ?? '');
    const setup = [
      ...Object.entries(env).map(([name, value]) => `export ${quoted(`${name}=${value}`)}`),
      ...(dir === null ? [] : [`cd ${quoted(dir)}`]),
    ];
    const plain = `eval ${quoted(text)}`;
    const command = setup.length === 0 ? plain : `(${[...setup, plain].join(' && ')})`;
    const end = `builtin printf '\\0quorate %d\\0' "$QUORATE_EXIT"`;
    this.bash.stdin.write(`${command} <${input}; QUORATE_EXIT=$?; ${end} >&61; ${end} >&62\n`);
  }

  private open(): ChildProcessWithoutNullStreams {
    const bash = spawn('/bin/bash', ['-s'], { argv0: '-bash', cwd: '/', detached: true });
    // Duplicate stdout and stderr for the end markers, so that `exec >file` cannot redirect the markers.
    bash.stdin.on('error', () => {}).write('shopt -s expand_aliases; cd; exec 61>&1 62>&2\n');
    for (const stream of STREAMS) {
      bash[stream].setEncoding('utf8').on('data', (text: string) => {
        const [before = '', code, after = ''] = text.split(END);
        this.reportOutput(stream, (before + after).replace(LINE_NUMBER, 'bash: '));
        if (code !== undefined && ++this.endedStreams === STREAMS.length) this.ended(Number(code));
      });
    }
    bash.on('exit', (code) => {
      this.bash = undefined;
      // Wait briefly for the shell's last output. The pipes may never close, since daemons inherit them.
      setTimeout(() => this.ended(code ?? 137), 50);
    });
    return bash;
  }

  private reportOutput(stream: string, text: string, more = {}): void {
    if (text === '' || !this.last || this.outputChars > MAX_OUTPUT_CHARS) return;
    this.outputChars += text.length;
    const { terminal, id } = this.last;
    const data = { terminal, id, stream, text, ...more };
    this.sendReport({ kind: EVENT_KIND.output, data, pid: 0 });
  }

  private ended(code: number): void {
    const line = this.lines.shift();
    if (!line) return;
    this.beforeEnd();
    const data = { terminal: line.terminal, id: line.id, code, prompt: '' };
    this.sendReport({ kind: EVENT_KIND.lineEnded, data, pid: 0 });
    if (this.lines[0]) this.run(this.lines[0]);
  }
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}
