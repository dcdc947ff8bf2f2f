/**
 * Types commands into the terminals of hosts and collects their output.
 *
 * A `TypedCommand` is created for each line or key that is sent, and the host's events fill it in by `id`. It has
 * settled once it has exited or waits for input. A gap is something that the simulated host could not do for a command,
 * such as run a missing program (core/simulator/host/records/gaps.ts).
 */

import type { Rewrite } from '../../result/result.ts';
import type { CommandResult, ScreenPart } from '../../result/step.ts';
import {
  MAIN_TERMINAL,
  originalTerminal,
  overlappingTerminal,
  type TerminalInput,
} from '../../simulator/host/control/control.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import {
  annotateGap,
  type GapOrigin,
  type ReportedGap,
} from '../../simulator/host/records/gaps.ts';
import type { TypedLine } from '../../simulator/host/system.ts';
import type { EventRef, RecordOf, TraceRecord } from '../../simulator/kernel/trace.ts';
import type { StepScope } from '../step-scope.ts';
import type { TimelineHost } from '../timeline.ts';
import type { ObservedCluster } from '../view/observed-cluster.ts';
import { CommandGaps } from './command-gaps.ts';

export interface TypedCommand {
  readonly id: number;
  readonly host: string;
  readonly terminal: string;
  readonly text: string;
  readonly startedAt: number;
  readonly output: ScreenPart[];
  /** Whether the output starts on the same line as a prompt, in which case its first newline is hidden. */
  readonly behindPrompt: boolean;
  /** The unmodelled features that the command's processes, or any daemon, rejected while the command ran. */
  readonly refused: Set<string>;
  readonly gaps: CommandGaps;
  /** Set while a program waits for keyboard input. */
  waits: InputWait | undefined;
  /** The exit code. Set once the command has exited and the shell is ready for the next line. */
  exit: number | undefined;
  endedAt: number;
  /** The event at which the command exited or began to wait for input. */
  ended: EventRef | undefined;
  /** Whether the host had no power when the command was typed, or lost it before the command ended. */
  lostPower: boolean;
  /** In a named terminal: the state after each change, for a step whose window opened before it began. */
  readonly history: CommandState[];
}

export interface CommandState extends Pick<TypedCommand, 'output' | 'waits' | 'exit'> {
  readonly time: number;
}

export interface InputWait {
  readonly program: string;
  readonly prompt: string;
}

/** The input, environment and working directory for one command line. */
export interface CommandOptions {
  readonly stdin?: string | undefined;
  readonly env?: Readonly<Record<string, string>>;
  readonly dir?: string | undefined;
  readonly place?: TypedLine['place'];
  /** Whether Quorate wrote the command. */
  readonly isGenerated?: boolean;
  readonly isInBuiltInStage?: boolean;
  /** The id of a command that this one repeats, in the directory in which that one began. */
  readonly repeats?: number;
}

/** How long a command may run if its step sets no limit. It is longer than the usual retries of Hadoop's clients. */
export const PATIENCE_US = 3_600_000_000;

export class Commands {
  private readonly typed = new Map<number, TypedCommand>();
  /** The latest command of each terminal, by `host/terminal`. */
  private readonly latest = new Map<string, TypedCommand>();
  /** Who has started each ssh session. For a session within a session, it is who has started the outer one. */
  private readonly sessionOrigins = new Map<string, GapOrigin & { readonly lane: number }>();
  private nextId = 1;

  constructor(
    private readonly timeline: TimelineHost,
    private readonly view: Pick<ObservedCluster, 'isPowered' | 'hostOf'>,
    /** With `-u`: collects the updates for transcripts whose output differs. */
    readonly rewrites?: Rewrite[],
    onScreen: (text: string) => string = (text) => text,
  ) {
    timeline.on(EVENT_KIND.output, ({ data }) => {
      const command = this.typed.get(data.id);
      if (!command) return;
      appendOutput(command.output, { ...data, text: onScreen(data.text) });
      this.recordState(command);
    });
    timeline.on(EVENT_KIND.waits, (record) => {
      const command = this.typed.get(record.data.id);
      if (!command) return;
      const prompt = textIn(command.output).split('\n').at(-1) ?? '';
      command.waits = { program: record.data.program, prompt };
      settle(command, record);
      this.recordState(command);
    });

    timeline.on(EVENT_KIND.lineEnded, (record) => {
      const command = this.typed.get(record.data.id);
      if (!command) return;
      command.exit = record.data.code;
      command.lostPower = !view.isPowered(command.host);
      settle(command, record);
      this.recordState(command);
    });
    timeline.on(EVENT_KIND.refused, (record) => this.noteRefusal(record));
    timeline.onGap = (lane, gap) => this.addGap(lane, gap);
  }

  /** Attributes a gap to a typed command, or to the daemon or workload whose ssh session has met it. */
  private addGap(lane: number, gap: ReportedGap): void {
    const origin =
      'session' in gap.owner ? this.sessionOrigins.get(gap.owner.session) : { ...gap, lane };
    if (!origin) return;

    const { owner, command } = origin;
    const isStatusTested = gap.isStatusTested || origin.isStatusTested;
    if (gap.kind === 'session') this.sessionOrigins.set(gap.session, { ...origin, isStatusTested });
    else if ('program' in owner) annotateGap(this.timeline.lane, owner.program, gap);
    else if ('terminal' in owner) {
      // If the gap's command has exited, the gap is from its background job, and still belongs to it. Otherwise that
      // command may be a nested shell that runs what later steps type, so use the terminal's latest command.
      const starter = this.typed.get(command);
      const current = this.latest.get(terminalKey(this.view.hostOf(origin.lane), owner.terminal));
      const responsible = starter?.exit === undefined ? current : starter;
      responsible?.gaps.add({ ...gap, isStatusTested });
    }
  }

  private recordState({ terminal, history, output, waits, exit }: TypedCommand): void {
    if (originalTerminal(terminal) === MAIN_TERMINAL) return;
    history.push({ time: this.timeline.now, output: [...output], waits, exit });
  }

  /** Adds an unmodelled feature to the command running in the event's terminal, or to all running commands. */
  private noteRefusal({ lane, data }: RecordOf<'process/refused'>): void {
    for (const command of this.typed.values()) {
      if (command.exit !== undefined) continue;
      const isInSameTerminal =
        data.terminal === command.terminal && lane === this.timeline.laneOf(command.host);
      if (isInSameTerminal || data.terminal === '') command.refused.add(data.name);
    }
  }

  type(host: string, text: string, terminal = MAIN_TERMINAL, options: CommandOptions = {}) {
    const { stdin = null, env = {}, dir = null, place } = options;
    const id = this.nextId++;
    const line = {
      terminal,
      id,
      text,
      stdin,
      env,
      dir,
      ...(place && { isInBranch: true as const, place }),
      ...(options.repeats && { repeats: options.repeats }),
      ...(options.isGenerated && { isGenerated: true as const }),
      ...(options.isInBuiltInStage && { isInBuiltInStage: true as const }),
    };
    this.timeline.send(host, { verb: 'type', ...line });
    return this.track({ id, host, terminal, text });
  }

  /** Types the command of a step that names no terminal. In a parallel branch, it does not wait for other commands. */
  typeFor(scope: StepScope, host: string, text: string, options: CommandOptions = {}) {
    const { terminal = MAIN_TERMINAL, branches } = scope;
    if (!branches) return this.type(host, text, terminal, options);
    let freeTerminal = terminal;
    for (let number = 2; this.isBusy(host, freeTerminal); number++)
      freeTerminal = overlappingTerminal(terminal, number);
    return this.type(host, text, freeTerminal, {
      ...options,
      place: { step: scope.path, branches },
    });
  }

  private isBusy(host: string, terminal: string): boolean {
    const command = this.latest.get(terminalKey(host, terminal));
    return command !== undefined && command.exit === undefined;
  }

  input(host: string, terminal: string, input: TerminalInput): TypedCommand {
    const id = this.nextId++;
    this.timeline.send(host, { verb: 'input', terminal, id, input });
    return this.track({ id, host, terminal, text: 'line' in input ? input.line : input.key });
  }

  /** Starts a new record that collects any further output of the earlier command `before`. */
  listen(before: TypedCommand): TypedCommand {
    const { id, host, terminal, waits, exit, lostPower } = before;
    const prompt = waits?.prompt ?? '';
    const behindPrompt = prompt !== '' && textIn(before.output).endsWith(prompt);
    const isStillBehindPrompt = before.behindPrompt && before.output.length === 0;
    const next = this.track({ id, host, terminal, text: '' }, behindPrompt || isStillBehindPrompt);
    Object.assign(next, { waits, exit, lostPower, gaps: before.gaps, endedAt: this.timeline.now });
    this.recordState(next);
    return next;
  }

  private track(
    identity: Pick<TypedCommand, 'id' | 'host' | 'terminal' | 'text'>,
    behindPrompt = false,
  ): TypedCommand {
    const command: TypedCommand = {
      ...identity,
      startedAt: this.timeline.now,
      output: [],
      behindPrompt,
      refused: new Set(),
      gaps: new CommandGaps(),
      waits: undefined,
      exit: undefined,
      endedAt: 0,
      ended: undefined,
      lostPower: false,
      history: [],
    };
    this.typed.set(command.id, command);
    this.latest.set(terminalKey(command.host, command.terminal), command);
    return command;
  }
}

function terminalKey(host: string, terminal: string): string {
  return `${host}/${terminal}`;
}

const SETTLING_KINDS: ReadonlySet<string> = new Set([EVENT_KIND.lineEnded, EVENT_KIND.waits]);

/** Resolves with true when the command exits or waits for keyboard input, or with undefined at the deadline. */
export function untilExitOrPrompt(
  timeline: TimelineHost,
  command: TypedCommand,
  deadline?: number,
) {
  const settled = () => (command.exit !== undefined || command.waits ? true : undefined);
  return timeline.until(settled, deadline, SETTLING_KINDS);
}

function settle(command: TypedCommand, { time, lane, sequence }: TraceRecord): void {
  command.endedAt = time;
  command.ended = { lane, sequence };
}

function appendOutput(output: ScreenPart[], part: ScreenPart): void {
  const last = output.at(-1);
  if (part.stream === 'typed') {
    output.push({ stream: 'typed', prompt: part.prompt, text: part.text });
  } else if (last?.stream === part.stream) {
    output[output.length - 1] = { ...last, text: last.text + part.text };
  } else output.push({ stream: part.stream, text: part.text });
}

/** Returns a command's output, minus any pending input prompt and the newline that follows an answered prompt. */
export function visibleOutput(command: TypedCommand, stream?: 'stdout' | 'stderr'): string {
  return textIn(visibleParts(command), stream);
}

function textIn(parts: readonly ScreenPart[], stream?: string): string {
  return parts
    .filter((part) => (stream ? part.stream === stream : part.stream !== 'typed'))
    .map(({ text }) => text)
    .join('');
}

function visibleParts({ output, waits, behindPrompt }: TypedCommand): ScreenPart[] {
  const parts = [...output];
  const editPart = (at: number, change: (text: string) => string) => {
    const part = parts[at];
    if (part && part.stream !== 'typed') parts[at] = { ...part, text: change(part.text) };
  };
  const prompt = waits?.prompt ?? '';
  if (prompt !== '' && parts.at(-1)?.text.endsWith(prompt)) {
    editPart(parts.length - 1, (text) => text.slice(0, -prompt.length));
  }
  if (behindPrompt) editPart(0, (text) => text.replace(/^\n/, ''));
  return parts.filter((part) => part.stream === 'typed' || part.text !== '');
}

/** Builds the result for reports. `before` has earlier output of the terminal, which is prepended. */
export function commandResult(
  command: TypedCommand,
  attempts: number,
  before?: TypedCommand,
): CommandResult {
  const { host, text } = command;
  const terminal = originalTerminal(command.terminal);

  return {
    host,
    terminal: terminal === MAIN_TERMINAL ? undefined : terminal,
    prompt: `root@${host}:~# `,
    text,
    output: [...(before ? visibleParts(before) : []), ...visibleParts(command)],
    exit: command.exit,
    ...(command.refused.size > 0 && { notModelled: [...command.refused] }),
    startMs: command.startedAt / 1_000,
    endMs: command.endedAt / 1_000,
    attempts,
  };
}
