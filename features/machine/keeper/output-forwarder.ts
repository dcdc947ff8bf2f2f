/** Sends the output of a process to the run unchanged, and stops reading it while the run is behind. */

import type { Latin1, PrintedLines } from './protocol.ts';
import type { Shell } from './spawn.ts';

/** A longer line is sent in parts. */
const MAX_LINE_BYTES = 65_536;
/** Matches a trailing multi-byte UTF-8 character, which may be incomplete. */
const LAST_CHARACTER = /[\xc0-\xff][\x80-\xbf]{0,3}$/;
const BYTES_PER_RECEIPT = 65_536;
/** The flow-control window, in unacknowledged batches. With two, a run that keeps up never blocks the process. */
const MAX_OPEN_RECEIPTS = 2;
const STREAMS = ['stdout', 'stderr'] as const;

export class OutputForwarder {
  private bytesSinceReceipt = 0;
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
    const source = this.shell[stream].setEncoding('latin1');
    source.on('data', (more: Latin1) => {
      const bytes = unfinished + more;
      const end = endOfSendable(bytes);
      unfinished = bytes.slice(end);
      this.bytesSinceReceipt += more.length;
      if (end > 0) this.print(stream, bytes.slice(0, end));
    });
    source.on('end', () => {
      if (unfinished !== '') this.print(stream, unfinished);
    });
  }

  private print(stream: PrintedLines['stream'], bytes: Latin1): void {
    const wantsReceipt = this.bytesSinceReceipt >= BYTES_PER_RECEIPT;
    this.send({ stream, bytes, wantsReceipt });
    if (!wantsReceipt) return;
    this.bytesSinceReceipt = 0;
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

/** Whole lines, so that no reader meets half of a character, a colour or a secret. */
function endOfSendable(bytes: Latin1): number {
  const endOfLines = bytes.lastIndexOf('\n') + 1;
  if (bytes.length - endOfLines < MAX_LINE_BYTES) return endOfLines;
  return bytes.length - (LAST_CHARACTER.exec(bytes.slice(-4))?.[0].length ?? 0);
}
