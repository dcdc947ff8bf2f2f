/** Shows on stderr how far a command with many runs is: a bar on a terminal, else a line after 10 s of silence. */

import { sanitizeLine } from '../../report/text/clean.ts';
import { pluralize } from '../../report/text/units.ts';

const WIPE = '\r\u001b[2K';
const DRAWN_EVERY_MS = 250;
const MAX_SILENCE_MS = 10_000;
const BAR_COLUMNS = 20;
const DEFAULT_COLUMNS = 80;
/** The first runs of a phase say little about its speed. */
const MIN_RUNS_FOR_ESTIMATE = 3;

type Output = Pick<NodeJS.WriteStream, 'isTTY' | 'columns'> & { write(text: string): unknown };

interface Phase {
  readonly name: string;
  /** An estimate, since results decide how many runs follow. */
  readonly expectedRuns: number | undefined;
  readonly runsBefore: number;
  readonly begunAtMs: number;
  /** The runs of this phase that have ended, and when the last one did. */
  readonly runs: number;
  readonly lastRunAtMs: number;
}

export class ProgressBar {
  private phase: Phase;
  private writtenAtMs = performance.now();
  private readonly timer = setInterval(() => this.show(), DRAWN_EVERY_MS).unref();

  constructor(
    private readonly pool: { readonly finishedRuns: number },
    private readonly output: Output = process.stderr,
  ) {
    this.phase = this.newPhase('starting the cluster', undefined);
  }

  begin(name: string, expectedRuns?: number): void {
    this.phase = this.newPhase(name, expectedRuns);
  }

  /** Prints a permanent line, which the bar does not overwrite. */
  print(line: string): void {
    this.write(`${sanitizeLine(line).trimEnd()}\n`);
  }

  write(text: string): void {
    this.writtenAtMs = performance.now();
    this.output.write(this.output.isTTY ? WIPE + text : text);
  }

  close(): void {
    clearInterval(this.timer);
    if (this.output.isTTY) this.write('');
  }

  private newPhase(name: string, expectedRuns: number | undefined): Phase {
    const [runsBefore, nowMs] = [this.pool.finishedRuns, performance.now()];
    return { name, expectedRuns, runsBefore, begunAtMs: nowMs, runs: 0, lastRunAtMs: nowMs };
  }

  private show(): void {
    const { name, expectedRuns, runsBefore } = this.phase;
    const runs = this.pool.finishedRuns - runsBefore;
    if (runs > this.phase.runs)
      this.phase = { ...this.phase, runs, lastRunAtMs: performance.now() };

    // `runs + 1` keeps the bar from filling up when a phase takes more runs than expected.
    const total = expectedRuns && Math.max(expectedRuns, runs + 1);
    const text = `${name}: ${describeRuns(this.phase)}, ${describeTime(this.phase)}`;

    if (this.output.isTTY) {
      const filled = total ? Math.floor((BAR_COLUMNS * runs) / total) : 0;
      const line = ` [${'#'.repeat(filled).padEnd(BAR_COLUMNS, '.')}] ${text}`;
      this.write(line.slice(0, (this.output.columns || DEFAULT_COLUMNS) - 1));
    } else if (performance.now() - this.writtenAtMs >= MAX_SILENCE_MS)
      this.print(`     ... ${text}`);
  }
}

function describeRuns({ runs, expectedRuns = 0 }: Phase): string {
  return runs < expectedRuns
    ? `${runs} of about ${pluralize(expectedRuns, 'run')}`
    : `${pluralize(runs, 'run')} done`;
}

/**
 * Formats the time left, estimated from the finished runs. Falls back to the elapsed time if there is no estimate yet,
 * or if the estimate has been exceeded.
 */
function describeTime({ runs, expectedRuns = 0, begunAtMs, lastRunAtMs }: Phase): string {
  const spentMs = performance.now() - begunAtMs;
  const msPerRun = runs < MIN_RUNS_FOR_ESTIMATE ? 0 : (lastRunAtMs - begunAtMs) / runs;
  const leftMs = expectedRuns * msPerRun - spentMs;
  return leftMs > 0 ? `${formatTime(leftMs)} left` : `${formatTime(spentMs)} so far`;
}

function formatTime(ms: number): string {
  const seconds = Math.ceil(ms / 1_000);
  return seconds < 90 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
