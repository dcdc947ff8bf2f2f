/** Remembers when a daemon's log has grown, so that a check can tell new lines from old ones. It outlasts a reboot. */

import type { PlainValue } from '../../../core/simulator/kernel/codec.ts';
import type { LogLines } from '../agent/protocol.ts';

interface Growth extends Pick<LogLines, 'fromByte' | 'toByte'> {
  readonly timeUs: number;
}

export class LogGrowth {
  private readonly byProgram = new Map<string, Growth[]>();

  add(program: string, timeUs: number, { fromByte, toByte }: LogLines): void {
    this.byProgram.getOrInsert(program, []).push({ timeUs, fromByte, toByte });
  }

  /** Completes the agent's answer as a simulated host does. */
  withOldBytes(answer: PlainValue, program: string, newFromUs: number): PlainValue {
    const text = (answer as { content?: string } | null)?.content;
    if (text === undefined) return answer;

    const content = new TextEncoder().encode(text);
    return { content, synced: content, oldBytes: this.sizeBefore(program, newFromUs) };
  }

  /** A file that has replaced the log since then starts at 0, and so is all new. */
  private sizeBefore(program: string, timeUs: number): number {
    const all = this.byProgram.get(program) ?? [];
    const later = all.filter((growth) => growth.timeUs >= timeUs);
    if (later.length === 0) return all.at(-1)?.toByte ?? 0;
    return later.reduce((least, { fromByte }) => Math.min(least, fromByte), Infinity);
  }
}
