/** Runs workloads from the first to the last step, and computes their measures. */

import type { TraceRecord } from '../../../kernel/trace.ts';
import { KIND } from '../../../machine/kinds.ts';
import type { ProcessView } from '../../../plugin/define.ts';
import { describeMeasure, type Measurement } from '../../../plugin/measurement.ts';
import { expand } from '../../../plugin/placeholders.ts';
import { type Period, STANDARD_MEASURES } from '../../../plugin/workload.ts';
import type { WorkloadModel } from '../../model.ts';
import type { WorkloadResult } from '../../result.ts';
import { Waits } from '../failure/waits.ts';
import { StepFailure } from '../outcome.ts';
import type { RunContext } from '../run-context.ts';
import type { Handle } from '../view/names.ts';
import { type Counted, OperationLog, unitOf } from './operation-log.ts';
import { STOP, WORKLOAD_KIND } from './operations.ts';

/** Maximum time in microseconds for a workload to end after the request to stop. */
const LONGEST_STOP = 300_000_000;

const BY_ITSELF = 'by itself';

interface Worker {
  readonly host: string;
  pid?: number;
  startedAt?: number;
  exitedAt?: number;
  /** How the process ended, if it did so before the request to stop. */
  early?: string;
  /** The event of a wait without a timeout, if the process is in one. */
  endless?: TraceRecord | undefined;
}

interface Running {
  readonly model: WorkloadModel;
  readonly log: OperationLog;
  readonly workers: readonly Worker[];
  readonly handle: { -readonly [K in keyof Handle]: Handle[K] };
  readonly startedAt: number;
  stoppedAt: number | undefined;
}

export class Workloads {
  private readonly running = new Map<string, Running>();
  /** Undefined without workloads. */
  private waits: Waits | undefined;

  constructor(private readonly context: RunContext) {
    if (context.scenario.workloads.length > 0) this.listen();
  }

  /** Starts all workloads. Resolves when each is running. @throws SelectionError */
  async start(): Promise<void> {
    const { context } = this;
    const { timeline, names, scenario } = context;
    for (const model of scenario.workloads) {
      const hosts = context.world({ names }, `workload/${model.name}`).hosts(model.hosts);
      const running: Running = {
        model,
        log: new OperationLog(),
        workers: hosts.map((host) => ({ host })),
        handle: { endedAt: undefined },
        startedAt: timeline.now,
        stoppedAt: undefined,
      };
      this.running.set(model.name, running);
      names.bindHosts(model.name, hosts);
      names.setHandle(model.name, running.handle);
      const options = JSON.stringify(filled(model.options, names.text));
      for (const host of hosts) {
        const argv = [model.workload, model.name, options];
        timeline.send(host, { verb: 'start', program: model.workload, argv });
      }
    }
    const all = [...this.running.values()].flatMap(({ workers }) => workers);
    await timeline.until(() => (all.every(hasBegun) ? true : undefined));
  }

  /** Asks all workloads to stop and waits for their end. @throws StepFailure */
  async stop(): Promise<void> {
    const { timeline, view } = this.context;
    if (this.running.size === 0) return;
    timeline.lane.cause = undefined;
    timeline.lane.emit('timeline/workloads-stop', {});
    this.waits?.begin();
    for (const running of this.running.values()) {
      running.stoppedAt ??= timeline.now;
      for (const { host, pid, exitedAt } of running.workers) {
        if (pid === undefined || exitedAt !== undefined) continue;
        timeline.send(host, { verb: 'command', pid, name: STOP, argument: null });
      }
    }
    const open = () =>
      [...this.running.values()].find(({ workers }) => workers.some((one) => !one.exitedAt));
    const deadline = timeline.now + LONGEST_STOP;
    const ended = await timeline.until(() => (open() ? undefined : true), deadline);
    if (ended) return;
    const { model, workers } = open()!;
    const endless = workers.find((one) => !one.exitedAt && one.endless)?.endless;
    if (endless) throw waitsForEver(model, endless);
    const where = workers.filter((one) => !one.exitedAt).map(({ host }) => host);
    const seconds = LONGEST_STOP / 1e6;
    throw new StepFailure(
      `the workload \`${model.name}\` did not end within ${seconds} s of being asked to`,
      {
        at: model.at,
        actual: `it still runs on ${where.join(', ')}`,
        evidence: this.waits?.events(({ lane, pid }) =>
          workers.some((one) => one.pid === pid && one.host === view.hostOf(lane)),
        ),
      },
    );
  }

  /** Processes that ended by themselves, or did not end when they were asked to. */
  get troubled(): readonly { readonly host: string; readonly program: string }[] {
    return [...this.running.values()].flatMap(({ model, workers, stoppedAt }) =>
      workers.flatMap(({ host, early, exitedAt }) => {
        const isStuck = stoppedAt !== undefined && exitedAt === undefined;
        return isStuck || early?.startsWith(BY_ITSELF) ? [{ host, program: model.workload }] : [];
      }),
    );
  }

  processes(name: string, all: readonly ProcessView[]): readonly ProcessView[] | undefined {
    const workers = this.running.get(name)?.workers;
    return (
      workers &&
      all.filter(({ host, pid }) => workers.some((one) => one.host === host && one.pid === pid))
    );
  }

  measure(workload: string, name: string, cut: Cut | undefined): Measurement {
    const running = this.running.get(workload);
    if (!running) return { missing: `\`${workload}\` has not begun` };
    const { model, log, workers } = running;
    if (name === 'lost' && log.verifications < workers.length) {
      const early = workers.find((worker) => worker.early);
      const why = early
        ? `\`${workload}\` ended early on ${early.host} (${early.early}), so nobody verified`
        : `\`${workload}\` has not verified yet`;
      return { missing: why };
    }
    const whole = this.periodOf(running);
    const periods = cut ? cut.periods(whole) : [whole];
    const counted = cut?.counted ?? 'all';
    const value = log.value(name, periods, counted);
    if (typeof value === 'string') return { missing: value };
    const evidence = () =>
      log
        .evidence(name, periods, counted)
        .map(({ lane, sequence }) => ({ hostIndex: lane, sequence }));
    return { value, unit: unitOf(name, this.ownOf(model)), evidence };
  }

  get results(): WorkloadResult[] {
    return [...this.running].map(([name, running]) => {
      const { model, workers } = running;
      const names = [...Object.keys(STANDARD_MEASURES), ...Object.keys(this.ownOf(model))];
      const measures = names.flatMap((measure) => {
        const found = this.measure(name, measure, undefined);
        if ('missing' in found) return [];
        const { value, unit } = found;
        return [[measure, { value, unit, text: describeMeasure(value, unit) }] as const];
      });
      return {
        name,
        workload: model.workload,
        hosts: workers.map(({ host }) => host),
        early: workers.flatMap(({ host, early, exitedAt }) =>
          early === undefined ? [] : [{ host, how: early, atMs: (exitedAt ?? 0) / 1_000 }],
        ),
        measures: Object.fromEntries(measures),
      };
    });
  }

  private ownOf({ workload }: WorkloadModel) {
    return this.context.registry.workloads.get(workload)!.definition.measures ?? {};
  }

  private periodOf({ startedAt, stoppedAt, workers }: Running): Period {
    const exits = workers.map(({ exitedAt }) => exitedAt);
    const allGone = exits.every((at) => at !== undefined) ? Math.max(...(exits as number[])) : 0;
    const now = this.context.timeline.now;
    return { from: startedAt, to: Math.max(startedAt, stoppedAt ?? (allGone || now)) };
  }

  private listen(): void {
    const { timeline, view } = this.context;
    this.waits = new Waits(timeline);
    timeline.on(KIND.started, ({ pid, lane, data }) => {
      const [program, name] = data.argv as readonly string[];
      const running = this.running.get(name ?? '');
      const host = view.hostOf(lane);
      const worker = running?.workers.find((one) => one.host === host);
      if (worker && worker.pid === undefined && running?.model.workload === program) {
        worker.pid = pid;
      }
    });
    this.hear(WORKLOAD_KIND.started, ({ worker, time }) => {
      worker.startedAt = time;
    });
    this.hear(WORKLOAD_KIND.begun, ({ running, source, time, data }) =>
      running.log.began(source, data.id as number, time),
    );
    this.hear(WORKLOAD_KIND.ended, ({ running, worker, source, data, record }) => {
      worker.endless = undefined;
      running.log.ended(source, data.id as number, record);
    });
    this.hear(KIND.timeout, ({ worker, record }) => {
      worker.endless = record.data.ms === 0 ? record : undefined;
    });
    this.hear(WORKLOAD_KIND.verified, ({ running, source, data }) =>
      running.log.verified(source, data.lost as number),
    );
    this.hear(WORKLOAD_KIND.measured, ({ running, source, data }) =>
      running.log.measured(source, data.measure as string, data.value as number),
    );
    this.hear(KIND.exited, ({ running, worker, source, time, data }) => {
      worker.exitedAt = time;
      running.log.gone(source, time);
      if (running.stoppedAt === undefined || data.signal !== '') worker.early = howEnded(data);
      if (running.workers.every((one) => one.exitedAt !== undefined)) {
        running.handle.endedAt = timeline.now;
      }
    });
  }

  private hear(kind: string, listener: (heard: Heard) => void): void {
    const { timeline, view } = this.context;
    timeline.on(kind, (record) => {
      const { lane, pid, time, data } = record;
      const host = view.hostOf(lane);
      for (const running of this.running.values()) {
        const worker = running.workers.find((one) => one.host === host && one.pid === pid);
        if (worker) listener({ running, worker, source: `${host}/${pid}`, time, data, record });
      }
    });
  }
}

/** The periods that count, and how to treat operations at their edges. */
export interface Cut {
  readonly counted: Counted;
  periods(whole: Period): readonly Period[];
}

interface Heard {
  readonly running: Running;
  readonly worker: Worker;
  readonly source: string;
  readonly time: number;
  readonly data: Readonly<Record<string, unknown>>;
  readonly record: TraceRecord;
}

/** The failure of a client without a timeout whose server no longer responds. */
function waitsForEver({ name, at }: WorkloadModel, endless: TraceRecord): StepFailure {
  const { label, key } = endless.data;
  const why = `${label}, and \`${key}\` sets no limit`;
  return new StepFailure(`the workload \`${name}\` waits for ever: ${why}`, { at, about: endless });
}

function hasBegun({ startedAt, exitedAt }: Worker): boolean {
  return startedAt !== undefined || exitedAt !== undefined;
}

function howEnded({ signal, code }: Readonly<Record<string, unknown>>): string {
  if (signal === 'POWER') return 'its host lost power';
  return signal ? `SIG${signal}` : `${BY_ITSELF}, with exit code ${code}`;
}

function filled(value: unknown, text: (name: string, field?: string) => string): unknown {
  if (typeof value === 'string') return expand(value, text);
  if (Array.isArray(value)) return value.map((one) => filled(one, text));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, filled(one, text)]));
}
