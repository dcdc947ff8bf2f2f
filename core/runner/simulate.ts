/**
 * Runs a scenario once with one seed, on hosts that the caller creates: in threads, in this thread, or
 * in a browser. The result is derived from the trace.
 */

import { messageAt, messageFromNotes, msg, render } from '../base/errors/message.ts';
import { uniqueBy } from '../base/util/lists.ts';
import { explainFailure } from '../diagnosis/failure.ts';
import { TraceReader, type TraceReaderSources } from '../diagnosis/trace/trace-reader.ts';
import { summaryOf } from '../plugin/declarations/assumption.ts';
import type { PluginSource } from '../plugin/loading/plugin-source.ts';
import { blankResult } from '../scenario/blank.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import type { CaveatResult, ScenarioResult } from '../scenario/result.ts';
import { CAPPED_TAG } from '../simulator/host/capped.ts';
import { CERTAIN_BUG } from '../simulator/host/caveat.ts';
import { DIAGRAM_TAG } from '../simulator/host/diagram.ts';
import { HIT_CALL_TAG } from '../simulator/host/hit-call.ts';
import { MISTAKE_TAG } from '../simulator/host/mistakes.ts';
import { RAN_OUT_TAG } from '../simulator/host/timeout.ts';
import { Coordinator, type RunOutcome } from '../simulator/kernel/coordinator.ts';
import type { Executor } from '../simulator/kernel/executor.ts';
import { errorOfFailedEvent, FAILED_EVENT } from '../simulator/kernel/failure.ts';
import type { ProgressListener } from '../simulator/kernel/lane.ts';
import type { Annotation } from '../simulator/kernel/trace.ts';
import { applyExpectedFailure, NO_STEPS } from '../timeline/assertions/expected-failure.ts';
import { GOALS_PATH, sometimesFailure } from '../timeline/assertions/final-checks.ts';
import { watchInvariants } from '../timeline/assertions/invariants.ts';
import type { FailureDraft } from '../timeline/outcome.ts';
import { TimelineHost } from '../timeline/timeline.ts';
import { TimelineRunner } from '../timeline/timeline-runner.ts';
import { WorldView } from '../timeline/view/cluster-view.ts';
import { ReadTracker } from '../timeline/view/reads.ts';
import { WorkloadHistories } from '../timeline/workloads/histories.ts';
import { collectCappedTimes } from './annotations/capped-times.ts';
import { withHitCalls } from './annotations/hit-calls.ts';
import { collectMistakes } from './annotations/mistakes.ts';
import type { Collected } from './collectors/collector.ts';
import { collect, createCollectors } from './collectors/collectors.ts';
import { loadClusterRegistry } from './machines.ts';
import { interactiveMode } from './modes/interactive-mode.ts';
import { type RunMode, SIMULATED_MODE } from './modes/run-mode.ts';
import { servedMode } from './modes/served-mode.ts';
import type { RunOptions } from './options.ts';
import { createRunSpecification, type RunSpecification } from './specification.ts';

export interface SimulationResult extends Collected {
  readonly result: ScenarioResult;
  readonly reader: TraceReader;
}

export interface SimulationOptions
  extends Omit<RunOptions, 'plugins' | 'watch' | 'perThread' | 'fenced' | 'abort'> {
  readonly plugins: PluginSource;
  readonly makeHosts: (spec: RunSpecification) => Promise<Executor>;
  /** Replaces the simulated mode, if `makeHosts` creates real hosts. */
  readonly mode?: RunMode;
  /** Called before anything of the run is scheduled. */
  readonly prepare?: (runner: TimelineRunner) => void;
  /** Reports the currently running process to the watchdog. */
  readonly progress?: ProgressListener;
  /** Called between look-ahead windows, so that this thread can receive messages. */
  readonly yieldToEventLoop?: () => Promise<void> | undefined;
}

/** @throws QuorateError if loading a plugin or running a host fails */
export async function simulate(
  scenario: ScenarioModel,
  options: SimulationOptions,
): Promise<SimulationResult> {
  const startedAt = performance.now();
  const mode = selectMode(options);
  const collectors = createCollectors(options.collect);
  const spec = {
    ...createRunSpecification(scenario, options.seed, mode.neighbours),
    recordedRoles: collectors.find(({ recordedRoles }) => recordedRoles)?.recordedRoles,
  };
  const registry = await loadClusterRegistry(spec, options.plugins);
  const executor = mode.withOwnLanes(await options.makeHosts(spec), spec);
  const hosts = scenario.cluster.hosts.map(({ name }) => name);
  const names = ['the timeline', ...hosts, ...spec.outside.map(({ name }) => name)];
  const timeline = new TimelineHost(
    new Map(scenario.cluster.hosts.map(({ name, index }) => [name, index])),
    spec.lookahead,
  );
  timeline.lane.progress = options.progress;
  const maxEvents = mode.maxKeptEvents;
  const { tracker = new ReadTracker() } = options;
  const view = new WorldView(timeline, tracker, names, scenario.cluster.hosts, maxEvents);
  const runner = new TimelineRunner(timeline, view, registry, scenario, mode, options);
  options.prepare?.(runner);
  const vacuousInvariants = mode.checksInvariants ? watchInvariants(runner) : () => [];
  for (const collector of collectors) collector.attach?.(runner);
  endOnFailure(runner, names);
  if (mode.endsWithTimeline) endAtLimit(runner);
  timeline.lane.at(0, () => {
    timeline.lane.markWoken();
    runner.run().catch((error: unknown) => runner.failOnException(error));
  });
  const isOverBudget = watchBudget(executor, options);
  const coordinator = new Coordinator(executor, timeline, {
    lanes: names.length,
    lookahead: spec.lookahead,
    windows: options.windows ?? 'reach',
    keepTrace: collectors.some(({ keepsWholeTrace }) => keepsWholeTrace)
      ? Number.POSITIVE_INFINITY
      : maxEvents,
    pace: mode.pace,
    inputs: mode.inputs,
    yieldToEventLoop: options.yieldToEventLoop,
    interrupted: (time) => {
      options.onProgress(time, runner.current);
      return options.interrupted() || isOverBudget(time);
    },
  });
  const createReader = (read: TraceReaderSources['read'], end = timeline.lane.now): TraceReader =>
    new TraceReader({
      read,
      names,
      registry,
      cluster: scenario.cluster,
      endMs: end / 1_000,
      alterations: runner.alterations,
      outages: () => runner.workloads.outageBars,
      annotations: () => coordinator.annotations(end),
      stepAt: (path) => runner.stepTracker.stepAt(path),
    });
  const hooks = mode.attach({ runner, executor, coordinator, readTrace: createReader });
  runner.hooks = hooks;
  try {
    const histories = new WorkloadHistories(runner);
    await histories.open();
    const outcome = await coordinator.run();
    if (outcome.reason === 'idle') failIdle(runner, outcome);
    const interrupted = outcome.reason === 'interrupted' || hooks.wasStoppedEarly?.() === true;
    if (outcome.reason === 'ended' && !interrupted && !options.ofSweep)
      runner.failure ??= sometimesFailure(runner.sightings, outcome.end);
    if (!interrupted) failByHistory(runner, histories.check(outcome.end, options.progress));
    runner.restoreKnownFailure();
    const reader = createReader((wants) => outcome.log.merged(wants), outcome.end);
    // What the later checks of `eventually` did cannot explain the failure of an earlier one.
    const failedAt = runner.failure?.step === GOALS_PATH ? runner.failure.time : outcome.end;
    const untilFailure: TraceReaderSources['read'] = (wants) =>
      outcome.log.merged(wants).filter(({ time }) => time <= failedAt);
    const explained = failedAt < outcome.end ? createReader(untilFailure, failedAt) : reader;
    const found = await explainFailure(runner, outcome, explained, coordinator, names);
    const fails = interrupted ? undefined : scenario.fails;
    const { failure, expectedFailure } = applyExpectedFailure(fails, found, runner.failedIn);
    const lanes = scenario.cluster.hosts.map(({ index }) => index);
    const annotations = outcome.log.annotations(outcome.end);
    const steps = withHitCalls(runner.steps, annotations, runner.alterations);
    const { exercised } = runner.notes;
    const checkedMeasures = runner.measures.checked;
    const hasOtherRuns = options.ofSweep || Object.keys(scenario.cell).length > 0;
    const result: ScenarioResult = {
      ...blankResult(scenario, options),
      interrupted,
      vacuous: [
        ...runner.notes.all,
        ...(found ? [] : vacuousInvariants()),
        ...collectMistakes(annotations, registry, scenario),
      ],
      ...(hasOtherRuns && exercised.length > 0 && { exercised }),
      workloads: runner.workloads.results.map((result) => histories.addTo(result)),
      ...collectCappedTimes(annotations, registry, scenario),
      ...collectCaveats(annotations, names, runner.shutdowns.caveats),
      ...collectAssumptions(scenario),
      wallTimeMs: performance.now() - startedAt,
      passed: failure === undefined && !interrupted,
      steps,
      failure,
      expectedFailure,
      brokeAsTold: expectedFailure,
      sightings: runner.sightings,
      measures: runner.measures.results,
      ...(checkedMeasures.length > 0 && { checkedMeasures }),
      takeovers: runner.measures.takeovers,
      rewrites: runner.commands.rewrites,
      traceHash: outcome.hash,
      traceEvents: outcome.events,
      virtualTimeMs: outcome.end / 1_000,
    };
    const finished = { runner, coordinator, spec, outcome, reader, annotations, names, result };
    return {
      reader,
      ...(await collect(collectors, { ...finished, hostLanes: lanes, failure: found })),
    };
  } finally {
    await executor.stop();
  }
}

export function selectMode({ mode = SIMULATED_MODE, outside, client }: SimulationOptions): RunMode {
  const base = outside ? servedMode(outside) : mode;
  return client ? interactiveMode(base, client) : base;
}

/** Returns a function to call before each window, which says whether the run has spent its budget of events. */
function watchBudget(
  executor: Executor,
  { budget }: SimulationOptions,
): (timeUs: number) => boolean {
  let firedBefore: number | undefined;
  return (timeUs) => {
    if (!budget || timeUs < budget.fromUs) return false;
    const { fired = 0 } = executor;
    firedBefore ??= fired;
    return fired - firedBefore > budget.events;
  };
}

/** Ends the run when a host reports a defect in its code, such as an uncaught exception. */
function endOnFailure(runner: TimelineRunner, names: readonly string[]): void {
  runner.timeline.on(FAILED_EVENT, (record) => {
    const error = errorOfFailedEvent(record.data);
    runner.fail({
      kind: error.code,
      message: messageAt(error, 'message'),
      at: runner.currentAt,
      actual: names[record.lane],
      about: record,
      exit: 3,
      hint: messageAt(error, 'hint'),
    });
  });
}

function endAtLimit(runner: TimelineRunner): void {
  const { timeline, scenario } = runner;
  const { time } = scenario.cluster.limits;
  timeline.lane.at(time + runner.uptimeUs, () =>
    runner.fail({
      kind: 'kernel/too-long',
      message: msg`[run-reached-limit] the run reached the limit of ${time / 1e6} s of virtual time`,
      at: runner.currentAt,
      exit: 3,
      hint: msg`[shorten-scenario-raise] Shorten the scenario, or raise \`limits.time\` in the cluster file, or \`--max-time\`.`,
    }),
  );
}

/** Fails the run if a step waits but no further event can occur. */
function failIdle(runner: TimelineRunner, outcome: RunOutcome): void {
  runner.failure ??= {
    kind: 'expectation',
    message: msg`[nothing-happens-any] no further event can occur, but this step still waits: ${runner.current}`,
    at: runner.scenario.at,
    exit: 1,
    time: outcome.end,
  };
}

/** Records a linearizability violation. It replaces a failed check, because the violation happened earlier. */
function failByHistory(runner: TimelineRunner, failure: FailureDraft | undefined): void {
  const known = runner.failure;
  if (!failure || (known && (known.exit !== 1 || failure.kind !== 'invariant'))) return;
  runner.failure = failure;
  runner.failedIn = NO_STEPS;
}

function collectCaveats(
  annotations: readonly Annotation[],
  lanes: readonly string[],
  ofTimeline: readonly CaveatResult[],
): Pick<ScenarioResult, 'caveats'> {
  const byName = new Map<string, CaveatResult>();
  for (const { time, lane, words } of annotations) {
    if ([CAPPED_TAG, DIAGRAM_TAG, HIT_CALL_TAG, MISTAKE_TAG, RAN_OUT_TAG].includes(words[0]!))
      continue;
    const [kind, name, text, program] = words as [CaveatResult['kind'], string, string, string];
    const message = messageFromNotes(words, text);
    const first =
      byName.get(name) ??
      render({ kind, name, text: message, program, atMs: time / 1_000, hosts: [] });
    const certain = words[4] === CERTAIN_BUG && { isCertain: true };
    byName.set(name, { ...first, ...certain, hosts: [...first.hosts, lanes[lane]!] });
  }
  const caveats = [...byName.values(), ...ofTimeline].sort((a, b) => a.atMs - b.atMs);
  return caveats.length > 0 ? { caveats } : {};
}

function collectAssumptions({ cluster }: ScenarioModel): Pick<ScenarioResult, 'assumptions'> {
  // A saved snapshot has no source to import, but lists its assumptions itself.
  const listed = (cluster.assumed ?? []).map((one) => ({ summary: summaryOf(one), text: one.why }));
  const all = [...(cluster.unsettled?.assumptions ?? []), ...listed];
  return all.length > 0 ? { assumptions: uniqueBy(all, ({ text }) => text) } : {};
}
