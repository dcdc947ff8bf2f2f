/**
 * The state of one host's terminal: its output, the input line, and keys typed ahead of the prompt.
 * It is kept while the terminal is hidden.
 */

import { completeWord } from './completion.ts';
import { splitKeys } from './keys.ts';
import { displayWidth, drawLine, eraseLine } from './line-drawing.ts';
import { LineEditor } from './line-editor.ts';

export interface Screen {
  readonly columns: number;
  write(text: string): void;
  clear(): void;
}

export interface TerminalActions {
  enter(line: string): void;
  interrupt(): void;
  complete(line: string): Promise<readonly string[]>;
}

const MAX_CHARACTERS = 200_000;

export class TerminalState {
  private output = '';
  /** Undefined while no input line is shown. Keys then queue in `typedAhead`, unless the terminal is disabled. */
  private prompt: string | undefined;
  private readonly line: LineEditor;
  private readonly typedAhead: string[] = [];
  private screen: Screen | undefined;
  /** The cursor's row within the input line, which may wrap. Erasing the line must move up this many rows. */
  private row = 0;
  /** The engine waits for a line, but not from this terminal. */
  private isDisabled = false;
  private isCompleting = false;

  constructor(
    private readonly actions: TerminalActions,
    history: string[],
  ) {
    this.line = new LineEditor(history);
  }

  attach(screen: Screen): () => void {
    this.screen = screen;
    this.row = 0;
    screen.write(this.output);
    this.draw();
    return () => {
      if (this.screen === screen) this.screen = undefined;
    };
  }

  /** Writes output above the line that is being typed. */
  write(text: string): void {
    this.output = (this.output + text).slice(-MAX_CHARACTERS);
    this.screen?.write(this.prompt === undefined ? text : eraseLine(this.row) + text);
    this.row = 0;
    this.draw();
  }

  /** Inserts text before all existing output. */
  prepend(text: string): void {
    this.reset(text + this.output);
  }

  /** Replaces all output. */
  reset(text: string): void {
    this.output = '';
    this.screen?.clear();
    this.row = 0;
    this.write(text);
  }

  /** Called when the engine waits for a line. `prompt` is undefined if this terminal takes no input. */
  ready(prompt: string | undefined): void {
    if (this.prompt !== undefined) this.screen?.write(eraseLine(this.row));
    this.prompt = prompt;
    this.isDisabled = prompt === undefined;
    this.row = 0;
    this.draw();
    this.processTypedAhead();
  }

  /** Processes the keys that were typed ahead. */
  private processTypedAhead(): void {
    while (this.isListening && this.typedAhead.length > 0) this.press(this.typedAhead.shift()!);
  }

  private get isListening(): boolean {
    return this.prompt !== undefined && !this.isCompleting;
  }

  /** Types a line as if it came from the keyboard. */
  type(line: string): void {
    this.line.set('');
    this.receive(`${line}\r`);
  }

  /** Handles input from the terminal. */
  receive(data: string): void {
    for (const key of splitKeys(data)) {
      if (this.isListening) this.press(key);
      else if (key === '\x03') this.actions.interrupt();
      else if (!this.isDisabled) this.typedAhead.push(key);
    }
  }

  /** Nothing has been typed since the prompt. */
  get isEmpty(): boolean {
    return this.line.text === '';
  }

  private press(key: string): void {
    const before = this.line.text;
    const pressed = this.line.press(key);
    if (pressed?.kind === 'edited') this.redraw(before, key);
    else if (pressed?.kind === 'entered') this.enter(pressed.line);
    else if (pressed?.kind === 'interrupted') this.commitLine('^C');
    else if (pressed?.kind === 'completing') void this.complete();
    else if (pressed?.kind === 'cleared') this.reset('');
    else if (pressed?.kind === 'ended') this.enter('exit');
  }

  private enter(line: string): void {
    this.commitLine(line);
    if (line.trim() === '') return;
    this.prompt = undefined;
    // `commitLine` has drawn a new prompt. Erase it until the engine is ready again.
    this.screen?.write(eraseLine(0));
    this.actions.enter(line);
  }

  /** Moves the typed line into the output, and starts a new input line below it. */
  private commitLine(line: string): void {
    this.line.set('');
    this.write(`${this.prompt ?? ''}${line}\r\n`);
  }

  private async complete(): Promise<void> {
    const { text, cursor } = this.line;
    const typed = text.slice(0, cursor);
    this.isCompleting = true;

    const found = await this.actions.complete(typed).catch(() => []);
    this.isCompleting = false;

    const { rest, choices } = completeWord(typed, found);
    if (rest !== '') {
      this.line.insert(rest);
      this.draw();
    } else if (choices.length > 1) {
      this.write(`${this.prompt}${text}\r\n${choices.join('  ')}\r\n`);
    }
    this.processTypedAhead();
  }

  /** Writes only the new character if it was appended, because screen readers read out every redraw. */
  private redraw(before: string, key: string): void {
    const { text, cursor } = this.line;
    // The columns used in the last row. A character that fills a row or starts a new one gets a full redraw.
    const used = displayWidth(this.prompt + text) % (this.screen?.columns ?? 1);
    const isAdded = text === before + key && cursor === text.length && used > displayWidth(key);
    if (isAdded) this.screen?.write(key);
    else this.draw();
  }

  /** Draws the input line. Also call it after the width of the terminal has changed. */
  draw(): void {
    if (!this.screen || this.prompt === undefined) return;
    const drawn = drawLine(this.prompt, this.line, this.screen.columns, this.row);
    this.screen.write(drawn.text);
    this.row = drawn.row;
  }
}
