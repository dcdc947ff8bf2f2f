/** The first phase of a run: creates its hosts, its timeline and the coordinator between them. */

import { messageAt, msg } from '../../base/errors/message.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import type { Note } from '../../result/note.ts';
import type { CaveatResult } from '../../result/result.ts';
import { withDrawnDurations } from '../../scenario/drawn-durations.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { rejectCommands } from '../../scenario/real-members.ts';
import { Coordinator } from '../../simulator/kernel/coordinator.ts';
import type { Executor } from '../../simulator/kernel/executor.ts';
import { errorOfFailedEvent, FAILED_EVENT } from '../../simulator/kernel/failure.ts';
import { monitorInvariants } from '../../timeline/assertions/invariants.ts';
import { monitorCaveats } from '../../timeline/assertions/trace-caveats.ts';
import { TimelineHost } from '../../timeline/timeline.ts';
import { TimelineRun } from '../../timeline/timeline-run.ts';
import { ObservedCluster } from '../../timeline/view/observed-cluster.ts';
import { ReadTracker } from '../../timeline/view/reads.ts';
import type { WorkloadHistories } from '../../timeline/workloads/histories.ts';
import { TraceReader, type TraceReaderSources } from '../../trace/trace-reader.ts';
import type { ClientProbe } from '../clients/client-probe.ts';
import type { Collector } from '../collectors/collector.ts';
import { createCollectors } from '../collectors/collectors.ts';
import { loadClusterRegistry } from '../machines.ts';
import type { RunMode } from '../modes/run-mode.ts';
import { selectMode } from '../modes/select-mode.ts';
import type { SimulationOptions } from '../options.ts';
import { suitsLongerWait } from '../outlasting.ts';
import { filterConsole } from '../plugin-console.ts';
import { adaptScenario } from '../replay/adapt-scenario.ts';
import { budgetGuard } from '../replay/budget.ts';
import { scheduleReplays } from '../replay/schedule-replays.ts';
import type { RunExplainer } from '../run-explainer.ts';
import { createRunSpecification, type RunSpecification } from '../specification.ts';

interface Blueprint {
  readonly scenario: ScenarioModel;
  readonly options: SimulationOptions;
  readonly mode: RunMode;
  readonly collectors: readonly Collector[];
  readonly spec: RunSpecification;
  /** The name of each lane. */
  readonly names: readonly string[];
  /** The wall-clock time at which the preparation began. */
  readonly startedAtMs: number;
}

export interface PreparedRun extends Blueprint {
  readonly executor: Executor;
  readonly timelineRun: TimelineRun;
  readonly coordinator: Coordinator;
  readonly histories: WorkloadHistories;
  readonly explainer: RunExplainer;
  /** Set in a replay that runs clients. */
  readonly clients: ClientProbe | undefined;
  /** The caveats that plugins have found in the trace so far. */
  readonly traceCaveats: readonly CaveatResult[];
  /** Returns the notes about invariants that had nothing to check. */
  invariantNotes(): readonly Note[];
  /** Returns a reader of the given events. `endUs` defaults to the current time. */
  readTrace(read: TraceReaderSources['read'], endUs?: number): TraceReader;
}

/** The order matters: at one virtual time, the timeline runs its events in the order in which they were scheduled. */
export async function prepare(
  scenario: ScenarioModel,
  options: SimulationOptions,
): Promise<PreparedRun> {
  const startedAtMs = performance.now();
  await filterConsole(options.explainer.loadConsoleMask, options);
  options.plugins.reset?.();
  const registry = await loadClusterRegistry(scenario, options.plugins);
  const adapted = (options.replays ?? []).reduce(
    (changed, replay) => adaptScenario(changed, replay, registry),
    withDrawnDurations(scenario, options.seed),
  );
  const blueprint = createBlueprint(adapted, options, startedAtMs);
  const { mode, spec, names } = blueprint;
  const executor = mode.withOwnLanes(await options.makeHosts(spec), spec);

  const timelineRun = createTimelineRun(blueprint, registry);
  options.onTimelineCreated?.(timelineRun);
  const clients = scheduleReplays(timelineRun, options.replays ?? []);
  const invariantNotes = mode.checksInvariants ? monitorInvariants(timelineRun) : () => [];
  const traceCaveats = options.executor === 'real' ? [] : monitorCaveats(timelineRun);
  for (const collector of blueprint.collectors) collector.attach?.(timelineRun);
  endOnFailure(timelineRun, names);
  if (mode.endsWithTimeline) endAtLimit(timelineRun);
  scheduleStart(timelineRun);

  const coordinator = createCoordinator(blueprint, executor, timelineRun, clients);
  const readTrace = traceReaders(timelineRun, coordinator, names);
  const attached = {
    timelineRun,
    executor,
    coordinator,
    readTrace,
    explainer: options.explainer,
    histories: timelineRun.histories,
  };
  timelineRun.observers.push(...mode.attach(attached));
  return { ...blueprint, ...attached, clients, invariantNotes, traceCaveats };
}

function createBlueprint(
  scenario: ScenarioModel,
  options: SimulationOptions,
  startedAtMs: number,
): Blueprint {
  const mode = selectMode(options);
  if (!mode.runsCommands) rejectCommands(scenario.cluster, 'this kind of run');

  const collectors = createCollectors(options.collect);
  const spec = {
    ...createRunSpecification(scenario, options.seed, mode.neighbours),
    console: { silentUntilUs: options.silentUntilUs, secrets: options.secrets },
    clientHosts: mode.clientHosts,
    pageStore: mode.pageStore,
    recordedRoles: collectors.find(({ recordedRoles }) => recordedRoles)?.recordedRoles,
    keepsCallValues: collectors.some(({ keepsCallValues }) => keepsCallValues),
  };
  const hosts = [...scenario.cluster.hosts, ...spec.outside];
  const names = ['the timeline', ...hosts.map(({ name }) => name)];
  return { scenario, options, mode, collectors, spec, names, startedAtMs };
}

function createTimelineRun(
  { scenario, options, mode, spec, names }: Blueprint,
  registry: Registry,
): TimelineRun {
  const { hosts } = scenario.cluster;
  const lanes = new Map(hosts.map(({ name, index }) => [name, index]));
  const timeline = new TimelineHost(lanes, spec.lookahead);
  timeline.lane.progress = options.progress;
  const { tracker = new ReadTracker() } = options;
  const view = new ObservedCluster(timeline, tracker, names, hosts, mode.maxKeptEvents);
  const keepsMissedWait = suitsLongerWait(scenario, options, mode);
  return new TimelineRun(timeline, view, registry, scenario, mode, { ...options, keepsMissedWait });
}

/** Ends the run at a defect in the code of a host or of the timeline, such as an uncaught exception. */
function endOnFailure(timelineRun: TimelineRun, names: readonly string[]): void {
  timelineRun.timeline.lane.onThrow = (error) => timelineRun.failures.recordException(error);
  timelineRun.timeline.on(FAILED_EVENT, (record) => {
    const error = errorOfFailedEvent(record.data);
    timelineRun.fail({
      kind: error.code,
      message: messageAt(error, 'message'),
      at: timelineRun.currentAt,
      actual: names[record.lane],
      about: record,
      exit: error.exit,
      hint: messageAt(error, 'hint'),
    });
  });
}

function endAtLimit(timelineRun: TimelineRun): void {
  const { timeline, scenario } = timelineRun;
  const { time } = scenario.cluster.limits;
  timeline.lane.at(time + timelineRun.uptimeUs, () =>
    timelineRun.fail({
      kind: 'kernel/too-long',
      message: msg`[run-reached-limit] the run reached the limit of ${time / 1e6} s of virtual time`,
      at: timelineRun.currentAt,
      exit: 3,
      hint: msg`[shorten-scenario-raise] Shorten the scenario, or raise the limit with \`--max-time\` or with \`limits.time\` in the cluster file.`,
    }),
  );
}

/** The timeline is the first event of lane 0, so its steps begin once the coordinator runs. */
function scheduleStart(timelineRun: TimelineRun): void {
  const { lane } = timelineRun.timeline;
  lane.at(0, () => {
    lane.markWoken();
    timelineRun.runner.run().catch((error: unknown) => timelineRun.failures.recordException(error));
  });
}

function createCoordinator(
  { options, mode, collectors, spec, names }: Blueprint,
  executor: Executor,
  timelineRun: TimelineRun,
  clients: ClientProbe | undefined,
): Coordinator {
  const isOverBudget = budgetGuard(() => coordinator.firedEvents, options.budget);
  const keepsAll = collectors.some(({ keepsWholeTrace }) => keepsWholeTrace);

  const coordinator: Coordinator = new Coordinator(executor, timelineRun.timeline, {
    lanes: names.length,
    lookahead: spec.lookahead,
    windows: options.windows ?? 'reach',
    keepTrace: keepsAll ? Number.POSITIVE_INFINITY : mode.maxKeptEvents,
    pageStore: mode.pageStore,
    pace: mode.pace,
    inputs: mode.inputs,
    yieldToEventLoop: options.yieldToEventLoop,
    interrupted: (time) => {
      // A paced run may still be waiting for its next event.
      options.onProgress(Math.min(time, mode.pace?.horizon ?? time), timelineRun.runner.current);
      return clients?.outcome !== undefined || options.interrupted() || isOverBudget(time);
    },
  });
  return coordinator;
}

function traceReaders(
  timelineRun: TimelineRun,
  coordinator: Coordinator,
  names: readonly string[],
): PreparedRun['readTrace'] {
  return (read, endUs = timelineRun.timeline.now) =>
    new TraceReader({
      read,
      names,
      registry: timelineRun.registry,
      cluster: timelineRun.scenario.cluster,
      endMs: endUs / 1_000,
      faultState: timelineRun.faultState,
      defectChanges: timelineRun.view.defectChanges,
      outages: () => timelineRun.workloads.outageBars,
      operations: () => timelineRun.workloads.operationsUntil(endUs),
      annotations: () => coordinator.annotations(endUs),
      stepAt: (path) => timelineRun.stepTracker.stepAt(path),
    });
}
