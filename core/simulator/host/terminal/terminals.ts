/**
 * The terminals of a host, each with a permanent shell. All input and output is traced.
 *
 * `type` queues a command line. The shell takes it with `next`, echoes it with `typed`, and reports its exit status with
 * `ended` (see `serve`).
 *
 * A command that overlaps with another in `main` runs in a guest terminal, such as `main#2`, whose `original` is `main`.
 * A guest has its own shell process, which works on the original's `shellState` and cannot outlive the original's shell.
 */

import { pastLimit } from '../../../base/errors/limits.ts';
import type { TerminalOutput } from '../../kernel/events.ts';
import { isZeros } from '../../kernel/zeros.ts';
import { type HostCommand, originalTerminal, type TerminalInput } from '../control/control.ts';
import { type Host, loginEnvironment, type ShellTerminal } from '../host.ts';
import { ENVIRONMENT_CHANGED, EVENT_KIND } from '../kinds.ts';
import type { Process } from '../process/process.ts';
import { type Sink, type Source, toBytes } from '../process/streams.ts';
import { type Caveat, recordRefusal } from '../records/caveat.ts';
import { ProgramError, type Terminal, type TypedLine } from '../system.ts';
import { Keyboard } from './keyboard.ts';

const SHELL = 'bash';

const fromUtf8 = new TextDecoder();

export class HostTerminal implements ShellTerminal {
  shell: Process | undefined;
  private keyboard = this.newKeyboard();
  private queuedLines: TypedLine[] = [];
  private runningLine: TypedLine | undefined;
  /** The id of the latest input, whether to the shell or to a program. Output is attributed to this id. */
  private lastInputId = 0;
  /** The ids of the lines that Quorate wrote. */
  private readonly generatedLineIds = new Set<number>();
  private readonly stageLineIds = new Set<number>();
  /** Where the shell was when each line was typed. */
  private readonly directoriesByLine = new Map<number, string | undefined>();
  private lastScreenLine = '';
  /** The last line of the screen when a program began to wait for input. */
  private prompt = '';
  /** The number of zero bytes that the current command has printed. */
  private printedZeros = 0;
  /** Resolves the `next` call of the shell. Set only while the shell waits for a line. */
  private deliverLine: ((line: TypedLine) => void) | undefined;
  /** The state that overlapping commands work on. Only the shell knows its content. */
  private shellState: object | undefined;
  /** The terminals whose commands share this shell at the moment, or wait for it to start. */
  private readonly guests = new Set<HostTerminal>();
  /** Whether there has been a guest since the latest line began. */
  private hasOverlapped = false;

  /** @param original the terminal whose shell this one shares, with a process for each command */
  constructor(
    private readonly machine: Host,
    readonly name: string,
    private readonly original?: HostTerminal,
  ) {}

  type(line: Extract<HostCommand, { verb: 'type' }>): void {
    if (this.original) this.original.admit(this);
    else if (!this.shell?.alive) this.open();

    const { id, text, stdin, env, isInBranch, place, repeats = 0 } = line;
    const owner = this.original ?? this;
    const dir = line.dir ?? owner.directoriesByLine.get(repeats);
    owner.directoriesByLine.set(id, owner.shell?.workingDirectory?.());

    if (line.isGenerated) this.generatedLineIds.add(id);
    if (line.isInBuiltInStage) this.stageLineIds.add(id);
    this.queuedLines.push({
      id,
      text,
      stdin: stdin ?? undefined,
      env,
      dir,
      isInBranch,
      place,
    });
    this.dispatchLine();
  }

  /** Input for the foreground program, or for the next program that reads. */
  input(id: number, input: TerminalInput): void {
    this.lastInputId = id;
    const text = 'line' in input ? input.line : input.key;
    this.emitOutput({ stream: 'typed', text, prompt: this.prompt });
    this.lastScreenLine = '';
    if ('line' in input) this.keyboard.type(toBytes(`${text}\n`));
    else if (input.key === '^D') this.keyboard.endInput();
    // The shell passes Ctrl-C to the foreground program.
    else if (this.shell) this.machine.table.signal(this.shell, 'INT');
  }

  get source(): Source {
    return this.keyboard;
  }

  sink(stream: 'stdout' | 'stderr'): Sink {
    return {
      write: (data) => {
        const bytes = toBytes(data);
        if (isZeros(bytes)) this.countZeros(bytes.length);
        const text = fromUtf8.decode(bytes);
        this.emitOutput({ stream, text });
        const newline = text.lastIndexOf('\n');
        this.lastScreenLine = newline < 0 ? this.lastScreenLine + text : text.slice(newline + 1);
      },
      close: () => {},
    };
  }

  /** Returns the shell's side of the terminal. */
  serve(process: Process): Terminal {
    return {
      name: originalTerminal(this.name),
      share: (state) => {
        this.shellState = state;
      },
      sharedState: this.original?.shellState,
      hasOverlapped: () => this.original !== undefined || this.hasOverlapped,
      exitOf: (pid) => {
        const job = this.machine.table.living.get(pid);
        return job && this.machine.table.exitOf(job, process);
      },
      next: () => {
        process.enterSyscall('read');
        return this.machine.promise(process, (resolve) => {
          this.deliverLine = resolve;
          this.dispatchLine();
          this.openGuests();
        });
      },
      typed: (line, prompt, text, pid = process.pid) => {
        (this.machine.table.living.get(pid) ?? process).enterSyscall('write');
        this.lastInputId = line.id;
        process.launchContext = {
          ...process.launchContext,
          command: line.id,
          isGenerated: this.generatedLineIds.has(line.id),
          isInBuiltInStage: this.stageLineIds.has(line.id),
        };
        this.emitOutput({ stream: 'typed', text, prompt });
        this.lastScreenLine = '';
      },
      ended: (_, code, prompt, hasNewEnvironment) => {
        process.enterSyscall('write');
        this.runningLine = undefined;
        const notes = hasNewEnvironment ? [ENVIRONMENT_CHANGED] : [];
        this.emitLineEnded(this.lastInputId, code, prompt, notes);
      },
    };
  }

  /** Handles the shell's exit by reporting the current and all queued command lines as finished. */
  shellEnded(code: number): void {
    const unfinishedIds = this.queuedLines.map(({ id }) => id);
    if (this.runningLine) unfinishedIds.unshift(this.lastInputId);
    this.runningLine = undefined;
    this.deliverLine = undefined;
    this.queuedLines = [];
    this.shell = undefined;
    this.shellState = undefined;
    this.original?.guests.delete(this);
    for (const id of unfinishedIds) this.emitLineEnded(id, code);

    for (const guest of [...this.guests]) {
      if (guest.shell) this.machine.table.end(guest.shell, { code });
      else guest.shellEnded(code);
    }
  }

  private admit(guest: HostTerminal): void {
    if (!this.shell?.alive) this.open();
    this.guests.add(guest);
    this.hasOverlapped = true;
    this.openGuests();
  }

  /** Guests wait until the shell has read its start-up files. */
  private openGuests(): void {
    if (!this.shellState) return;
    for (const guest of this.guests) if (!guest.shell) guest.open();
  }

  /** Limits how many NUL bytes a command may print, because the trace keeps them in memory. @throws ProgramError */
  private countZeros(bytes: number): void {
    this.printedZeros += bytes;
    const exceeded = pastLimit('printedZeros', this.printedZeros);
    if (!exceeded) return;
    this.printedZeros = 0;
    const caveat = (refused: Caveat) =>
      this.shell && this.machine.control.recordCaveat(this.shell, refused);
    throw new ProgramError(
      recordRefusal({ caveat }, 'terminal', exceeded, 'send them to a file or a pipe'),
    );
  }

  private emitOutput(output: TerminalOutput): void {
    const data = { terminal: this.name, id: this.lastInputId, ...output };
    this.machine.lane.emit(EVENT_KIND.output, data);
  }

  private newKeyboard(): Keyboard {
    return new Keyboard(this.name, (process) => {
      const { pid, program } = process;
      this.prompt = this.lastScreenLine;
      const data = { terminal: this.name, id: this.lastInputId, program: program.name };
      this.machine.lane.emit(EVENT_KIND.waits, data, pid, this.machine.audit.takeDeletion(process));
    });
  }

  private emitLineEnded(id: number, code: number, prompt = '', notes?: readonly string[]): void {
    this.machine.lane.emit(
      EVENT_KIND.lineEnded,
      { terminal: this.name, id, code, prompt },
      0,
      notes,
    );
  }

  private open(): void {
    this.keyboard = this.newKeyboard();
    this.shell = this.machine.table.start(SHELL, ['-bash'], {
      ppid: 1,
      env: loginEnvironment(this.machine.options.self.name),
      cwd: '/root',
      terminal: this,
      // Commands begin in the order in which they were typed.
      startsAtOnce: this.original !== undefined,
    });
    this.shell.launchContext = { ...this.shell.launchContext, gapOwner: { terminal: this.name } };
    this.lastScreenLine = '';
  }

  private dispatchLine(): void {
    const { deliverLine, shell } = this;
    if (!deliverLine || !shell || this.queuedLines.length === 0) return;

    const line = this.queuedLines.shift()!;
    this.deliverLine = undefined;
    this.runningLine = line;
    this.hasOverlapped = this.guests.size > 0;
    this.printedZeros = 0;
    this.lastInputId = line.id;
    this.machine.wake(shell, () => deliverLine(line));
  }
}
