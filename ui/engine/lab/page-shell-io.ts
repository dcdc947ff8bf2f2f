/**
 * The shell's input and output in the page. Each host has a terminal, and one terminal sends input at a time.
 *
 * A terminal is named after its host, but can be logged in to another. Its `position` is its stack of logins, and its
 * `seat` is the current login. So `at` names a terminal, whereas `seat.host` is where that terminal's commands run.
 */

import type { Text } from '../../../core/base/errors/message.ts';
import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import { currentLocation, currentPrompt } from '../../../features/interactive/shell/location.ts';
import type { LoginStack } from '../../../features/interactive/shell/login-stack.ts';
import {
  joinPrompt,
  LineBuffer,
  type ShellInput,
  ShellIO,
} from '../../../features/interactive/shell/shell-io.ts';
import type { EditedFile, TerminalsState } from '../protocol.ts';

const CLEAR_SCREEN_AND_SCROLLBACK = '\x1b[H\x1b[2J\x1b[3J';

interface QueuedInput {
  readonly host: string;
  readonly typed: ShellInput;
}

export interface PageShellIOOptions {
  /** The login stack of each terminal, by host name. */
  readonly positions: ReadonlyMap<string, LoginStack>;
  /** Called when input starts to come from this terminal. */
  readonly onTerminalChange: (position: LoginStack) => void;
  readonly show: (host: string, text: string) => void;
  /** Like `show`, for a message of the shell itself. */
  readonly say: (host: string, line: Text) => void;
  readonly edit: (file: EditedFile) => void;
  /** The state of an earlier session, whose steps are replayed first. */
  readonly earlier: TerminalsState | undefined;
  /** The number of steps, including the running one. */
  readonly countSteps: () => number;
  /** Called when the session waits for a line, with the prompt of each terminal. */
  readonly ready: (prompts: Readonly<Record<string, string | undefined>>) => void;
}

export class PageShellIO extends ShellIO {
  readonly isTerminal = true;
  readonly history: string[] = [];
  /** Where the run is paused. Set before a line is read. */
  place: PauseState | undefined;
  /** The terminal that sent the last line. */
  at: string;
  private receive: ((typed: ShellInput) => void) | undefined;
  private closeEditor: ((text: string | undefined) => void) | undefined;
  private readonly queue: QueuedInput[] = [];
  private earlier: TerminalsState | undefined;
  private typedAt: readonly string[] = [];
  /** The unfinished last line of each terminal's output. */
  private readonly partialLines: ReadonlyMap<string, LineBuffer>;

  constructor(private readonly options: PageShellIOOptions) {
    super();
    const hosts = [...options.positions.keys()];
    this.at = hosts[0]!;
    this.earlier = options.earlier;
    this.partialLines = new Map(hosts.map((host) => [host, new LineBuffer()]));
  }

  get isReading(): boolean {
    return this.receive !== undefined;
  }

  /** Returns the state of the terminals. Called before each prompt, once any earlier steps have been replayed. */
  state(): TerminalsState {
    if (this.earlier) this.restore(this.earlier);
    const { positions, countSteps } = this.options;
    this.typedAt = Array.from({ length: countSteps() }, (_, at) => this.typedAt[at] ?? this.at);
    const seats = [...positions].map(([terminal, { seats }]) => [terminal, seats]);
    return { seats: Object.fromEntries(seats), typedAt: this.typedAt, at: this.at };
  }

  /** Skips hosts that have been removed from the cluster file since the state was saved. */
  private restore({ seats, typedAt, at }: TerminalsState): void {
    const { positions, onTerminalChange } = this.options;
    this.earlier = undefined;
    this.typedAt = typedAt;
    for (const [terminal, position] of positions) {
      position.seats = seats[terminal]?.filter(({ host }) => positions.has(host)) ?? [];
    }
    if (positions.has(at)) this.at = at;
    onTerminalChange(positions.get(this.at)!);
  }

  /** During a replay: the terminal in which the running step was typed. */
  private get replayedAt(): string | undefined {
    const terminal = this.earlier?.typedAt[this.options.countSteps() - 1];
    return terminal !== undefined && this.partialLines.has(terminal) ? terminal : undefined;
  }

  /** Sends a line or key from the terminal of a host. */
  type(host: string, typed: ShellInput): void {
    this.queue.push({ host, typed });
    this.deliverNextInput();
  }

  read(prompt: string): Promise<ShellInput> {
    const read = new Promise<ShellInput>((resolve) => {
      this.receive = resolve;
    });
    if (this.queue.length > 0) this.deliverNextInput();
    else this.options.ready(this.prompts(prompt));
    return read;
  }

  /**
   * Shows a host's output in the current terminal if that is logged in to the host, and otherwise in the host's own. A
   * replayed step prints where it was typed.
   */
  override output(text: string, host = this.at): void {
    const { seat } = this.options.positions.get(this.at)!;
    const terminal = this.replayedAt ?? (seat.host === host ? this.at : host);
    const lines = this.partialLines.get(terminal)!.add(text);
    if (lines !== '') this.options.show(terminal, lines);
  }

  override print(...lines: readonly Text[]): void {
    if (lines.length > 0) this.endLine();
    for (const line of lines) this.options.say(this.replayedAt ?? this.at, line);
  }

  clear(): void {
    this.options.show(this.at, CLEAR_SCREEN_AND_SCROLLBACK);
  }

  edit(path: string, text: string): Promise<string | undefined> {
    const edited = new Promise<string | undefined>((resolve) => {
      this.closeEditor = (editedText) => resolve(editedText === text ? undefined : editedText);
    });
    const { host } = this.options.positions.get(this.at)!.seat;
    this.options.edit({ host, path, name: path.slice(path.lastIndexOf('/') + 1), text });
    return edited;
  }

  /** Closes the open editor. Returns false if there is none. */
  edited(text: string | undefined): boolean {
    const { closeEditor } = this;
    this.closeEditor = undefined;
    closeEditor?.(text);
    return closeEditor !== undefined;
  }

  close(): void {}

  protected write(text: string): void {
    this.options.show(this.at, text);
  }

  protected override takePartialLine(): string {
    return this.partialLines.get(this.at)!.take();
  }

  private deliverNextInput(): void {
    const { receive } = this;
    const sent = receive && this.queue.shift();
    if (!sent) return;
    this.receive = undefined;
    this.at = sent.host;
    const position = this.options.positions.get(sent.host)!;
    if (this.place) position.seat = currentLocation(position.seat, this.place);
    this.options.onTerminalChange(position);
    this.takePartialLine();
    if ('line' in sent.typed) this.history.push(sent.typed.line);
    receive(sent.typed);
  }

  /**
   * The prompt of each terminal. Only the current terminal gets a special prompt, such as the continuation `>`.
   *
   * A terminal's prompt is undefined while its host is powered off (`dark`), or another terminal has a special prompt.
   */
  private prompts(requestedPrompt: string): Record<string, string | undefined> {
    const { place } = this;
    if (!place) return {};

    const usualPromptAt = (host: string) => {
      const seat = currentLocation(this.options.positions.get(host)!.seat, place);
      return place.dark.includes(seat.host) ? undefined : currentPrompt(seat, place);
    };

    const isQuestion = requestedPrompt !== usualPromptAt(this.at) && !place.dark.includes(this.at);
    const promptAt = (host: string) => {
      if (isQuestion) return host === this.at ? requestedPrompt : undefined;
      return usualPromptAt(host);
    };

    return Object.fromEntries(
      [...this.partialLines].map(([host, { rest }]) => {
        const prompt = promptAt(host);
        return [host, prompt === undefined ? undefined : joinPrompt(rest, prompt)];
      }),
    );
  }
}
