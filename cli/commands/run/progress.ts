/** A progress line on stderr, shown after one second and only on a terminal. */

import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import { sanitizeLine } from '../../../report/text/clean.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { prepareWidths, truncate } from '../../../report/text/width.ts';

const FIRST_AFTER_MS = 1_000;
const EVERY_MS = 100;
const CLEAR_LINE = '\r\u001b[2K';
const DEFAULT_COLUMNS = 80;

interface ActiveRun {
  readonly startedAt: number;
  text: string;
  /** Replaces `text` while the run only waits. */
  wait?: string | undefined;
}

interface Output extends Pick<NodeJS.WriteStream, 'isTTY' | 'columns'> {
  write(text: string, ...rest: never[]): unknown;
}

/** Returns undefined in CI or without a capable terminal. `sharedOutputs` may write to the same screen. */
export function openProgress(
  terminal: Output = process.stderr,
  { CI, TERM }: NodeJS.ProcessEnv = process.env,
  sharedOutputs: readonly Output[] = [process.stdout],
): ProgressLine | undefined {
  return terminal.isTTY && !CI && TERM !== 'dumb'
    ? new ProgressLine(terminal, sharedOutputs)
    : undefined;
}

export class ProgressLine {
  private readonly active = new Map<PlannedRun, ActiveRun>();
  private timer: NodeJS.Timeout | undefined;
  private count = 1;
  /** A run that is repeated counts once. */
  private readonly ended = new Set<PlannedRun>();
  private shown = false;
  /** Other output has left the cursor within a line, as the reporter `dot` does. */
  private isLineTaken = false;
  private readonly draw: (text: string) => unknown;
  private readonly restorers: readonly (() => void)[];

  constructor(
    private readonly terminal: Output,
    sharedOutputs: readonly Output[],
  ) {
    this.draw = terminal.write.bind(terminal);
    this.restorers = [terminal, ...sharedOutputs].map((output) => this.giveWayTo(output));
  }

  async expect(runs: readonly PlannedRun[]): Promise<void> {
    this.count = runs.length;
    await prepareWidths(...runs.map(({ scenario }) => scenario.name));
  }

  begin(run: PlannedRun): void {
    this.ended.delete(run);
    this.active.set(run, { startedAt: performance.now(), text: run.scenario.name });
    this.timer ??= setInterval(() => this.show(), EVERY_MS).unref();
  }

  update(run: PlannedRun, timeMs: number, title: string): void {
    const entry = this.active.get(run);
    if (entry) entry.text = `${humanDuration(timeMs)} virtual   ${title}   (${titleOf(run)})`;
  }

  explainWait(run: PlannedRun, text: string | undefined): void {
    const entry = this.active.get(run);
    if (entry) entry.wait = text && `${text}   (${titleOf(run)})`;
  }

  end(run: PlannedRun): void {
    this.active.delete(run);
    this.ended.add(run);
    if (this.active.size > 0) return;
    clearInterval(this.timer);
    this.timer = undefined;
    this.clear();
  }

  close(): void {
    clearInterval(this.timer);
    this.clear();
    for (const restore of this.restorers) restore();
  }

  /** Reporters and plugins write whenever they like, so the line is wiped before each write. Returns how to undo this. */
  private giveWayTo(output: Output): () => void {
    const { write } = output;
    output.write = (chunk, ...rest) => {
      this.clear();
      const text = String(chunk);
      if (output.isTTY && text !== '')
        this.isLineTaken = !text.endsWith('\n') && !text.endsWith(CLEAR_LINE);
      return write.call(output, chunk, ...rest);
    };
    return () => {
      output.write = write;
    };
  }

  private clear(): void {
    if (!this.shown) return;
    this.shown = false;
    this.draw(CLEAR_LINE);
  }

  /** Shows the progress of the oldest active run. */
  private show(): void {
    const [oldest] = this.active.values();
    if (!oldest || this.isLineTaken) return;
    const elapsedMs = performance.now() - oldest.startedAt;
    if (elapsedMs < FIRST_AFTER_MS) return;
    this.shown = true;
    const columns = this.terminal.columns || DEFAULT_COLUMNS;
    const counter = this.count > 1 ? `${this.ended.size} of ${this.count}   ` : '';
    const line = ` ${counter}${humanDuration(elapsedMs)}   ${(oldest.wait ?? oldest.text).replaceAll('\n', ' ')}`;
    this.draw(CLEAR_LINE + truncate(sanitizeLine(line), columns - 1));
  }
}

function titleOf({ scenario, seed }: PlannedRun): string {
  return seed === 1 ? scenario.name : `${scenario.name}, seed ${seed}`;
}
