/** The desk of a page: a terminal for each host, of which one at a time sends a line. */

import { behind, Desk, type Typed, WholeLines } from '../../../core/cli/shell/desk.ts';
import type { Position } from '../../../core/cli/shell/position.ts';
import { promptOf, seatNow } from '../../../core/cli/shell/seat.ts';
import type { Place } from '../../../core/scenario/run/live/visitor.ts';
import type { EditedFile } from '../protocol.ts';

interface Sent {
  readonly host: string;
  readonly typed: Typed;
}

export interface PageDeskOptions {
  /** By the name of the host whose terminal it is. */
  readonly positions: ReadonlyMap<string, Position>;
  /** Somebody types at this terminal from now on. */
  readonly moved: (position: Position) => void;
  readonly show: (host: string, text: string) => void;
  /** The same for a line of the shell itself. */
  readonly say: (host: string, line: string) => void;
  readonly edit: (file: EditedFile) => void;
  /** The session waits for a line, with these prompts. */
  readonly ready: (prompts: Readonly<Record<string, string | undefined>>) => void;
}

export class PageDesk extends Desk {
  readonly isTerminal = true;
  readonly history: string[] = [];
  /** Where the run stands. Set before a line is read. */
  place: Place | undefined;
  /** The terminal of the last line. */
  at: string;
  private receive: ((typed: Typed) => void) | undefined;
  private closeEditor: ((text: string | undefined) => void) | undefined;
  private readonly ahead: Sent[] = [];
  private readonly open: ReadonlyMap<string, WholeLines>;

  constructor(private readonly options: PageDeskOptions) {
    super();
    const hosts = [...options.positions.keys()];
    this.at = hosts[0]!;
    this.open = new Map(hosts.map((host) => [host, new WholeLines()]));
  }

  get isReading(): boolean {
    return this.receive !== undefined;
  }

  /** Sends a line or key from the terminal of a host. */
  type(host: string, typed: Typed): void {
    this.ahead.push({ host, typed });
    this.next();
  }

  read(prompt: string): Promise<Typed> {
    const read = new Promise<Typed>((resolve) => {
      this.receive = resolve;
    });
    if (this.ahead.length > 0) this.next();
    else this.options.ready(this.prompts(prompt));
    return read;
  }

  override output(text: string, host = this.at): void {
    const { seat } = this.options.positions.get(this.at)!;
    const terminal = seat.host === host ? this.at : host;
    const lines = this.open.get(terminal)!.add(text);
    if (lines !== '') this.options.show(terminal, lines);
  }

  override say(...lines: readonly string[]): void {
    if (lines.length > 0) this.endLine();
    for (const line of lines) this.options.say(this.at, line);
  }

  clear(): void {
    this.options.show(this.at, '\x1b[H\x1b[2J\x1b[3J');
  }

  edit(name: string, text: string): Promise<string | undefined> {
    const edited = new Promise<string | undefined>((resolve) => {
      this.closeEditor = (now) => resolve(now === text ? undefined : now);
    });
    this.options.edit({ host: this.options.positions.get(this.at)!.seat.host, name, text });
    return edited;
  }

  /** Ends the editor that is open. Returns false if there is none. */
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

  protected override takeOpen(): string {
    return this.open.get(this.at)!.take();
  }

  private next(): void {
    const { receive } = this;
    const sent = receive && this.ahead.shift();
    if (!sent) return;
    this.receive = undefined;
    this.at = sent.host;
    const position = this.options.positions.get(sent.host)!;
    if (this.place) position.seat = seatNow(position.seat, this.place);
    this.options.moved(position);
    this.takeOpen();
    if ('line' in sent.typed) this.history.push(sent.typed.line);
    receive(sent.typed);
  }

  /** A question of the session, such as the `>` of an unfinished line, goes to one terminal alone. */
  private prompts(asked: string): Record<string, string | undefined> {
    const { place } = this;
    if (!place) return {};
    const own = (host: string) => {
      const seat = seatNow(this.options.positions.get(host)!.seat, place);
      return place.dark.includes(seat.host) ? undefined : promptOf(seat, place);
    };
    const isQuestion = asked !== own(this.at) && !place.dark.includes(this.at);
    const promptAt = (host: string) => {
      if (isQuestion) return host === this.at ? asked : undefined;
      return own(host);
    };
    return Object.fromEntries(
      [...this.open].map(([host, { rest }]) => {
        const prompt = promptAt(host);
        return [host, prompt === undefined ? undefined : behind(rest, prompt)];
      }),
    );
  }
}
