/** Shell I/O on a terminal: a line editor with history and completion. */

import { posix } from 'node:path';
import { clearLine, createInterface, cursorTo, type Interface } from 'node:readline';
import {
  joinPrompt,
  type SessionCallbacks,
  type ShellInput,
  ShellIO,
} from '../../features/interactive/shell/shell-io.ts';
import { editText } from './external-editor.ts';
import { History, MAX_HISTORY_LINES } from './history.ts';
import { HistorySearch } from './history-search.ts';
import { TerminalKeyboard } from './keyboard.ts';
import { PipedIO } from './piped-io.ts';

const CLEAR_SCREEN_AND_SCROLLBACK = '\x1b[H\x1b[2J\x1b[3J';

/** Timeout that distinguishes a lone Escape from a key sequence. */
const ESCAPE_MS = 50;

/** Uses the terminal if stdin and stdout are TTYs, and pipes otherwise. */
export function openShellIO(session: () => SessionCallbacks): ShellIO {
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  return isTerminal ? new TerminalIO(session) : new PipedIO();
}

export class TerminalIO extends ShellIO {
  readonly isTerminal = true;
  readonly keyboard: TerminalKeyboard;
  private readonly savedHistory = new History();
  readonly history: readonly string[] = this.savedHistory.lines;
  private editor: Interface | undefined;

  /** `session` is a getter, because the session is created after its I/O. */
  constructor(private readonly session: () => SessionCallbacks) {
    super();
    const search = new HistorySearch(this.savedHistory, {
      show: (text) => this.draw(text),
      replace: (line) => this.replace(line),
    });
    this.keyboard = new TerminalKeyboard(
      process.stdin,
      () => {
        this.print(`${this.takePartialLine()}^C`);
        session().interrupt();
      },
      (keys) => (this.editor ? search.filter(keys) : keys),
    );
  }

  read(prompt: string): Promise<ShellInput> {
    const editor = createInterface({
      input: this.keyboard.input,
      output: process.stdout,
      terminal: true,
      prompt: joinPrompt(this.takePartialLine(), prompt),
      completer: (line: string, done: (error: null, matches: [string[], string]) => void) => {
        void this.complete(line).then((matches) => done(null, matches));
      },
      history: this.history.toReversed(),
      historySize: MAX_HISTORY_LINES,
      removeHistoryDuplicates: true,
      escapeCodeTimeout: ESCAPE_MS,
    });
    this.editor = editor;

    return new Promise((resolve) => {
      // If the editor closes without a line or Ctrl-C, the input has ended.
      let typed: ShellInput = { key: '^D' };
      editor.on('line', (line) => {
        typed = { line };
        this.savedHistory.add(line);
        editor.close();
      });

      // On Ctrl-C, leave the interrupted line on the screen, as bash does.
      editor.on('SIGINT', () => {
        typed = { key: '^C' };
        editor.close();
      });

      // Without a listener, readline would suspend the process on Ctrl-Z.
      editor.on('SIGTSTP', () => {});
      editor.on('close', () => {
        this.editor = undefined;
        this.keyboard.hold();
        if ('key' in typed) process.stdout.write(typed.key === '^C' ? '^C\n' : '\n');
        resolve(typed);
      });
      editor.prompt();
      this.keyboard.open();
    });
  }

  override printAbovePrompt(...lines: readonly string[]): void {
    if (this.editor) this.draw('');
    this.print(...lines);
    this.editor?.prompt(true);
  }

  clear(): void {
    process.stdout.write(CLEAR_SCREEN_AND_SCROLLBACK);
  }

  async edit(path: string, text: string, editor: string): Promise<string | undefined> {
    return this.keyboard.withoutRawMode(() => editText(posix.basename(path), text, editor));
  }

  protected write(text: string): void {
    process.stdout.write(text);
  }

  close(): void {
    this.endLine();
    this.keyboard.close();
  }

  private async complete(line: string): Promise<[string[], string]> {
    const lastWord = line.startsWith(':') ? /\S*$/ : /[^\s=:'"]*$/;
    const prefix = lastWord.exec(line)?.[0] ?? '';
    const matches = await this.session().complete(line);
    return [matches.filter((candidate) => candidate.startsWith(prefix)), prefix];
  }

  private draw(text: string): void {
    cursorTo(process.stdout, 0);
    clearLine(process.stdout, 0);
    process.stdout.write(text);
  }

  private replace(line: string): void {
    this.draw('');
    // Ctrl-E moves to the end of the line, and Ctrl-U deletes back to its start.
    this.editor?.write(null, { ctrl: true, name: 'e' });
    this.editor?.write(null, { ctrl: true, name: 'u' });
    this.editor?.write(line);
  }
}
