/**
 * An interactive run, as in `quorate shell`, `run --break` and `run --pause`. The timeline (lane 0) stops in the middle
 * of an event and asks this session, its `InteractiveClient`, what to do. Virtual time stands still meanwhile.
 *
 * The run must stay identical to that of a file with the typed steps. Its state then depends only on the file and those
 * steps, so `:save` yields a scenario that reproduces it, and undo is a replay without the last step.
 *
 * The run calls `ask` whenever it stops, and `notify` for its output. The journal records each request that advances
 * the run. An undo drops the last one and aborts the run; `run` then starts a new one, which `ask` answers from the
 * journal until it has caught up. `place` is where the run has stopped, and `seat` is the user's host and terminal.
 *
 * Real members can be neither suspended nor replayed. With them, time passes at the prompt, and nothing is undone.
 */

import { messageAt, msg, type Text } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { collectPluginNames } from '../../../core/plugin/loading/plugin-names.ts';
import type {
  Breakpoints,
  InteractiveClient,
  InteractiveEvent,
  InteractiveRequest,
  PauseState,
} from '../../../core/runner/modes/interactive-client.ts';
import { styled } from '../../../report/text/style.ts';
import { pluralize } from '../../../report/text/units.ts';
import type { RunOutput } from '../../run/pool/run-pool.ts';
import { assertStepAllowed, hideTeacherSteps } from '../exercise/rules.ts';
import { willPrompt } from '../exercise/will-prompt.ts';
import type { ColonContext, ShellAction } from './colon-command.ts';
import { commandUnavailableError } from './colon-command.ts';
import { parseInput } from './colon-commands.ts';
import { readCommand } from './continuation.ts';
import { formatInputError, formatRunEvent } from './format.ts';
import { Journal } from './journal.ts';
import type { InteractiveRunner, LiveOptions } from './live-options.ts';
import { runLocalCommand } from './local-commands.ts';
import {
  currentLocation,
  currentPrompt,
  isProgramReadingInput,
  lineToStep,
  moveToOwnTerminal,
} from './location.ts';
import { LoginStack } from './login-stack.ts';
import { promptAtPause } from './pause.ts';
import { InputError, type TypedStep, type TypedStepData } from './plain-step.ts';
import { ProbeQueue } from './probes.ts';
import type { ShellInput, ShellIO } from './shell-io.ts';
import { hasExpectedOutcome, parseTypedStep } from './typed-step.ts';

const LEAVE: InteractiveRequest = { kind: 'leave' };
const NO_UNDO_REASON = 'real processes cannot go back in time';
const COLON_COMMAND = /^\s*[:：]/;

export class LiveSession implements InteractiveClient {
  readonly stops: Breakpoints;
  /** The exit code: 1 if a check failed, 2 for invalid input in a non-interactive session. */
  exitCode = 0;
  readonly io: ShellIO;
  private readonly journal = new Journal();
  private isContinuing = false;
  /** The current host and terminal, and the `ssh` logins that led there. */
  position: LoginStack;
  private place: PauseState | undefined;
  /** True once the journal has been replayed. Only then is output shown. */
  private isLive = false;
  private hasGreeted = false;
  /** True if the run's next stop is at a step of the scenario file that has not been shown yet. */
  private isAtNewStep = true;
  /** True if the current command is already on the screen, so it need not be echoed. */
  private isEchoed = false;
  readonly probes = new ProbeQueue();
  private pendingInput: Promise<InteractiveRequest> | undefined;
  /** The error output of the last command, if it failed. */
  private errors: string | undefined;
  private savedSteps = 0;
  /** Restored steps that are still to be submitted, before any input is read. */
  private readonly stepsToRestore: TypedStepData[];
  /** The rejected input lines, each with the reason. */
  readonly rejectedLines: {
    readonly line: string | undefined;
    readonly why: Text;
    readonly code?: string;
  }[] = [];
  private resolveLeaving: () => void = () => {};
  private leaving = new Promise<InteractiveRequest>((resolve) => {
    this.resolveLeaving = () => resolve(LEAVE);
  });

  constructor(private readonly options: LiveOptions) {
    this.io = options.io;
    this.stops = options.stops;
    this.stepsToRestore = [...(options.restoredSteps ?? [])];
    this.position = new LoginStack(options.scenario.cluster.hosts[0]!.name);
  }

  get steps(): readonly TypedStep[] {
    return this.journal.steps;
  }

  get plainSteps(): readonly TypedStepData[] {
    return this.steps.map(({ step }) => step);
  }

  /** True while the run is ending only to be replayed, as after an undo. */
  get replays(): boolean {
    return this.journal.needsReplay;
  }

  /** Runs until the user leaves or the run ends. */
  async run(run: InteractiveRunner): Promise<RunOutput> {
    for (;;) {
      this.isLive = false;
      const end = await run(this, this.journal.begin());
      if (!this.journal.needsReplay) return end;
    }
  }

  leave(): void {
    this.journal.needsReplay = false;
    this.resolveLeaving();
  }

  /** Handles Ctrl-C during a run: undoes the current typed step, or else stops the scenario. */
  interrupt(): void {
    const { members } = this.options;
    if (!this.isLive || members?.interrupt()) return;
    if (!this.journal.last || members) return this.journal.stop();
    const text = msg`[step-undone] undone: the cluster is as it was before that line`;
    this.io.print(styled(this.options.style.dim, text));
    this.journal.undo();
  }

  undoLastStep(): void {
    this.journal.undo();
  }

  async ask(place: PauseState): Promise<InteractiveRequest> {
    // Keep the pending read of the prompt across read-only queries such as tab completion, since the prompt stays open.
    this.pendingInput ??= this.nextRequest(place);
    const request = await Promise.race([this.pendingInput, this.leaving, this.probes.next()]);
    if (request.kind !== 'look') this.pendingInput = undefined;
    return request;
  }

  complete(line: string): Promise<readonly string[]> {
    return this.probes.complete(line, this.position.seat, this.context(), this.options.registry);
  }

  notify(event: InteractiveEvent): void {
    if (event.kind === 'seen') return this.probes.answer(event.answer);
    if (!this.isLive) return;

    const { io, style, mask } = this.options;
    if (event.kind === 'calls')
      return io.print(...formatRunEvent(mask?.inData(event) ?? event, style));
    if (event.kind === 'output') {
      const { part } = event;
      if (part.stream !== 'typed') io.output(part.text, event.host);
      else if (!this.isEchoed) io.output(`${part.prompt}${part.text}\n`, event.host);
      return;
    }
    if (event.kind === 'failed' && this.retryInOwnTerminal(event)) return;

    io.print(...formatRunEvent(this.options.exercise ? hideTeacherSteps(event) : event, style));
    if (event.kind === 'done') this.onCommandDone(event);
    else if (event.kind === 'failed') this.onStepFailed();
  }

  readLine(
    prompt = this.place ? currentPrompt(this.position.seat, this.place) : '',
  ): Promise<ShellInput> {
    const forProgram = () =>
      this.place !== undefined && isProgramReadingInput(this.position.seat, this.place);
    return readCommand(this.io, prompt, forProgram);
  }

  /** Prints an input error. In a non-interactive session other than an exercise, also ends the session. */
  reportError(error: unknown): void {
    const isExpected = error instanceof InputError || error instanceof QuorateError;
    if (!isExpected) throw error;
    this.io.print(...formatInputError(error, this.options.style));
    this.rejectedLines.push({
      line: this.io.history.at(-1),
      why: messageAt(error, 'message'),
      ...(error instanceof QuorateError && { code: error.code }),
    });
    if (!this.io.isTerminal && !this.options.exercise) this.exitCode = 2;
  }

  private async nextRequest(place: PauseState): Promise<InteractiveRequest> {
    this.place = place;
    const replayed = this.journal.next();
    if (replayed) return replayed;
    if (this.journal.needsReplay) return LEAVE;
    // `--pause` stops at every step, so skip each stop once the user has chosen `continue`.
    if (this.isContinuing && this.stops.every) return this.journal.add({ kind: 'continue' });

    this.isLive = true;
    if (!this.hasGreeted) this.greet(place);
    await this.offerHint();
    this.position.seat = currentLocation(this.position.seat, place);

    const isNew = this.isAtNewStep;
    this.isAtNewStep = false;
    if (isNew && place.why !== 'end') this.io.print(...(this.options.describe?.(place) ?? []));

    const requestAtPause = this.options.pausing && isNew ? await this.askAtPause(place) : undefined;
    if (requestAtPause) return requestAtPause;

    for (;;) {
      const request = await this.handleLine(place);
      if (request) return request;
    }
  }

  private async offerHint(): Promise<void> {
    const { errors } = this;
    const { hints, style } = this.options;
    this.errors = undefined;
    if (errors === undefined || !hints) return;
    for (const line of hints.offer(errors)) this.io.print(styled(style.yellow, line));
  }

  /** Prints the greeting. In an exercise, also moves the student off a powered-off host. */
  private greet(place: PauseState): void {
    const { greeting, exercise, scenario } = this.options;
    this.hasGreeted = true;
    this.io.print(...greeting(place));
    const powered = scenario.cluster.hosts.find(({ name }) => !place.dark.includes(name));
    if (exercise && powered && place.dark.includes(this.position.seat.host)) {
      this.position = new LoginStack(powered.name);
    }
  }

  /** Returns the request for the pressed key, or undefined to open the shell. */
  private async askAtPause(place: PauseState): Promise<InteractiveRequest | undefined> {
    const answer = await promptAtPause(this.io);
    if (answer === 'quit') return this.quit(place);
    return answer === 'open' ? undefined : this.submitRequest({ kind: answer });
  }

  private async handleLine(place: PauseState): Promise<InteractiveRequest | undefined> {
    try {
      const restored = this.stepsToRestore.shift();
      this.isEchoed = false;
      if (restored) return this.submitStep(restored, place);
      this.options.onSteps?.(this.plainSteps);
      const typed = await this.readLine();
      this.isEchoed = 'key' in typed || !COLON_COMMAND.test(typed.line);
      const action = parseInput(typed, this.position.seat, this.context(place), this.io);
      return action && (await this.execute(action, place));
    } catch (error) {
      this.reportError(error);
      return this.exitCode === 2 ? this.quit(place) : undefined;
    }
  }

  /** Collects the hosts, names and steps that colon commands and completion can refer to. */
  context(place = this.place!): ColonContext {
    const { scenario, registry, exercise, members } = this.options;
    return {
      hosts: scenario.cluster.hosts.map(({ name }) => name),
      place,
      words: collectPluginNames(registry),
      steps: this.plainSteps,
      inFile: place.why !== 'end' && !exercise,
      isExercise: exercise !== undefined,
      hasMembers: members !== undefined,
    };
  }

  private async execute(
    action: ShellAction,
    place: PauseState,
  ): Promise<InteractiveRequest | undefined> {
    this.answer(action);
    switch (action.kind) {
      case 'step':
        return this.options.exercise && willPrompt(action.step, this.plainSteps, this.options)
          ? this.submitInOwnTerminal(action.step, place)
          : this.submitStep(action.step, place);
      case 'request':
        return this.submitRequest(action.request);
      case 'task':
      case 'check':
        this.io.print(...(await this.options.exercise!.check(this.plainSteps)));
        return undefined;
      case 'logs':
      case 'exec': {
        const exit = await this.options.members!.run(action, this.position.seat.host);
        this.io.print(...formatRunEvent({ kind: 'done', exit }, this.options.style));
        return undefined;
      }
      case 'undo':
        if (this.options.members) throw commandUnavailableError('undo', NO_UNDO_REASON);
        if (this.journal.isEmpty)
          throw commandUnavailableError('undo', msg`[nothing-to-undo] there is no step to undo`);
        this.undoLastStep();
        return LEAVE;
      case 'quit':
        return this.quit(place);
      case 'exit':
        return this.exit(place);
      case 'login':
        // Run `ssh … true` in the simulation. Its exit code decides whether the user moves to that host.
        this.position.beginLogin(action.host);
        return this.submitStep(lineToStep(`${action.line} true`, this.position.seat, place), place);
      case 'edit': {
        const step = await this.probes.edit(action, this.position.seat, this.context(), this.io);
        return step && this.submitStep(step, place);
      }
      case 'host':
      case 'terminal':
        return this.position.switchTo(action, place);
      default:
        return undefined;
    }
  }

  /** Validates a typed step like a step of a file and adds it to the journal. @throws InputError */
  private submitStep(plain: TypedStepData, place: PauseState): InteractiveRequest {
    const { scenario, registry, exercise } = this.options;
    if (exercise) assertStepAllowed(plain, scenario);
    const step = parseTypedStep(plain, place, scenario.cluster, registry);
    const before = place.why === 'step' ? place.step?.line : undefined;
    return this.journal.add({ kind: 'step', step }, { step: plain, before });
  }

  private submitRequest(request: InteractiveRequest): InteractiveRequest {
    const advancesRun = request.kind === 'next' || request.kind === 'continue';
    if (request.kind === 'continue') this.isContinuing = true;
    this.isAtNewStep ||= advancesRun;
    return advancesRun ? this.journal.add(request) : request;
  }

  /** Handles the commands that do not involve the run. @throws QuorateError */
  answer(action: ShellAction): void {
    if (action.kind === 'clear') this.io.clear();
    this.io.print(...runLocalCommand(action, this.place!, this.steps, this.options));
    if (action.kind === 'save') this.savedSteps = this.steps.length;
  }

  /** `exit`: returns from `ssh`, or leaves the shell after asking about unsaved steps. */
  private async exit(place: PauseState): Promise<InteractiveRequest | undefined> {
    const { host } = this.position.seat;
    if (this.position.logout()) {
      this.io.print('logout', `Connection to ${host} closed.`);
      return undefined;
    }
    if (this.options.ignoresExit)
      throw commandUnavailableError('exit', msg`[outermost-shell] this is the outermost shell`);
    const skipsQuestion = place.why !== 'end' || !this.io.isTerminal;
    const unsaved = skipsQuestion ? 0 : this.steps.length - this.savedSteps;
    return unsaved <= 0 || (await this.offerToSave(unsaved)) ? this.quit(place) : undefined;
  }

  /** Returns whether to exit. Ctrl-C cancels; Ctrl-D or an empty line exits without saving. */
  private async offerToSave(steps: number): Promise<boolean> {
    const are = steps === 1 ? 'is' : 'are';
    const question = `${pluralize(steps, 'step')} ${are} not saved. File to save to, or Enter to leave: `;
    for (;;) {
      const typed = await this.readLine(question);
      if ('key' in typed) return typed.key === '^D';
      const path = typed.line.trim();
      try {
        if (path !== '') this.answer({ kind: 'save', path, overwrite: false });
        return true;
      } catch (error) {
        this.reportError(error);
      }
    }
  }

  /** Quits the session. Aborts the run, unless it is at the end of the file or has failed, and so ends normally. */
  private quit(place: PauseState): InteractiveRequest {
    if (place.why === 'end' || place.why === 'failure') return { kind: 'continue' };
    this.journal.stop();
    return LEAVE;
  }

  /** Adds the exit code of a failed command to its step, for the saved file. */
  private onCommandDone({ exit = 0, errors }: Extract<InteractiveEvent, { kind: 'done' }>): void {
    const plain = this.journal.last;
    this.errors = errors;
    this.position.onCommandExit(exit);
    if (exit === 0 || !plain || hasExpectedOutcome(plain)) return;
    this.journal.amend({ ...plain, exit: String(exit) });
  }

  /** Repeats a command that waits for keyboard input in a separate, interactive terminal. */
  private retryInOwnTerminal({ why }: Extract<InteractiveEvent, { kind: 'failed' }>): boolean {
    const plain = this.journal.last;
    if (why !== 'terminal' || plain?.run === undefined || plain.terminal !== undefined)
      return false;
    if (this.options.members) return false;
    this.undoLastStep();
    this.submitInOwnTerminal(plain, this.place!);
    return true;
  }

  private submitInOwnTerminal(plain: TypedStepData, place: PauseState): InteractiveRequest {
    const step = moveToOwnTerminal(plain, place);
    const request = this.submitStep(step, place);
    this.position.seat = {
      host: this.position.seat.host,
      terminal: String(step.terminal),
      forProgram: true,
    };
    return request;
  }

  /** Undoes a typed step that failed, so that the session continues from the state before it. */
  private onStepFailed(): void {
    this.position.cancelLogin();
    if (!this.journal.last) return;
    if (!this.io.isTerminal) this.exitCode = 1;
    if (this.options.members) this.journal.dropLast();
    else this.undoLastStep();
  }
}
