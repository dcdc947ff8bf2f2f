/**
 * A copy of a run, paused at one moment, to inspect its hosts and open their web pages. Web requests
 * take virtual time, so they go to this copy and never to the user's own run.
 */

import { msg, TranslatableError } from '../../core/base/errors/message.ts';
import type { CommandResult } from '../../core/result/step.ts';
import type {
  Breakpoints,
  InteractiveClient,
  InteractiveEvent,
  InteractiveRequest,
  PauseState,
} from '../../core/runner/modes/interactive-client.ts';
import type { PlainValue } from '../../core/simulator/kernel/codec.ts';
import type { TypedStepData } from '../../features/interactive/shell/plain-step.ts';
import { parseTypedStep } from '../../features/interactive/shell/typed-step.ts';
import { browse } from './browse.ts';
import { inspect } from './lab/inspect.ts';
import type { LabSetup } from './lab/setup.ts';
import type {
  InspectRequest,
  InspectResult,
  Replay,
  ReplayRequest,
  WebResponse,
} from './protocol.ts';
import { waitLonger } from './run.ts';
import { runInline } from './run-inline.ts';

/** Runs a task when the thread is free. */
export type Enqueue = <T>(task: () => Promise<T>) => Promise<T>;

/** If web requests have advanced the copy by more than this, the next request gets a new copy. */
const MAX_DRIFT_MS = 500;

export class LocalReplay implements Replay {
  private copy: PausedRun | undefined;
  private isClosed = false;

  constructor(
    private readonly base: LabSetup,
    private readonly request: ReplayRequest,
    private readonly enqueue: Enqueue,
  ) {}

  inspect(place: InspectRequest): Promise<InspectResult> {
    return this.use(0, (copy) =>
      inspect(place, this.base.scenario.cluster.hosts, async (host, probe) => {
        await copy.send({ kind: 'look', host, probe });
        return copy.seen;
      }),
    );
  }

  browse(url: string): Promise<WebResponse> {
    const { hosts } = this.base.scenario.cluster;
    return this.use(MAX_DRIFT_MS, (copy) =>
      browse(url, hosts, copy.place, (host, line) => copy.type(host, line)),
    );
  }

  async close(): Promise<void> {
    this.isClosed = true;
    this.copy?.stop();
    await this.enqueue(async () => this.copy?.leave());
  }

  private use<T>(driftMs: number, task: (copy: PausedRun) => Promise<T>): Promise<T> {
    return this.enqueue(async () => {
      if (this.isClosed) throw new TranslatableError(msg`[replay-closed] the replay is closed`);
      if (!this.copy || this.copy.driftMs > driftMs) {
        await this.copy?.leave();
        this.copy = new PausedRun(this.base, this.request);
      }
      await this.copy.arrived;
      return task(this.copy);
    });
  }
}

/**
 * Starts the run, and resolves `arrived` once it pauses at the requested point. While paused, the run is waiting for
 * `ask` to return. `send` supplies that answer, and waits for the next pause.
 */
class PausedRun implements InteractiveClient {
  readonly stops: Breakpoints;
  readonly arrived: Promise<void>;
  place!: PauseState;
  seen: PlainValue = null;
  private readonly earlier: TypedStepData[];
  /** Rejects when the run ends, so that nobody waits forever for another pause. */
  private readonly ended: Promise<never>;
  /** The pause that the user requested. The timeline can reach later pauses while a web page loads. */
  private first: PauseState | undefined;
  private readonly commands = new Map<string | undefined, CommandResult>();
  private terminals = 0;
  private answer: (request: InteractiveRequest) => void = () => {};
  private onPause: () => void = () => {};
  private isStopped = false;

  constructor(
    private readonly base: LabSetup,
    { timeMs, earlier = [], longerMs = 0 }: ReplayRequest,
  ) {
    this.stops = base.stops;
    const replays = waitLonger(longerMs);

    if (timeMs !== undefined)
      replays.push({ until: { timeUs: Math.round(timeMs * 1_000) }, next: 'pause' });
    this.earlier = [...(earlier as readonly TypedStepData[])];
    this.ended = runInline(base.scenario, {
      seed: base.seed,
      replays,
      client: this,
      ofSweep: true,
      interrupted: () => this.isStopped,
      onStep: ({ commands }) => {
        for (const command of commands) this.commands.set(command.terminal, command);
      },
    }).then(() =>
      Promise.reject(
        new TranslatableError(msg`[run-ends-here] the run ends here; choose an earlier moment`),
      ),
    );
    this.arrived = this.next();
  }

  get driftMs(): number {
    return this.first ? this.place.timeMs - this.first.timeMs : 0;
  }

  /**
   * Called at each pause. Replays the user's earlier steps until none is left or the requested time (`moment`) has
   * come. That pause becomes `first`. A later pause of another kind gets a long wait, which lets time advance for the
   * pending request without running more of the timeline.
   */
  async ask(place: PauseState): Promise<InteractiveRequest> {
    const hasArrived = this.first !== undefined || place.why === 'moment';
    const typed = hasArrived ? undefined : this.earlier.shift();
    if (typed) return this.step(typed, place);

    this.first ??= place;
    if (place.why !== this.first.why) return this.step({ wait: '1h' }, place);

    this.place = place;
    this.onPause();
    return new Promise((resolve) => {
      this.answer = resolve;
    });
  }

  notify(news: InteractiveEvent): void {
    if (news.kind === 'seen') this.seen = news.answer;
  }

  send(request: InteractiveRequest): Promise<void> {
    this.answer(request);
    return this.next();
  }

  /** Runs a command in a new terminal, since a step may be using the host's default terminal. */
  async type(host: string, line: string): Promise<CommandResult | undefined> {
    const terminal = `page-browser-${++this.terminals}`;
    await this.send(this.step({ host, terminal, run: line }, this.place));
    return this.commands.get(terminal);
  }

  stop(): void {
    this.isStopped = true;
  }

  async leave(): Promise<void> {
    this.stop();
    this.answer({ kind: 'leave' });
    await this.ended.catch(() => {});
  }

  private step(plain: TypedStepData, place: PauseState): InteractiveRequest {
    const { scenario, registry } = this.base;
    return { kind: 'step', step: parseTypedStep(plain, place, scenario.cluster, registry) };
  }

  /** Resolves when the run pauses again. */
  private next(): Promise<void> {
    const waiting = new Promise<void>((resolve) => {
      this.onPause = resolve;
    });
    return Promise.race([waiting, this.ended]);
  }
}
