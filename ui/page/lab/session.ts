/** A lab that the reader sits at: seats, steps, tasks and the growing chart. */

import type { ScenarioPlace } from '../../../core/report/web/embedded.ts';
import type { RunChart } from '../../../core/scenario/chart.ts';
import type { ScenarioResult, StepResult } from '../../../core/scenario/result.ts';
import type { EditedFile, Lab, LabNews, SitRequest, Task } from '../../engine/protocol.ts';
import { Store } from '../store.ts';
import type { Workspace } from '../workspace.ts';
import type { Work } from './kept-work.ts';
import { Seat } from './seat.ts';

export class LabSession {
  readonly chart = new Store<RunChart | undefined>(undefined);
  readonly steps = new Store<readonly StepResult[]>([]);
  readonly tasks = new Store<readonly Task[]>([]);
  readonly timeMs = new Store(0);
  /** Why it does not go on. */
  readonly problem = new Store<string | undefined>(undefined);
  /** Set when the run has ended: then only the last step can be taken back. */
  readonly result = new Store<ScenarioResult | undefined>(undefined);
  /** Nothing runs, and somebody can type. */
  readonly isReady = new Store(false);
  readonly isKept = new Store(true);
  /** Open in an editor. */
  readonly editing = new Store<EditedFile | undefined>(undefined);
  readonly seats: ReadonlyMap<string, Seat>;
  private readonly lab: Promise<Lab>;
  /** When the reader sat down. */
  private startMs: number | undefined;
  private prompts: Readonly<Record<string, string | undefined>> = {};

  constructor(
    workspace: Workspace,
    place: ScenarioPlace,
    readonly hosts: readonly string[],
    /** What broke the cluster of an exercise stays hidden. */
    private readonly isExercise: boolean,
    request: Omit<SitRequest, 'scenario'>,
    /** Returns false if the work is not kept. */
    readonly keep: (change: Partial<Work>) => boolean,
  ) {
    const history: string[] = [];
    this.lab = workspace.sit(place, request, (news) => this.hear(news));
    this.lab.catch((error: Error) => this.problem.set(error.message));
    this.seats = new Map(
      hosts.map((host) => {
        const enter = (line: string) => this.send((lab) => lab.type(host, line));
        const interrupt = () => this.send((lab) => lab.interrupt(host));
        const complete = async (line: string) => (await this.lab).complete(host, line);
        return [host, new Seat({ enter, interrupt, complete }, history)];
      }),
    );
  }

  /** Types a line at a host, or at one with power if this one has none. */
  type(host: string, line: string): void {
    const awake = [host, ...this.hosts].find((one) => this.prompts[one] !== undefined);
    if (awake !== undefined) this.seats.get(awake)!.type(line);
    else this.send((lab) => lab.type(host, line));
  }

  edited(text: string | undefined): void {
    this.editing.set(undefined);
    this.send((lab) => lab.edited(text));
  }

  undo(): void {
    this.send((lab) => lab.undo());
  }

  saved(name: string): Promise<string> {
    return this.lab.then((lab) => lab.saved(name));
  }

  async leave(): Promise<void> {
    await (await this.lab).leave();
  }

  /** The lab, for questions that change nothing. */
  opened(): Promise<Lab> {
    return this.lab;
  }

  private send(ask: (lab: Lab) => Promise<void>): void {
    this.isReady.set(false);
    this.lab.then(ask).catch((error: Error) => this.problem.set(error.message));
  }

  private hear(news: LabNews): void {
    switch (news.kind) {
      case 'screen':
        this.seats.get(news.host)?.write(asLines(news.text));
        break;
      case 'ready':
        void this.getReady(news);
        break;
      case 'step':
        this.steps.update((steps) => [...steps, news.step]);
        break;
      case 'tasks':
        this.tasks.set(news.tasks);
        this.keep({ isSolved: news.tasks.every(({ done }) => done) });
        break;
      case 'typed':
        this.isKept.set(this.keep({ steps: news.steps }));
        break;
      case 'edit':
        this.editing.set(news.file);
        break;
      case 'undone':
        this.steps.set(news.steps);
        break;
      case 'ended':
        this.result.set(news.result);
        break;
      case 'broken':
        this.problem.set(news.message);
    }
  }

  private async getReady({ timeMs, prompts }: LabNews & { kind: 'ready' }): Promise<void> {
    if (!this.chart.value && !this.isExercise) await this.showPast();
    this.prompts = prompts;
    this.timeMs.set(timeMs);
    for (const [host, seat] of this.seats) seat.ready(prompts[host]);
    this.isReady.set(true);
    this.result.set(undefined);
    const chart = await (await this.lab).chart();
    this.startMs ??= this.steps.value.find(({ byHand }) => byHand)?.startMs ?? timeMs;
    this.chart.set(this.isExercise ? withoutFaultsBefore(this.startMs, chart) : chart);
  }

  /** Shows what was typed since the start, if the reader takes over later. */
  private async showPast(): Promise<void> {
    const first = this.steps.value.find(({ setup }) => !setup);
    if (!first) return;
    // What was typed in an earlier visit is on the terminals already.
    const untilMs =
      this.steps.value.find(({ byHand }) => byHand)?.startMs ?? Number.POSITIVE_INFINITY;
    const { screens } = await (await this.lab).chart();
    const typed = screens.filter(({ timeMs }) => timeMs >= first.startMs && timeMs < untilMs);
    for (const { host, terminal, part } of typed) {
      if (terminal !== 'main') continue;
      const text = part.stream === 'typed' ? `${part.prompt}${part.text}\n` : part.text;
      this.seats.get(host)?.write(asLines(text));
    }
  }
}

/** A terminal goes to the start of a line only when it is told to. */
function asLines(text: string): string {
  return text.replace(/\r?\n/g, '\r\n');
}

function withoutFaultsBefore(startMs: number, chart: RunChart): RunChart {
  return { ...chart, faults: chart.faults.filter(({ fromMs }) => fromMs >= startMs) };
}
