/** The files of the page, the engine that plays them, and the runs that there are. */

import type { EventRef } from '../../core/kernel/trace.ts';
import type { Embedded, ScenarioPlace } from '../../core/report/web/embedded.ts';
import type { RunChart } from '../../core/scenario/chart.ts';
import type { ScenarioResult } from '../../core/scenario/result.ts';
import type {
  ChainLink,
  ChartEvent,
  Engine,
  EventQuery,
  Lab,
  LabNews,
  Opened,
  ScenarioInfo,
  SitRequest,
} from '../engine/protocol.ts';
import { startEngine } from './connect.ts';
import { Store } from './store.ts';

export interface Run extends ScenarioPlace {
  readonly seed: number;
  readonly result: ScenarioResult;
  /** Undefined for a run of a report that was too large: it can be played again. */
  readonly chart: RunChart | undefined;
  /** Its number in the engine. Undefined for a run that took place elsewhere. */
  readonly played?: number;
}

/** A run whose chart is there. */
export type ChartedRun = Run & { readonly chart: RunChart };

/** What the engine is playing now. */
export interface Progress extends ScenarioPlace {
  readonly seed: number;
  readonly timeMs: number;
  readonly step: string;
}

export class Workspace {
  readonly files: Store<Readonly<Record<string, string>>>;
  readonly runs: Store<readonly Run[]>;
  readonly opened = new Store<Opened | undefined>(undefined);
  readonly progress = new Store<Progress | undefined>(undefined);
  /** Why files are not here: one sentence each. */
  readonly unread = new Store<readonly string[]>([]);
  /** Why the engine does not work. */
  readonly trouble = new Store<string | undefined>(undefined);
  private engine: Promise<Engine> | undefined;
  private isStopped = false;

  constructor(readonly embedded: Embedded) {
    this.files = new Store(embedded.files);
    this.runs = new Store<readonly Run[]>(embedded.runs);
  }

  /** Starts the engine at its first use: a report can be read without it. */
  started(): Promise<Engine> {
    this.engine ??= this.start();
    return this.engine;
  }

  private async start(): Promise<Engine> {
    const engine = startEngine((message) => this.trouble.set(message));
    this.opened.set(await this.open(engine, this.files.value));
    return engine;
  }

  private open(engine: Engine, files: Readonly<Record<string, string>>): Promise<Opened> {
    const { folder, params } = this.embedded;
    return engine.open(files, folder, params);
  }

  /** Replaces the files, after a change on disk or with those of a link. What was played is old. */
  async replace(
    files: Readonly<Record<string, string>>,
    problems: readonly string[] = [],
  ): Promise<void> {
    const opened = this.engine && (await this.open(await this.engine, files));
    // Screens follow the files: by then, the engine must know them.
    if (opened) this.opened.set(opened);
    this.unread.set(problems);
    this.runs.set([]);
    this.files.set(files);
  }

  async infoOf({ file, index }: ScenarioPlace): Promise<ScenarioInfo> {
    await this.started();
    const { scenarios = [], problems = [] } = this.opened.value ?? {};
    const info = scenarios.filter((one) => one.file === file)[index];
    if (info) return info;
    const problem = problems.find(({ at }) => at.file === file) ?? problems[0];
    throw new Error(problem?.message ?? `there is no scenario in ${file}`);
  }

  runAt(place: ScenarioPlace, seed?: number): Run | undefined {
    return this.runs.value.find(
      (run) =>
        run.file === place.file &&
        run.index === place.index &&
        (seed === undefined || run.seed === seed),
    );
  }

  /** Plays a scenario. The run takes the place of an earlier one with the same seed. */
  async play(place: ScenarioPlace, seed?: number): Promise<Run> {
    const run = await this.tryOut(place, seed);
    this.keep(run);
    return run;
  }

  private keep(run: Run): void {
    const isSame = (one: Run) =>
      one.file === run.file && one.index === run.index && one.seed === run.seed;
    this.runs.update((runs) =>
      runs.some(isSame) ? runs.map((one) => (isSame(one) ? run : one)) : [...runs, run],
    );
  }

  /** Plays a scenario without keeping the result; with `longerMs`, its failed step waits longer. */
  async tryOut({ file, index }: ScenarioPlace, seed?: number, longerMs?: number): Promise<Run> {
    const engine = await this.started();
    const info = await this.infoOf({ file, index });
    const used = seed ?? info.seed;
    const request = {
      scenario: info.index,
      seed: used,
      ...(longerMs !== undefined && { longerMs }),
    };
    const tell = (timeMs: number, step: string) =>
      this.progress.set({ file, index, seed: used, timeMs, step });
    tell(0, 'start');
    try {
      const { run, result, chart } = await engine.play(request, tell);
      return { file, index, seed: used, result, chart, played: run };
    } finally {
      this.progress.set(undefined);
    }
  }

  /** Plays several scenarios one after the other. Their charts are made when somebody looks. */
  async playAll(places: readonly ScenarioPlace[], seeds: number): Promise<void> {
    this.isStopped = false;
    for (const place of places) {
      const { seed } = await this.infoOf(place);
      for (let next = seed; next < seed + seeds && !this.isStopped; next++) {
        const { played, chart, ...run } = await this.tryOut(place, next);
        this.keep({ ...run, chart: undefined });
        if (played !== undefined) await (await this.started()).forget(played);
      }
    }
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await (await this.started()).stop();
  }

  /** The causes of an event. A run that took place elsewhere is played again first. */
  async causes(run: Run, event: EventRef): Promise<readonly ChainLink[]> {
    const { played, result } = run.played === undefined ? await this.play(run, run.seed) : run;
    if (result.traceHash !== run.result.traceHash) {
      throw new Error('Here this run takes another course than in the report.');
    }
    return (await this.started()).causes(played!, event);
  }

  /** Events of a run that the engine has played. */
  async events({ played }: Run, query: EventQuery): Promise<readonly ChartEvent[]> {
    return played === undefined ? [] : (await this.started()).events(played, query);
  }

  async sit(
    place: ScenarioPlace,
    request: Omit<SitRequest, 'scenario'>,
    tell: (news: LabNews) => void,
  ): Promise<Lab> {
    const engine = await this.started();
    const { index } = await this.infoOf(place);
    return engine.sit({ ...request, scenario: index }, tell);
  }
}
