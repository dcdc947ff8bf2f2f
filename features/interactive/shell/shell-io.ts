/** The user interface of a shell: input lines and a screen. Implemented for terminals and pipes. */

import { english, type Text } from '../../../core/base/errors/message.ts';

/** A line, Ctrl-C, or the end of input (Ctrl-D). */
export type ShellInput = { readonly line: string } | { readonly key: '^C' | '^D' };

/** The callbacks from the terminal to its session. */
export interface SessionCallbacks {
  /** Returns the completions for the last word of a line. */
  complete(line: string): Promise<readonly string[]>;
  /** Called when Ctrl-C is pressed while a step is running rather than at the prompt. */
  interrupt(): void;
}

/**
 * Buffers output until a line is complete. An unterminated line is printed before the next prompt,
 * as on a terminal.
 */
export class LineBuffer {
  /** The unterminated last line. */
  rest = '';

  /** Appends text, and returns the lines that it completes. */
  add(text: string): string {
    const whole = this.rest + stripControlChars(text);
    const end = whole.lastIndexOf('\n') + 1;
    this.rest = whole.slice(end);
    return whole.slice(0, end);
  }

  take(): string {
    const { rest } = this;
    this.rest = '';
    return rest;
  }
}

export abstract class ShellIO {
  abstract readonly isTerminal: boolean;
  private readonly lines = new LineBuffer();

  abstract read(prompt: string): Promise<ShellInput>;
  abstract close(): void;
  /** The lines typed so far, oldest first. */
  abstract readonly history: readonly string[];
  abstract clear(): void;

  /** Writes to the screen. */
  protected abstract write(text: string): void;

  /**
   * Lets the user edit the text of the file at `path`. `editor` is the typed command. Returns
   * undefined if nothing was changed. @throws QuorateError shell/no-editor, shell/needs-terminal
   */
  abstract edit(path: string, text: string, editor: string): Promise<string | undefined>;

  /** Prints output from a program on a simulated host. The text need not end with a newline. */
  output(text: string, _host?: string): void {
    const whole = this.lines.add(text);
    if (whole !== '') this.write(whole);
  }

  /** Prints messages of the shell, each on its own line. */
  print(...lines: readonly Text[]): void {
    if (lines.length === 0) return;
    this.endLine();
    this.write(lines.map((line) => `${english(line)}\n`).join(''));
  }

  /** Like {@link print}, but safe to call while the user is typing. */
  printAbovePrompt(...lines: readonly string[]): void {
    this.print(...lines);
  }

  protected takePartialLine(): string {
    return this.lines.take();
  }

  protected endLine(): void {
    const open = this.takePartialLine();
    if (open !== '') this.write(`${open}\n`);
  }
}

/** Joins unterminated output and the prompt, unless a program has printed that prompt itself. */
export function joinPrompt(open: string, prompt: string): string {
  return open.endsWith(prompt) ? open : open + prompt;
}

/** Removes control characters, which could change the user's terminal. */
export function stripControlChars(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern exists to match them
  return text.replace(/[\x00-\x08\x0b-\x1f\x7f]/g, '');
}
