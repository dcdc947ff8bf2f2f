/**
 * The output of a terminal with a keyboard. Its two streams arrive through two pipes, in no sure order, so an
 * unfinished line is held back until the program waits. That keeps a prompt last.
 */

export const STREAMS = ['stdout', 'stderr'] as const;
export type Stream = (typeof STREAMS)[number];

export class Screen {
  private readonly unfinished = { stdout: '', stderr: '' };
  /** The line that was typed last. A line editor prints it again behind its prompt, but a terminal shows it once. */
  private echo: string | undefined;
  /** What the program had printed on its last line when it began to wait. */
  prompt = '';

  constructor(private readonly show: (stream: Stream, text: string) => void) {}

  typed(line: string): void {
    this.echo = this.prompt === '' ? undefined : `${line}\n`;
    this.prompt = '';
  }

  write(stream: Stream, text: string): void {
    let pending = this.unfinished[stream] + text;
    if (stream === 'stdout' && this.echo !== undefined && pending.includes('\n')) {
      if (pending.startsWith(this.echo)) pending = pending.slice(this.echo.length);
      this.echo = undefined;
    }
    const end = pending.lastIndexOf('\n') + 1;
    this.unfinished[stream] = pending.slice(end);
    this.show(stream, pending.slice(0, end));
  }

  flush(): void {
    for (const stream of STREAMS.toReversed()) {
      this.show(stream, this.unfinished[stream]);
      this.prompt = this.unfinished[stream] || this.prompt;
      this.unfinished[stream] = '';
    }
  }
}
