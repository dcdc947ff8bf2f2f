/** Decides whether the addresses of a command select the current line, and remembers the open ranges. */

import type { Matcher } from '../lib/matcher.ts';
import type { Address, SedCommand } from './tree.ts';

export interface Cursor {
  readonly lineNumber: number;
  readonly isLastLine: boolean;
  matches(matcher: Matcher | undefined): boolean;
}

export class Selection {
  /** The number of the line at which each open range began. */
  private readonly openedAt = new Map<SedCommand, number>();
  private readonly everOpened = new Set<SedCommand>();

  constructor(private readonly cursor: Cursor) {}

  isOpen(command: SedCommand): boolean {
    return this.openedAt.has(command);
  }

  selects(command: SedCommand): boolean {
    const { from, to } = command;
    if (!from) return true;
    if (!to) return this.meets(from);
    return this.isOpen(command)
      ? this.continueRange(command, to)
      : this.openRange(command, from, to);
  }

  private openRange(command: SedCommand, from: Address, to: Address): boolean {
    const { lineNumber } = this.cursor;
    // `n` or `d` may have skipped the first line of the range, which then begins late.
    const isLate = from.kind === 'line' && lineNumber > from.line && !this.everOpened.has(command);
    if (!isLate && !this.meets(from)) return false;
    this.everOpened.add(command);
    this.openedAt.set(command, lineNumber);

    // An expression can end a range on its first line only in `0,/re/`.
    const startsAtZero = from.kind === 'line' && from.line === 0;
    if (to.kind === 'regex' && !startsAtZero) return true;
    return this.continueRange(command, to) || !isLate;
  }

  private continueRange(command: SedCommand, to: Address): boolean {
    if (this.endsRange(to, this.openedAt.get(command)!)) this.openedAt.delete(command);
    return to.kind !== 'line' || this.cursor.lineNumber <= to.line;
  }

  private endsRange(to: Address, firstLine: number): boolean {
    const { lineNumber } = this.cursor;
    switch (to.kind) {
      case 'line':
        return lineNumber >= to.line;
      case 'following':
        return lineNumber >= firstLine + to.count;
      case 'multiple':
        return to.count === 0 || lineNumber >= firstLine - (firstLine % to.count) + to.count;
      default:
        return this.meets(to);
    }
  }

  private meets(address: Address): boolean {
    const { lineNumber } = this.cursor;
    switch (address.kind) {
      case 'line':
        return lineNumber === address.line;
      case 'step':
        return lineNumber >= address.first && (lineNumber - address.first) % address.step === 0;
      case 'regex':
        return this.cursor.matches(address.matcher);
      default:
        return this.cursor.isLastLine;
    }
  }
}
