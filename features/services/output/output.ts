/** The one place where the output of real processes enters a run. It is limited, split into lines and, on request, kept. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { asShownOnTerminal } from '../../../core/base/util/terminal-escapes.ts';
import type {
  RealProcessReport,
  StartRequest,
} from '../../../core/simulator/host/outside/stand-ins.ts';
import type { KeeperEvent } from '../../machine/keeper/protocol.ts';

/** The most that one process may print in a minute. */
const LIMITS = { lines: 1_500_000, characters: 150_000_000 };
const MINUTE_US = 60_000_000;
/** From this share of a limit on, output can slow a run down. */
const NOISY_SHARE = 0.05;

export type OutputSource = Pick<StartRequest, 'host' | 'program'>;

export type LineListener = (source: OutputSource, lines: readonly string[]) => void;

interface Volume {
  sinceUs: number;
  lines: number;
  characters: number;
}

export class RealOutput {
  /** A process that has printed enough to explain a lag. */
  noisySource: OutputSource | undefined;
  hasAborted = false;
  /** By the id of the process, while it lives. */
  private readonly volumes = new Map<number, Volume>();

  /** @param onLines gets all lines, for `--keep-logs` */
  constructor(
    private readonly abort: (error: QuorateError) => void,
    private readonly onLines: LineListener,
  ) {}

  /**
   * Converts output and poll responses to the text that a terminal would show. For a client, the raw bytes are passed
   * on too.
   */
  admit(event: KeeperEvent, source: StartRequest, nowUs: number): RealProcessReport {
    switch (event.kind) {
      case 'printed': {
        const bytes = Buffer.from(event.bytes, 'latin1');
        const written = bytes
          .toString()
          .replace(/\r?\n$/, '')
          .split(/\r?\n/);
        this.count(event.id, written, source, nowUs);
        const lines = written.map(asShownOnTerminal);
        this.onLines(source, lines);
        const unchanged = !source.isDaemon && { bytes: new Uint8Array(bytes) };
        return { kind: 'printed', stream: event.stream, lines, ...unchanged };
      }
      case 'polled': {
        const { outcome, text } = event.answer;
        return { kind: 'polled', answer: { outcome, text: asShownOnTerminal(text) } };
      }
      case 'health':
        return {
          kind: 'health',
          report: { ...event.report, why: asShownOnTerminal(event.report.why) },
        };
      case 'exited': {
        const { id, ...exit } = event;
        this.volumes.delete(id);
        return exit;
      }
    }
  }

  /** How much of this minute's limit the process has used. */
  shareOfLimit(id: number): number {
    const { lines = 0, characters = 0 } = this.volumes.get(id) ?? {};
    return Math.max(lines / LIMITS.lines, characters / LIMITS.characters);
  }

  private count(id: number, lines: readonly string[], source: OutputSource, nowUs: number): void {
    if (nowUs - (this.volumes.get(id)?.sinceUs ?? nowUs) > MINUTE_US) this.volumes.delete(id);
    const volume = this.volumes.getOrInsertComputed(id, () => ({
      sinceUs: nowUs,
      lines: 0,
      characters: 0,
    }));
    volume.lines += lines.length;
    for (const line of lines) volume.characters += line.length;

    for (const unit of ['lines', 'characters'] as const) {
      if (volume[unit] > LIMITS[unit] * NOISY_SHARE) this.noisySource = source;
      if (volume[unit] <= LIMITS[unit]) continue;

      const limit = `${LIMITS[unit] / 1e6} million ${unit}`;
      this.hasAborted = true;
      this.abort(
        new QuorateError('services/endless-output', {
          name: source.program,
          host: source.host,
          limit,
        }),
      );
    }
  }
}
