/**
 * A shell session attached to a running `quorate serve`. It has a separate terminal on every host.
 *
 * `place` is the state of the run, which is fetched again after each input. `seat` is the user's host and terminal.
 */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import type { StepAnswer } from '../../../core/runner/modes/served-controller.ts';
import type { Style } from '../../../report/text/style.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import type { ShellState } from '../../live/control/routes.ts';
import type { ColonContext, MemberCommands, ShellAction } from './colon-command.ts';
import { commandUnavailableError } from './colon-command.ts';
import { parseInput } from './colon-commands.ts';
import { colonCandidates } from './completion.ts';
import { readCommand } from './continuation.ts';
import type { ControlClient } from './control-client.ts';
import { formatHelp, formatInputError, formatRunEvent, formatStepFailure } from './format.ts';
import {
  currentPrompt,
  isProgramReadingInput,
  locationInTerminal,
  type ShellLocation,
  unusedName,
} from './location.ts';
import { InputError, type TypedStepData } from './plain-step.ts';
import { writeScenario } from './save.ts';
import type { ShellIO } from './shell-io.ts';
import { acceptingAnyExit } from './typed-step.ts';

export interface AttachedOptions {
  readonly io: ShellIO;
  readonly style: Style;
  readonly control: ControlClient;
  readonly state: ShellState;
  readonly members: MemberCommands;
}

const REAL_TIME_REASON = 'a served cluster runs in real time';
const NO_CALLS_REASON = 'a served cluster does not publish its call log';

export class AttachedSession {
  /** The exit code: 1 if a check failed, 2 for invalid input in a non-interactive session. */
  exitCode = 0;
  private place: PauseState;
  private seat: ShellLocation;
  /** This session's terminal name on each host. */
  private readonly terminalByHost = new Map<string, string>();
  private readonly steps: TypedStepData[] = [];
  private readonly usedTerminals = new Set<string>();
  /** The stack of locations that `ssh` was typed at. `exit` returns to the last one. */
  private readonly origins: ShellLocation[] = [];
  private hasQuit = false;
  private stopWaiting: () => void = () => {};

  constructor(private readonly options: AttachedOptions) {
    this.place = options.state.place;
    this.seat = this.seatAt(options.state.hosts[0]!);
  }

  async run(): Promise<void> {
    const { io, control } = this.options;
    while (!this.hasQuit) {
      try {
        const prompt = currentPrompt(this.seat, this.place);
        const forProgram = () => isProgramReadingInput(this.seat, this.place);
        const typed = await readCommand(io, prompt, forProgram);
        const action = parseInput(typed, this.seat, this.context(), io);
        if (action) await this.execute(action);
        if (!this.hasQuit) this.place = (await control.state()).place;
      } catch (error) {
        this.reportError(error);
      }
    }
  }

  /** Handles Ctrl-C during a step, by no longer waiting for the step. */
  interrupt(): void {
    if (!this.options.members.interrupt()) this.stopWaiting();
  }

  /** Completes only colon commands, since the hosts' state changes while the user types. */
  async complete(line: string): Promise<readonly string[]> {
    return line.startsWith(':') ? colonCandidates(line, this.context()) : [];
  }

  context(): ColonContext {
    const { hosts, words, hasMembers } = this.options.state;
    return { hosts, words, hasMembers, place: this.place, steps: this.steps, inFile: false };
  }

  private async execute(action: ShellAction): Promise<void> {
    const { io, style } = this.options;
    switch (action.kind) {
      case 'step':
        return this.runStep(action.step);
      case 'request': {
        if (action.request.kind === 'calls')
          throw commandUnavailableError('calls', NO_CALLS_REASON);
        const answer = await this.options.control.query(action.request);
        if (!answer) throw commandUnavailableError(action.request.kind, REAL_TIME_REASON);
        return io.print(...formatRunEvent(answer, style));
      }
      case 'logs':
      case 'exec': {
        const exit = await this.options.members.run(action, this.seat.host);
        return io.print(...formatRunEvent({ kind: 'done', exit }, style));
      }
      case 'save':
        writeScenario(
          action.path,
          action.overwrite,
          await this.options.control.scenario(action.path),
        );
        return io.print(style.dim(`all steps that the cluster was sent are in ${action.path}`));
      case 'clear':
        return io.clear();
      case 'login':
        this.origins.push(this.seat);
        this.seat = this.seatAt(action.host);
        return;
      case 'exit': {
        const origin = this.origins.pop();
        if (origin) this.seat = origin;
        else this.hasQuit = true;
        return;
      }
      case 'host':
        this.seat = this.seatAt(action.host);
        return;
      case 'terminal':
        this.seat = locationInTerminal(action.name, this.seat, this.place);
        return;
      case 'help':
        return io.print(...formatHelp(this.context(), style, ['calls', 'undo']));
      case 'time':
        return io.print(
          `${formatTimestamp(this.place.timeMs)} s have passed since the cluster was started`,
        );
      case 'quit':
        this.hasQuit = true;
        return;
      default:
        throw commandUnavailableError(action.kind, REAL_TIME_REASON);
    }
  }

  private async runStep(plain: TypedStepData): Promise<void> {
    const { io, style, control } = this.options;
    this.steps.push(plain);

    const pending = control.step(acceptingAnyExit(plain));
    const interrupted = new Promise<undefined>((resolve) => {
      this.stopWaiting = () => resolve(undefined);
    });
    const answer = await Promise.race([pending, interrupted]);
    this.stopWaiting = () => {};
    if (answer) return this.show(answer);

    pending.catch(() => {});
    io.print(style.dim('the command keeps running; this is a new terminal'));
    this.terminalByHost.delete(this.seat.host);
    this.seat = this.seatAt(this.seat.host);
  }

  private show({ step, passed, failure }: StepAnswer): void {
    const { io, style } = this.options;
    for (const { output, exit } of step?.commands ?? []) {
      for (const part of output) if (part.stream !== 'typed') io.output(part.text);
      io.print(...formatRunEvent({ kind: 'done', exit }, style));
    }
    if (passed) return;
    io.print(...formatStepFailure(failure!, style));
    if (!io.isTerminal) this.exitCode = Math.max(this.exitCode, 1);
  }

  private reportError(error: unknown): void {
    const { io, style } = this.options;
    if (!(error instanceof InputError || error instanceof QuorateError)) throw error;
    // End the session if the server is unreachable.
    if (error instanceof QuorateError && error.code === 'serve/not-reached') throw error;
    io.print(...formatInputError(error, style));
    if (io.isTerminal) return;
    this.exitCode = 2;
    this.hasQuit = true;
  }

  private seatAt(host: string): ShellLocation {
    const terminal =
      this.terminalByHost.get(host) ?? unusedName(`shell-${host}`, this.place, this.usedTerminals);
    this.terminalByHost.set(host, terminal);
    this.usedTerminals.add(terminal);
    return { host, terminal, forProgram: false };
  }
}
