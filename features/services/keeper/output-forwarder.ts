/** Sends the output of a process to the run in lines, and stops reading it while the run is behind. */

import type { PrintedLines } from './protocol.ts';
import type { Shell } from './spawn.ts';

const MAX_LINE_LENGTH = 65_536;
const CHARACTERS_PER_RECEIPT = 65_536;
/** With two, a run that keeps up never makes the process wait. */
const MAX_OPEN_RECEIPTS = 2;
const STREAMS = ['stdout', 'stderr'] as const;

export class OutputForwarder {
  private charactersSinceReceipt = 0;
  private openReceipts = 0;
  private isDraining = false;

  constructor(
    private readonly shell: Pick<Shell, 'stdout' | 'stderr'>,
    private readonly send: (printed: PrintedLines) => void,
  ) {
    for (const stream of STREAMS) this.forward(stream);
  }

  onReceipt(): void {
    this.openReceipts--;
    this.updateFlow();
  }

  /** Reads what is left in the pipes of a process that has ended. */
  drain(): void {
    this.isDraining = true;
    this.updateFlow();
  }

  private forward(stream: PrintedLines['stream']): void {
    let unfinished = '';
    const source = this.shell[stream].setEncoding('utf8');
    source.on('data', (text: string) => {
      const lines = (unfinished + text).split(/\r?\n/);
      unfinished = lines.at(-1)!.length < MAX_LINE_LENGTH ? lines.pop()! : '';
      this.charactersSinceReceipt += text.length;
      if (lines.length > 0) this.print(stream, lines);
    });
    source.on('end', () => {
      if (unfinished !== '') this.print(stream, [unfinished]);
    });
  }

  private print(stream: PrintedLines['stream'], lines: readonly string[]): void {
    const wantsReceipt = this.charactersSinceReceipt >= CHARACTERS_PER_RECEIPT;
    this.send({ stream, lines, wantsReceipt });
    if (!wantsReceipt) return;
    this.charactersSinceReceipt = 0;
    this.openReceipts++;
    this.updateFlow();
  }

  private updateFlow(): void {
    const mayRead = this.isDraining || this.openReceipts < MAX_OPEN_RECEIPTS;
    for (const stream of STREAMS) {
      if (mayRead) this.shell[stream].resume();
      else this.shell[stream].pause();
    }
  }
}
