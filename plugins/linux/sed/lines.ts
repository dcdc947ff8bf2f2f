/** The input and output of sed, which preserves a missing newline at the end of a file. */

import { linesOf } from '../lib/files.ts';

/** The content of the pattern space or the hold space. */
export interface Space {
  readonly text: string;
  readonly hasNewline: boolean;
}

export interface InputLine extends Space {
  readonly path: string;
}

export function splitInput(path: string, content: string): InputLine[] {
  return linesOf(content).map((text, at, all) => {
    return { path, text, hasNewline: at < all.length - 1 || content.endsWith('\n') };
  });
}

export class Output {
  private text = '';
  private owesNewline = false;

  /** Adds text at the start of a line. */
  write(text: string): void {
    this.text += this.owesNewline ? `\n${text}` : text;
    this.owesNewline = false;
  }

  writeLine({ text, hasNewline }: Space): void {
    this.write(hasNewline ? `${text}\n` : text);
    this.owesNewline = !hasNewline;
  }

  /** Removes and returns what has been written. */
  take(): string {
    const { text } = this;
    this.text = '';
    return text;
  }
}
