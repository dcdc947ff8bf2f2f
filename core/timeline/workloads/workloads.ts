/**
 * Runs workloads for the duration of the timeline, and computes their measures.
 *
 * A workload has one process, a `Worker`, on each of its hosts. It starts before the first step. After the last step it
 * is asked to stop, verifies its data, and exits; only then is `lost` known. operations.ts is the host's side, and
 * operation-log.ts defines outages and gaps. A `filter` limits a measure to a part of the run.
 */

import {
  english,
  isMessage,
  type Message,
  messageFromNotes,
  msg,
  render,
  type Text,
} from '../../base/errors/message.ts';
import { isRecord, mapValues } from '../../base/util/records.ts';
import type { ProcessView } from '../../plugin/declarations/define.ts';
import {
  isLatencyMeasure,
  isStandardMeasure,
  type MeasureSpec,
  type Period,
  STANDARD_MEASURES,
} from '../../plugin/declarations/workload.ts';
import {
  formatValueOrLowerBound,
  type Measurement,
  toMeasurement,
} from '../../plugin/matchers/measurement.ts';
import type { NameResolver } from '../../plugin/matchers/pattern.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { OutageBar, WorkloadOperations } from '../../result/chart.ts';
import type { MeasureResult, WorkloadResult } from '../../result/result.ts';
import type { WorkloadModel } from '../../scenario/model.ts';
import { leaves } from '../../scenario/step-parts.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { timeoutDescription } from '../../simulator/host/records/timeout.ts';
import type { RuntimeKind } from '../../simulator/kernel/events.ts';
import type { RecordOf, TraceRecord } from '../../simulator/kernel/trace.ts';
import { collectChecks } from '../assertions/check-needs.ts';
import { StepFailure } from '../failure-draft.ts';
import type { RunObserver } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import type { StepHandle } from '../view/names.ts';
import type { TrackedPart } from '../view/reads.ts';
import type { WorkloadHistories } from './histories.ts';
import { KEY_SUFFIX_VARIABLE, KeySuffixes } from './key-suffixes.ts';
import { OpenOutages, outageLimitUs } from './open-outages.ts';
import { OperationLog, type TimeoutJudge } from './operation-log.ts';
import type { MeasureExtent } from './operation-tally.ts';
import {
  HISTORY_ONLY,
  hasPreparation,
  MIN_PAUSE_COMMAND,
  noteOf,
  QUIET_COMMAND,
  SLOW_COMMAND,
  STOP_COMMAND,
  SUBJECT_PREFIX,
  WORKLOAD_KIND,
} from './operations.ts';
import { QuietPeriods } from './quiet-periods.ts';
import { Reachability } from './reachability.ts';
import { MIN_OUTAGE_US, type Outage, periodLength } from './subject.ts';
import { assumedLosses, uncountedLosses } from './uncounted-losses.ts';

/** How long a workload may take to exit after it is asked to stop. */
const STOP_TIMEOUT_US = 300_000_000;

/** Warn that `longest-gap` hides an outage if the outage is at least twice the gap, and longer by this margin. */
const HIDDEN_OUTAGE_MARGIN_US = 5_000_000;

/** A workload with a client that has waited this long keeps its pace, so that its own outage is measured exactly. */
const OWN_WAIT_US = 10_000_000;

/** The longest pause before an operation, as a multiple of `every`. */
const MAX_PAUSE_FACTOR = 1.5;

const UNLIMITED_TIMEOUT_MS = 0;

const OUTAGE_MEASURES = ['longest-outage', 'unserved'];
const ERROR_COUNTS = ['errors', 'failed', 'unknown'];
/** The standard measures that a dead client does not make look better. */
const AMOUNTS_OF_WORK = ['ops', 'acknowledged', 'acknowledged-writes', 'rate'];
/** The standard measures that reads alone can raise. */
const AMOUNTS_OF_SUCCESS = ['acknowledged', 'rate'];
/** The standard measures that change between operations. */
const TIMED_MEASURES = ['longest-gap', 'longest-outage', 'rate'];

interface Worker {
  readonly host: string;
  pid?: number;
  start?: TraceRecord;
  exitedAt?: number;
  /** How the process exited, if that was before it was asked to stop, or by a signal at any time. */
  early?: Text;
  hasEndedByItself?: boolean;
  /** True if the process exited with 0 after it was asked to stop. */
  hasFinished?: boolean;
  /** The exit code, if the process ended by itself with an error. */
  errorCode?: number;
  /** If the process is blocked in a wait without a timeout, the event that recorded this wait. */
  endless?: RecordOf<'process/timed-out'> | undefined;
}

interface RunningWorkload {
  readonly model: WorkloadModel;
  readonly log: OperationLog;
  readonly workers: readonly Worker[];
  readonly handle: StepHandle;
  startedAt: number;
  stoppedAt: number | undefined;
  isSlow?: boolean;
  isGapChecked?: boolean;
  isOutageChecked?: boolean;
}

export class Workloads implements RunObserver {
  private readonly running = new Map<string, RunningWorkload>();
  private readonly quietPeriods: QuietPeriods[] = [];
  /** The last check of each latency measure, such as `writer.p99`, up to the first failure. */
  private readonly latencyChecks = new Map<
    string,
    { running: RunningWorkload; filter: PeriodFilter | undefined }
  >();
  /** By workload: all that its measures are computed from, except for the time. */
  private readonly trackedPart: TrackedPart;
  /** Set if a workload counts timeouts. */
  private readonly reachability: Reachability | undefined;

  /** Whether a check has asked for `lost` before anything failed, and a history could not tell. */
  isLossUnknown = false;

  constructor(
    private readonly context: RunContext,
    private readonly histories: WorkloadHistories,
  ) {
    this.trackedPart = context.view.tracker.part('workloads');
    const { workloads } = context.scenario;
    if (workloads.some((model) => this.definitionOf(model).countsTimeouts))
      this.reachability = new Reachability(context);
    if (workloads.length > 0) this.listen();
  }

  /** Starts all workloads. Resolves when each is running. @throws SelectionError */
  async start(): Promise<void> {
    const { context } = this;
    const { timeline, names, scenario } = context;
    const suffixes = new KeySuffixes(scenario.cluster);
    for (const model of scenario.workloads) {
      const hosts = context.stepView({ names }, `workload/${model.name}`).hosts(model.hosts);
      const running: RunningWorkload = {
        model,
        log: new OperationLog(this.timeoutJudgeOf(model)),
        workers: hosts.map((host) => ({ host })),
        handle: { endedAt: undefined },
        startedAt: timeline.now,
        stoppedAt: undefined,
      };
      this.running.set(model.name, running);
      names.bindHosts(model.name, hosts);
      names.setHandle(model.name, running.handle);
      this.slowWhenQuiet(running);

      const options = mapValues(model.options, (value) => expandDeep(value, names.text));
      const { definition } = context.registry.workloads.get(model.workload)!;
      for (const [index, host] of hosts.entries()) {
        // Pass this argument only to workloads with a data model, so that old recordings keep their traces.
        const share = definition.model ? [`${index + 1}/${hosts.length}`] : [];
        const argv = [model.workload, model.name, JSON.stringify(options), ...share];
        const suffix = suffixes.assign({ ...model, options }, definition, host);
        const env = { [KEY_SUFFIX_VARIABLE]: suffix };
        timeline.send(host, { verb: 'start', program: model.workload, argv, env });
      }
    }

    const allWorkers = [...this.running.values()].flatMap(({ workers }) => workers);
    const hasStartedOrExited = ({ start, exitedAt }: Worker) =>
      start !== undefined || exitedAt !== undefined;
    await timeline.until(() => (allWorkers.every(hasStartedOrExited) ? true : undefined));

    const prepares = ({ workload }: WorkloadModel) =>
      hasPreparation(context.registry.workloads.get(workload)!.definition);
    if (scenario.workloads.some(prepares)) this.countFromNow();
  }

  private timeoutJudgeOf(model: WorkloadModel): TimeoutJudge | undefined {
    const { countsTimeouts, serverRole = '' } = this.definitionOf(model);
    if (!countsTimeouts) return undefined;

    return (source, server, period) => {
      const { workers } = this.running.get(model.name)!;
      const client = workers.find((worker) => sourceOf(worker) === source)!.host;
      return this.reachability!.couldAnswer({ ...period, client, server, serverRole });
    };
  }

  private slowWhenQuiet(running: RunningWorkload): void {
    const { slowWhenQuietUs } = running.model;
    if (slowWhenQuietUs === undefined) return;
    const onChange = (isQuiet: boolean) => this.sendToWorkers(running, QUIET_COMMAND, isQuiet);
    this.quietPeriods.push(new QuietPeriods(this.context.timeline, slowWhenQuietUs, onChange));
  }

  onStepBegin(): void {
    for (const periods of this.quietPeriods) periods.onStepBegin();
  }

  countFromNow(): void {
    for (const running of this.running.values()) running.startedAt = this.context.timeline.now;
  }

  /** Makes the clients of each workload wait at least this long between two operations. */
  setMinPause(pauseMsOf: (workload: string) => number): void {
    for (const [name, running] of this.running)
      this.sendToWorkers(running, MIN_PAUSE_COMMAND, pauseMsOf(name));
  }

  /** 0 until an operation has succeeded. */
  medianLatencyMs(workload: string): number {
    const median = this.measure(workload, 'p50', undefined);
    return 'missing' in median ? 0 : median.value / 1_000;
  }

  /**
   * Asks all workloads to stop, and waits until they exit. With `mayGoOn`, a workload whose outages the scenario limits
   * first keeps running until its ongoing outages can be judged (open-outages.ts).
   * @throws StepFailure
   */
  async stop(mayGoOn: boolean): Promise<void> {
    const { timeline } = this.context;
    if (this.running.size === 0) return;

    timeline.lane.cause = undefined;
    timeline.lane.emit('timeline/workloads-stop', {});
    await Promise.all(
      [...this.running.values()].map((running) => this.askToStop(running, mayGoOn)),
    );

    const findUnfinished = () =>
      [...this.running.values()].find(({ workers }) => workers.some((worker) => !worker.exitedAt));
    const deadline = timeline.now + STOP_TIMEOUT_US;
    const haveAllExited = await timeline.until(
      () => (findUnfinished() ? undefined : true),
      deadline,
    );
    if (haveAllExited) return this.announceLosses();

    const { model, workers } = findUnfinished()!;
    const endless = workers.find((worker) => !worker.exitedAt && worker.endless)?.endless;
    if (endless) throw endlessWaitFailure(model, endless);

    const where = workers.filter((worker) => !worker.exitedAt).map(({ host }) => host);
    const seconds = STOP_TIMEOUT_US / 1e6;
    const message = msg`[workload-did-not] the workload \`${model.name}\` did not finish within ${seconds} s of being asked to stop`;

    throw new StepFailure(message, {
      at: model.at,
      violations: [{ kind: 'stuck-workload', workload: model.name }],
      actual: msg`[still-runs] it is still running on ${where.join(', ')}`,
      about: workers.find((worker) => !worker.exitedAt)?.start,
    });
  }

  /** A workload that leaves `lost` to its history cannot report it, so checks of `workload/verified` learn it here. */
  private async announceLosses(): Promise<void> {
    const { timeline } = this.context;
    const announced: RunningWorkload[] = [];

    for (const [workload, running] of this.running) {
      if (!this.hasCompleteHistory(running) || running.log.verifications > 0) continue;
      const lost = this.histories.countLost(workload);
      if (isMessage(lost)) continue;

      const program = running.model.workload;
      for (const [index, { host, pid }] of running.workers.entries()) {
        // The hosts' values are summed, so only the first carries the total.
        const data = { workload, lost: index === 0 ? lost : 0 };
        const event = { kind: WORKLOAD_KIND.verified, data, pid: pid!, program };
        timeline.deliver(host, { verb: 'emit', event });
      }
      announced.push(running);
    }

    const hasArrived = ({ log, workers }: RunningWorkload) => log.verifications >= workers.length;
    if (announced.length > 0) await timeline.until(() => announced.every(hasArrived) || undefined);
  }

  private hasCompleteHistory({ model, workers, log }: RunningWorkload): boolean {
    const isVerified = log.verifications >= workers.length;
    const isOver = isVerified || workers.every(({ hasFinished }) => hasFinished);
    return isOver && this.histories.has(model.name);
  }

  afterFinalChecks(): void {
    this.histories.observeDirtyReads();
    for (const { model, workers } of this.running.values())
      this.context.observe(
        { kind: 'workload-ended', processes: workers },
        { title: model.name, at: model.at },
      );
    this.histories.audit((workload) => this.stoppedUsOf(workload));
    this.observeCheckedFailures();
  }

  /** When the workload was asked to stop. Undefined if all its processes ended early. */
  private stoppedUsOf(workload: string): number | undefined {
    const running = this.running.get(workload);
    return running?.workers.some(({ early }) => !early) ? running.stoppedAt : undefined;
  }

  private observeCheckedFailures(): void {
    const { scenario, observe } = this.context;
    const checks = leaves(collectChecks(scenario));

    for (const [workload, running] of this.running) {
      const check = checks.find(({ options }) => options.measure === `${workload}.failed`);
      if (!check) continue;

      const checkedMetrics = checks
        .map(({ options }) => String(options.measure))
        .flatMap((measure) =>
          measure.startsWith(`${workload}.`) ? measure.slice(workload.length + 1) : [],
        );
      const unknownCount = Number(running.log.value('unknown', this.extentOf(running)));
      observe({ kind: 'failures-checked', workload, checkedMetrics, unknownCount }, check);
    }
  }

  private async askToStop(running: RunningWorkload, mayGoOn: boolean): Promise<void> {
    const { timeline, scenario } = this.context;
    const { model, log, workers } = running;
    const limitUs = outageLimitUs(scenario, model.name);
    if (mayGoOn && limitUs !== undefined) {
      const liveSubjects = () =>
        log.subjectsOf(workers.filter(({ exitedAt }) => !exitedAt).map(sourceOf));
      const outages = new OpenOutages(timeline, liveSubjects, limitUs);
      if (outages.needMoreTime) await outages.decided();
      outages.close();
    }

    running.stoppedAt ??= timeline.now;
    this.trackedPart.changed(model.name);
    this.sendToWorkers(running, STOP_COMMAND, null);
  }

  private sendToWorkers(
    { workers }: RunningWorkload,
    name: string,
    argument: boolean | number | null,
  ): void {
    // Only the watch sets a minimum pause, and clients would be probed around each action.
    const isAction = name !== MIN_PAUSE_COMMAND;
    for (const { host, pid, exitedAt } of workers) {
      if (pid === undefined || exitedAt !== undefined) continue;
      this.context.timeline.send(host, { verb: 'command', pid, name, argument }, isAction);
    }
  }

  /**
   * Slows a workload down while another workload has waited for longer than this one's `slow-after`. Restores its pace
   * when that wait ends, or when its own clients have to wait.
   */
  private adjustPace(): void {
    const workloads = [...this.running.values()];
    if (workloads.every(({ model }) => model.slowAfter === undefined)) return;
    const longestWaitsUs = workloads.map(({ log }) => log.longestWait(this.context.timeline.now));
    for (const [at, running] of workloads.entries()) {
      const { slowAfter = Infinity } = running.model;
      const isSlow = Math.max(...longestWaitsUs) > slowAfter && longestWaitsUs[at]! < OWN_WAIT_US;
      if (isSlow === (running.isSlow ?? false)) continue;
      running.isSlow = isSlow;
      this.sendToWorkers(running, SLOW_COMMAND, isSlow);
    }
  }

  /** The processes that exited by themselves, or did not stop when asked to. */
  get failedProcesses(): readonly { readonly host: string; readonly program: string }[] {
    return [...this.running.values()].flatMap(({ model, workers, stoppedAt }) =>
      workers.flatMap(({ host, hasEndedByItself, exitedAt }) => {
        const isStuck = stoppedAt !== undefined && exitedAt === undefined;
        return isStuck || hasEndedByItself ? [{ host, program: model.workload }] : [];
      }),
    );
  }

  processes(name: string, candidates: readonly ProcessView[]): readonly ProcessView[] | undefined {
    const workers = this.running.get(name)?.workers;
    const isWorker = ({ host, pid }: ProcessView) =>
      workers?.some((worker) => worker.host === host && worker.pid === pid);
    return workers && candidates.filter(isWorker);
  }

  /** Returns a measure's value for a check. With `soFar`, an outage measure is 0 until the first operation begins. */
  checked(
    workload: string,
    name: string,
    filter: PeriodFilter | undefined,
    soFar = false,
  ): Measurement {
    this.trackedPart.read(workload);
    const running = this.running.get(workload);
    if (running && name === 'longest-gap') running.isGapChecked = true;
    const fullName = `${workload}.${name}`;
    if (running && isLatencyMeasure(fullName) && !this.context.failure)
      this.latencyChecks.set(fullName, { running, filter });

    const measurement = this.measure(workload, name, filter);
    if (running && name === 'lost' && 'missing' in measurement) {
      const haveAllFinished = running.workers.every(({ hasFinished }) => hasFinished);
      if (haveAllFinished && !this.countsLosses(running.model)) {
        const isIdle = running.log.value('acknowledged', this.extentOf(running, filter)) === 0;
        return assumedLosses(running.model, isIdle, this.context);
      }
      this.isLossUnknown ||= this.hasCompleteHistory(running) && !this.context.failure;
    }
    if (!running || !OUTAGE_MEASURES.includes(name)) return measurement;

    // A check after the first failure must not change the facts of that failure.
    if (!this.context.failure) running.isOutageChecked = true;
    return soFar && 'missing' in measurement ? { value: 0, unit: 'duration' } : measurement;
  }

  /** Whether a measure can change before the workload's next event. The time without a client counts too. */
  changesWithTime(workload: string, name: string): boolean {
    const workers = this.running.get(workload)?.workers;
    return !workers || TIMED_MEASURES.includes(name) || workers.every(wasKilled);
  }

  /**
   * Computes a measure, and flags two ways in which it can look good without proving anything: `isIdle` for a 0 with no
   * operations behind it, and `hadNoClient` if all processes had been killed for part of the measured time.
   */
  private measure(workload: string, name: string, filter: PeriodFilter | undefined): Measurement {
    const running = this.running.get(workload);
    if (!running) return render({ missing: msg`[not-begun] \`${workload}\` has not started` });

    const { model, log } = running;
    const extent = this.extentOf(running, filter);
    const value = name === 'lost' ? this.lostWrites(running) : log.value(name, extent);
    if (isMessage(value)) return render({ missing: value });

    const evidence = () =>
      log
        .evidence(name, this.extentOf(running, filter))
        .map(({ lane, sequence }) => ({ hostIndex: lane, sequence }));

    const declaredMeasures = this.declaredMeasuresOf(model);
    const isStandard = isStandardMeasure(name);
    const spec: MeasureSpec | undefined = isStandard
      ? STANDARD_MEASURES[name]
      : declaredMeasures[name];
    const isTimeoutCount = log.isTimeoutCount(name);
    const basis = isTimeoutCount ? 'ops' : basisOf(name, spec, isStandard);
    const isIdle = value === 0 && basis !== undefined && log.value(basis, extent) === 0;

    const isLowerBetter = isStandard
      ? !AMOUNTS_OF_WORK.includes(name)
      : isTimeoutCount || spec?.isHarm === true;
    const hadNoClient = isLowerBetter && this.timeWithoutClient(running, filter) >= MIN_OUTAGE_US;
    const hasOnlyReads =
      filter !== undefined && AMOUNTS_OF_SUCCESS.includes(name) && log.hasOnlyRead(extent);
    const doubts = { isIdle, hadNoClient, hasOnlyReads };
    return { ...toMeasurement(value, spec?.unit ?? 'count'), evidence, ...doubts };
  }

  /**
   * Returns the number of lost writes, or why it is unknown. A workload with a model may report 0 and leave the
   * counting to the history checker, so its history is consulted too.
   */
  private lostWrites(running: RunningWorkload): number | Message {
    const { model, log, workers } = running;
    const { name } = model;
    if (!this.countsLosses(model)) return uncountedLosses(model);
    if (this.hasCompleteHistory(running)) return log.lost || this.histories.countLost(name);
    if (log.verifications >= workers.length) return log.lost;
    const early = workers.find((worker) => worker.early);
    return early
      ? msg`[ended-early-so] \`${name}\` ended early on ${early.host} (${early.early}), so its data was not verified`
      : msg`[not-verified-yet] \`${name}\` verifies its data only after the last step, so check this under \`eventually\``;
  }

  private countsLosses(model: WorkloadModel): boolean {
    return this.definitionOf(model).countsLosses !== false;
  }

  /** For how long, within the measured periods, all processes of the workload had been killed. */
  private timeWithoutClient(running: RunningWorkload, filter: PeriodFilter | undefined): number {
    const { workers, startedAt, stoppedAt = this.context.timeline.now } = running;
    if (!workers.every(wasKilled)) return 0;
    const diedAt = Math.max(startedAt, ...workers.map(({ exitedAt = 0 }) => exitedAt));
    const withoutClient = { from: diedAt, to: stoppedAt };
    const periods = filter?.periods(withoutClient) ?? [withoutClient];
    return periods.reduce((total, period) => total + periodLength(period), 0);
  }

  get results(): WorkloadResult[] {
    return [...this.running].map(([name, running]) => {
      const { model, workers } = running;
      const names = [
        ...Object.keys(STANDARD_MEASURES),
        ...Object.keys(this.declaredMeasuresOf(model)),
      ];
      const measures = readMeasureResults(names, (measure) =>
        this.measure(name, measure, undefined),
      );
      const gapHides = this.hiddenByGap(running, measures);

      return {
        name,
        workload: model.workload,
        hosts: workers.map(({ host }) => host),
        early: workers.flatMap(({ host, early, exitedAt }) =>
          early === undefined ? [] : [{ host, how: english(early), atMs: (exitedAt ?? 0) / 1_000 }],
        ),
        measures,
        ...(gapHides && { gapHides: english(gapHides) }),
      };
    });
  }

  /** Empty unless some check has used an outage measure. */
  get checkedOutages(): Workloads['longestOutages'] {
    const isChecked = [...this.running.values()].some(({ isOutageChecked }) => isOutageChecked);
    return isChecked ? this.longestOutages : [];
  }

  /** For a latency measure: the longest wait in the period that was checked, if that wait has ended. */
  outagesBehind(measure: string): Workloads['longestOutages'] {
    const { running, filter } = this.latencyChecks.get(measure) ?? {};
    if (!running) return [];

    const outage = running.log.longestOutage(this.extentOf(running, filter));
    return outage?.endedBy ? [{ model: running.model, outage }] : [];
  }

  /** The longest outage of each workload, longest first. */
  get longestOutages(): readonly { readonly model: WorkloadModel; readonly outage: Outage }[] {
    const outages = [...this.running.values()].flatMap((running) => {
      const outage = running.log.longestOutage(this.extentOf(running));
      return outage ? [{ model: running.model, outage }] : [];
    });
    return outages.sort((a, b) => periodLength(b.outage) - periodLength(a.outage));
  }

  get outageBars(): OutageBar[] {
    return [...this.running].flatMap(([workload, running]) => {
      const outage = running.log.longestOutage(this.extentOf(running));
      if (!outage || periodLength(outage) < MIN_OUTAGE_US) return [];
      const { subject, from, to } = outage;
      const { host } = running.workers.find((worker) => sourceOf(worker) === subject.source)!;
      const name = subject.name || 'a client';
      return render({ host, workload, subject: name, fromMs: from / 1_000, toMs: to / 1_000 });
    });
  }

  operationsUntil(endUs: number): WorkloadOperations[] {
    return [...this.running].map(([workload, { log }]) => ({
      workload,
      series: log.series(endUs),
    }));
  }

  outagesOf(name: string): NonNullable<WorkloadResult['outages']> {
    const { log } = this.running.get(name)!;
    return log
      .outages(this.context.timeline.now)
      .filter((outage) => periodLength(outage) >= MIN_OUTAGE_US)
      .map(({ from, to, endedBy }) => ({
        fromMs: from / 1_000,
        toMs: to / 1_000,
        isOpen: !endedBy,
      }));
  }

  private hiddenByGap(running: RunningWorkload, measures: WorkloadResult['measures']) {
    if (!running.isGapChecked || running.isOutageChecked) return undefined;
    const outage = running.log.longestOutage(this.extentOf(running));
    const gap = measures['longest-gap']?.value ?? 0;
    const minHiddenUs = Math.max(2 * gap, gap + HIDDEN_OUTAGE_MARGIN_US);
    if (!outage || periodLength(outage) < minHiddenUs) return undefined;
    return msg`[waited] ${outage.subject.name || 'a client'} waited ${measures['longest-outage']?.text}`;
  }

  private extentOf(running: RunningWorkload, filter?: PeriodFilter): MeasureExtent {
    const whole = this.periodOf(running);
    const { now } = this.context.timeline;
    return { periods: filter?.periods(whole) ?? [whole], counted: filter?.counted ?? 'all', now };
  }

  private isWrite(
    { workload }: WorkloadModel,
    begin: RecordOf<'workload/begun'>,
  ): boolean | undefined {
    const { definition } = this.context.registry.workloads.get(workload)!;
    // As with `prepare`, a class instance may have an unrelated method of that name.
    const isDeclared = Object.hasOwn(definition, 'isWrite');
    return isDeclared
      ? definition.isWrite?.(String(begin.data.what))
      : this.histories.isWrite(begin);
  }

  private definitionOf({ workload }: WorkloadModel) {
    return this.context.registry.workloads.get(workload)!.definition;
  }

  private declaredMeasuresOf(model: WorkloadModel) {
    return this.definitionOf(model).measures ?? {};
  }

  private periodOf({ startedAt, stoppedAt, workers }: RunningWorkload): Period {
    const exits = workers.map(({ exitedAt }) => exitedAt);
    const lastExitAt = exits.every((at) => at !== undefined) ? Math.max(...(exits as number[])) : 0;
    const now = this.context.timeline.now;
    return { from: startedAt, to: Math.max(startedAt, stoppedAt ?? (lastExitAt || now)) };
  }

  private listen(): void {
    this.listenForStarts();
    this.listenForOperations();
    this.listenForMeasures();
    this.onWorkerEvent(EVENT_KIND.exited, (record, worker, running) =>
      this.onExit(record, worker, running),
    );
  }

  private listenForStarts(): void {
    const { timeline, view } = this.context;
    timeline.on(EVENT_KIND.started, ({ pid, lane, data }) => {
      const [program, name] = data.argv;
      const running = this.running.get(name ?? '');
      const host = view.hostOf(lane);
      const worker = running?.workers.find((candidate) => candidate.host === host);
      if (worker && worker.pid === undefined && running?.model.workload === program) {
        worker.pid = pid;
      }
    });

    this.onWorkerEvent(WORKLOAD_KIND.started, (record, worker, { log, model }) => {
      worker.start = record;
      const everyMs = Number(model.options.every) || 0;
      const dueAt = record.time + MAX_PAUSE_FACTOR * 1_000 * everyMs;
      log.started(sourceOf(worker), dueAt, record);
    });
  }

  private listenForOperations(): void {
    // Only a subject's first operation has the message that names it.
    const subjects = new Map<string, Text>();
    this.onWorkerEvent(WORKLOAD_KIND.begun, (record, worker, { log, model }) => {
      if (record.awaits[0] === HISTORY_ONLY) return log.beganForHistory(sourceOf(worker), record);
      const name = noteOf(record, SUBJECT_PREFIX) ?? '';
      const subject = subjects.getOrInsertComputed(name, () =>
        messageFromNotes(record.awaits, name),
      );
      log.began(sourceOf(worker), subject, record, this.isWrite(model, record));
    });

    this.onWorkerEvent(WORKLOAD_KIND.ended, (record, worker, { log }) => {
      worker.endless = undefined;
      log.ended(sourceOf(worker), record);
      this.adjustPace();
    });
    this.onWorkerEvent(EVENT_KIND.timeout, (record, worker) => {
      worker.endless = record.data.ms === UNLIMITED_TIMEOUT_MS ? record : undefined;
    });
  }

  private listenForMeasures(): void {
    this.onWorkerEvent(WORKLOAD_KIND.verifying, ({ time }, worker, { log }) =>
      log.clientsEnded(sourceOf(worker), time),
    );
    this.onWorkerEvent(WORKLOAD_KIND.verified, (record, worker, { log }) =>
      log.measured(sourceOf(worker), 'lost', record),
    );
    this.onWorkerEvent(WORKLOAD_KIND.measured, (record, worker, { log }) =>
      log.measured(sourceOf(worker), record.data.measure, record),
    );
  }

  private onExit(
    record: RecordOf<'process/exited'>,
    worker: Worker,
    running: RunningWorkload,
  ): void {
    const { time, data } = record;
    const wasAskedToStop = running.stoppedAt !== undefined;
    const wasSignalled = data.signal !== '';
    const hasError = !wasSignalled && data.code !== 0;
    const gaveUp = hasError && !wasAskedToStop;

    worker.exitedAt = time;
    if (hasError) worker.errorCode = Number(data.code);
    running.log.exited(sourceOf(worker), record, gaveUp);

    if (wasAskedToStop && !wasSignalled) {
      worker.hasFinished = data.code === 0;
    } else {
      worker.early = describeExit(data);
      worker.hasEndedByItself = !data.signal;
    }

    const haveAllExited = running.workers.every(({ exitedAt }) => exitedAt !== undefined);
    if (haveAllExited) running.handle.endedAt = this.context.timeline.now;
  }

  private onWorkerEvent<K extends RuntimeKind>(kind: K, listener: WorkerListener<K>): void {
    const { timeline, view } = this.context;
    timeline.on(kind, (record) => {
      const host = view.hostOf(record.lane);
      for (const running of this.running.values()) {
        const worker = running.workers.find(
          (candidate) => candidate.host === host && candidate.pid === record.pid,
        );
        if (!worker) continue;
        listener(record, worker, running);
        this.trackedPart.changed(running.model.name);
      }
    });
  }
}

/** Limits a measure to some periods. `counted` says whether operations that cross their edges count. */
export interface PeriodFilter {
  readonly counted: MeasureExtent['counted'];
  periods(whole: Period): readonly Period[];
}

type WorkerListener<K extends RuntimeKind> = (
  record: RecordOf<K>,
  worker: Worker,
  running: RunningWorkload,
) => void;

/** Returns the results of the named measures, omitting measures without a value. */
export function readMeasureResults(
  names: readonly string[],
  read: (name: string) => Measurement,
): Readonly<Record<string, MeasureResult>> {
  const results = names.flatMap((name) => {
    const measurement = read(name);
    if ('missing' in measurement) return [];
    const { value, unit, isOpen } = measurement;
    const text = formatValueOrLowerBound(value, unit, isOpen);
    return [[name, render({ value, unit, ...(isOpen && { isOpen }), text })] as const];
  });
  return Object.fromEntries(results);
}

/** Builds the failure for a client that is blocked, without a time-out, on an unresponsive server. */
function endlessWaitFailure(
  { name, at }: WorkloadModel,
  endless: RecordOf<'process/timed-out'>,
): StepFailure {
  const { key } = endless.data;
  const awaited = timeoutDescription(endless);
  const label = awaited ? msg`[needs-awaited] it needs ${awaited}` : endless.data.label;
  const why = msg`[sets-no-limit] ${label}, and \`${key}\` sets no limit`;
  return new StepFailure(msg`[workload-still-waits] the workload \`${name}\` still waits: ${why}`, {
    at,
    about: endless,
    violations: [{ kind: 'stuck-workload', workload: name }],
    hint: msg`[set-without-client] Set \`${key}\`. Without it, the client waits until the server responds, or until TCP gives up on an unresponsive host after about 15 minutes.`,
  });
}

/** The count without which a 0 proves nothing: only what was acknowledged can be lost, and only what was tried can fail. */
function basisOf(
  name: string,
  spec: MeasureSpec | undefined,
  isStandard: boolean,
): 'acknowledged' | 'ops' | undefined {
  if (spec?.isHarm) return 'acknowledged';
  return isStandard && ERROR_COUNTS.includes(name) ? 'ops' : undefined;
}

function wasKilled({ early, hasEndedByItself }: Worker): boolean {
  return early !== undefined && !hasEndedByItself;
}

function sourceOf({ host, pid }: Worker): string {
  return `${host}/${pid}`;
}

function describeExit({ signal, code }: Readonly<Record<string, unknown>>): Text {
  if (signal === 'POWER') return msg`[host-lost-power] its host lost power`;
  return signal ? `SIG${signal}` : msg`[by-itself] by itself, with exit code ${code}`;
}

function expandDeep(value: unknown, text: NameResolver): unknown {
  if (typeof value === 'string') return expandPlaceholders(value, text);
  if (Array.isArray(value)) return value.map((item) => expandDeep(item, text));
  return isRecord(value) ? mapValues(value, (item) => expandDeep(item, text)) : value;
}
