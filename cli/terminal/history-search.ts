/**
 * Reverse history search, as in bash. Ctrl-R finds the newest matching line, then older ones. Enter
 * runs the match, Ctrl-C or Ctrl-G cancels, and any other key resumes editing.
 */

import type { History } from './history.ts';

const CTRL_R = '\x12';
const CANCEL_KEYS = ['\x03', '\x07'];
const BACKSPACE = ['\x7f', '\b'];

export interface LineEditor {
  /** Replaces the typed line. */
  replace(line: string): void;
  /** Shows `text` in place of the prompt and the line. */
  show(text: string): void;
}

export class HistorySearch {
  /** The search text, or undefined while no search is active. */
  private text: string | undefined;
  /** The index of the match in `history.lines`, or -1 if there is none. */
  private matchIndex = -1;

  constructor(
    private readonly history: History,
    private readonly editor: LineEditor,
  ) {}

  /** Consumes the keys that belong to a search, and returns the rest for the line editor. */
  filter(keys: string): string {
    let unhandled = '';
    for (let at = 0; at < keys.length; at++) {
      const key = keys[at]!;
      if (this.text === undefined && key !== CTRL_R) unhandled += key;
      else if (!this.handleKey(key)) return unhandled + keys.slice(at);
    }
    return unhandled;
  }

  /** Returns false if the key ends the search and must go to the line editor. */
  private handleKey(key: string): boolean {
    if (key === CTRL_R) this.findOlder();
    else if (CANCEL_KEYS.includes(key)) return this.end('');
    else if (BACKSPACE.includes(key)) this.search(this.text!.slice(0, -1));
    else if (key >= ' ') this.search(this.text! + key);
    else {
      this.end(this.history.lines[this.matchIndex] ?? '');
      return false;
    }
    return true;
  }

  private findOlder(): void {
    const older = this.text === undefined ? -1 : this.history.find(this.text, this.matchIndex);
    if (this.text === undefined) this.search('');
    else if (older >= 0) this.matchIndex = older;
    this.draw();
  }

  private search(text: string): void {
    this.text = text;
    this.matchIndex = text === '' ? -1 : this.history.find(text);
    this.draw();
  }

  private end(line: string): boolean {
    this.text = undefined;
    this.editor.replace(line);
    return true;
  }

  private draw(): void {
    const match = this.history.lines[this.matchIndex] ?? '';
    this.editor.show(`(reverse-i-search)\`${this.text}': ${match}`);
  }
}
