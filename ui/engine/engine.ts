/** The engine behind the protocol, for a worker and for Node: files in memory, runs in this thread. */

import type { EventRef } from '../../core/kernel/trace.ts';
import type { Explainer } from '../../core/scenario/run/failure/why.ts';
import type { Past } from '../../core/scenario/run/past.ts';
import { baseOf } from './lab/base.ts';
import { OpenLab } from './lab/open-lab.ts';
import { type OpenFiles, openFiles } from './open-files.ts';
import { type FinishedRun, play } from './play.ts';
import type {
  ChainLink,
  ChartEvent,
  Engine,
  EventQuery,
  Lab,
  LabNews,
  Opened,
  Played,
  PlayRequest,
  SitRequest,
} from './protocol.ts';

const CLOSED = 'no files are open';

/** Several times what ZooKeeper does in ten busy minutes. They take 0.5 GB of memory. */
const MOST_EVENTS = 1_000_000;

export function openEngine(): Engine {
  return new OpenEngine();
}

class OpenEngine implements Engine {
  private files: OpenFiles | undefined;
  private readonly runs = new Map<number, FinishedRun>();
  private lastRun = 0;
  private explained: Past | undefined;
  /** The run that is under way; the next one waits for it. */
  private current: { stopped: boolean } | undefined;
  private last: Promise<unknown> = Promise.resolve();

  async open(...opening: Parameters<Engine['open']>): Promise<Opened> {
    this.files = await openFiles(...opening);
    return this.files.opened;
  }

  play(
    request: PlayRequest,
    progress: (timeMs: number, title: string) => void = () => {},
  ): Promise<Played> {
    const played = this.last.then(async () => {
      const current = { stopped: false };
      this.current = current;
      const { files } = this;
      if (!files) throw new Error(CLOSED);
      const finished = await play(files, request, { current, progress });
      const run = ++this.lastRun;
      this.runs.set(run, finished);
      const { result, chart, text } = finished;
      return { run, result, chart, text };
    });
    this.last = played.catch(() => {});
    return played;
  }

  async stop(): Promise<void> {
    if (this.current) this.current.stopped = true;
  }

  async forget(run: number): Promise<void> {
    this.runs.delete(run);
  }

  async events(run: number, query: EventQuery): Promise<readonly ChartEvent[]> {
    return this.explainer(run)?.events(query) ?? [];
  }

  async causes(run: number, event: EventRef): Promise<readonly ChainLink[]> {
    return this.explainer(run)?.chain(event) ?? [];
  }

  /** Only one run at a time has its events in memory. */
  private explainer(run: number): Explainer | undefined {
    const finished = this.runs.get(run);
    if (!finished) return undefined;
    const { past, result } = finished;
    if (result.traceEvents > MOST_EVENTS) {
      const events = result.traceEvents.toLocaleString('en');
      throw new Error(
        `the run has ${events} events; one with up to a million can be looked through`,
      );
    }
    if (this.explained !== past) this.explained?.release();
    this.explained = past;
    return past.explainer;
  }

  async sit(request: SitRequest, tell: (news: LabNews) => void): Promise<Lab> {
    if (!this.files) throw new Error(CLOSED);
    const lab = new OpenLab(await baseOf(this.files, request), request, tell);
    lab.run().catch((error: unknown) => tell({ kind: 'broken', message: String(error) }));
    return lab;
  }
}
