/** Creates the parts of one run of a scenario, and connects them. It has no logic of its own. */

import { compact } from '../base/util/lists.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import type { Span } from '../plugin/values/source.ts';
import type { Sighting } from '../result/result.ts';
import type { StepResult } from '../result/step.ts';
import { Judge } from '../rules/judge.ts';
import type { Rule } from '../rules/rule.ts';
import type { ScenarioModel, Step } from '../scenario/model.ts';
import { pickUptimeUs } from '../scenario/uptime.ts';
import { Commands } from './actions/commands.ts';
import { FileEdits } from './actions/edits.ts';
import { Shutdowns } from './actions/shutdowns.ts';
import { Supervisor } from './actions/supervisor.ts';
import { Terminals } from './actions/terminals.ts';
import { collectChecks, eventKindsReadByChecks } from './assertions/check-needs.ts';
import { ClientEvidence } from './assertions/client-evidence.ts';
import { recordDisruptiveJobs } from './assertions/disruptive-jobs.ts';
import { FaultEffectChecker } from './assertions/effects.ts';
import { exerciseGoalObserver } from './assertions/exercise-goals.ts';
import type { LocatedFailure } from './assertions/expected-failure.ts';
import { JobDisruptions } from './assertions/job-disruptions.ts';
import { findingObserver } from './assertions/missed-steps.ts';
import type { Monitor } from './assertions/monitor.ts';
import { NamedSubjects } from './assertions/named-subjects.ts';
import { RefusedDisruptions } from './assertions/refused-disruptions.ts';
import { StepOrder, stepsAfterSetup } from './assertions/step-order.ts';
import { StepSignals } from './assertions/step-signals.ts';
import type { FailureDraft, FailureReason, OtherFailureDraft } from './failure-draft.ts';
import type { Observe, RunObserver } from './observer.ts';
import type { StepOutcome } from './outcome.ts';
import { RandomLabels } from './random-labels.ts';
import { RunFailure } from './run-failure.ts';
import { StepResults } from './step-results.ts';
import type { StepScope } from './step-scope.ts';
import { StepTracker } from './step-tracker.ts';
import { dispatchStep } from './steps/index.ts';
import { MissedWait } from './steps/missed-wait.ts';
import type { ArmedStep, StepContext } from './steps/step-context.ts';
import type { TimelineHost } from './timeline.ts';
import type { TimelineMode } from './timeline-mode.ts';
import { type RunnerContext, TimelineRunner } from './timeline-runner.ts';
import { BackgroundJobs } from './view/background-jobs.ts';
import { ChangingSteps } from './view/changing-steps.ts';
import { FaultState } from './view/fault-state.ts';
import { HolderMonitor } from './view/holders.ts';
import { Members } from './view/members.ts';
import { BoundNames } from './view/names.ts';
import type { ObservedCluster } from './view/observed-cluster.ts';
import { ProbeMonitor } from './view/probe-monitor.ts';
import { StepView, type ViewSources } from './view/step-view.ts';
import { alwaysRecordedKinds, deployedSystems, userRoleNames } from './view/view-sources.ts';
import type { ReplayWatch } from './watch/recorder/replay-watch.ts';
import { RunWatch } from './watch/recorder/run-watch.ts';
import { WorkloadHistories } from './workloads/histories.ts';
import { Measures } from './workloads/measures.ts';
import { Workloads } from './workloads/workloads.ts';

export interface TimelineOptions {
  readonly seed: number;
  /** If a transcript's expected output differs, report an update for the file instead of a failure. */
  readonly update?: boolean;
  readonly onStep: (step: StepResult) => void;
  /** Whether a check that fails the run may go on waiting afterwards. */
  readonly keepsMissedWait?: boolean;
}

export class TimelineRun implements RunnerContext {
  readonly runner: TimelineRunner;
  readonly results: StepResults;
  readonly failures = new RunFailure(this);
  /** Turns what the parts `observe` into notes. */
  readonly judge: Judge;
  readonly observe: Observe = (observation, subject) => this.judge.observe(observation, subject);
  readonly observers: RunObserver[];

  readonly probes: ProbeMonitor;
  readonly commands: Commands;
  readonly terminals: Terminals;
  readonly edits: FileEdits;
  readonly shutdowns: Shutdowns;
  readonly faultState: FaultState;
  readonly supervisor = new Supervisor(this);
  readonly effects = new FaultEffectChecker(this);
  readonly missedWait: MissedWait;
  readonly signals = new StepSignals(this);
  readonly namedSubjects = new NamedSubjects(this.observe);
  readonly clientEvidence: ClientEvidence;
  readonly jobs: BackgroundJobs;
  readonly changingSteps: ChangingSteps;
  readonly stepOrder: StepOrder;
  readonly runWatch: RunWatch | undefined;
  /** Set in a replay that tests whether passed checks stay true. */
  replayWatch: ReplayWatch | undefined;
  readonly names = new BoundNames();
  readonly randomLabels = new RandomLabels();
  readonly histories = new WorkloadHistories(this);
  readonly workloads: Workloads;
  readonly measures: Measures;
  readonly stepTracker = new StepTracker();
  readonly monitors: Monitor[] = [];
  readonly missedFaults = new Set<Step>();
  /** The faults that are still waiting for their trigger, by id. */
  readonly armed = new Map<string, ArmedStep>();
  /** The checks of `eventually` that failed after the first. */
  readonly otherFailures: OtherFailureDraft[] = [];
  readonly uptimeUs: number;
  readonly viewSources: ViewSources;
  hasAcceptedLoss = false;
  onLossAccepted: StepContext['onLossAccepted'] = () => {};
  private faultCount = 0;

  constructor(
    readonly timeline: TimelineHost,
    readonly view: ObservedCluster,
    readonly registry: Registry,
    readonly scenario: ScenarioModel,
    readonly mode: TimelineMode,
    private readonly options: TimelineOptions,
  ) {
    this.runner = new TimelineRunner(this, options.seed);
    this.results = new StepResults(timeline);
    this.missedWait = new MissedWait(this, options.keepsMissedWait ?? false);
    this.uptimeUs = pickUptimeUs(scenario.uptime, options.seed);
    this.faultState = new FaultState(view.tracker.part('faults'));
    this.clientEvidence = new ClientEvidence(timeline, view.tracker.part('clients'));
    const rules = registry.plugins.flatMap((plugin) => (plugin.strictRules ?? []) as Rule[]);
    this.judge = new Judge({ waivers: scenario.waivers, rules }, scenario.notes);
    const refusedDisruptions = new RefusedDisruptions(timeline, this.observe);

    this.jobs = new BackgroundJobs(
      timeline,
      () => this.currentAt,
      (commandLine) => this.clientEvidence.commandStarted(commandLine),
    );
    recordDisruptiveJobs(this, this.jobs);
    this.changingSteps = new ChangingSteps(timeline, this.jobs, registry);
    const jobDisruptions = new JobDisruptions(this, this.jobs);
    this.stepOrder = new StepOrder(stepsAfterSetup(scenario));

    const recordedKinds = alwaysRecordedKinds(registry);
    this.probes = new ProbeMonitor(timeline);
    this.viewSources = this.createViewSources(recordedKinds);

    this.commands = new Commands(timeline, view, options.update ? [] : undefined, mode.onScreen);
    this.terminals = new Terminals(this.commands);
    this.edits = new FileEdits(timeline);
    this.shutdowns = new Shutdowns(this);
    this.workloads = new Workloads(this, this.histories);
    this.measures = new Measures(this, this.workloads);
    this.runWatch =
      scenario.watchProfile && mode.canWatchChecks
        ? new RunWatch(this, scenario.watchProfile)
        : undefined;

    // At any one moment, the notes of a run have the order of their observers.
    this.observers = compact([
      this.changingSteps,
      exerciseGoalObserver(this),
      this.runWatch,
      this.supervisor,
      refusedDisruptions,
      findingObserver(this),
      this.shutdowns,
      jobDisruptions,
      this.signals,
      this.namedSubjects,
      this.workloads,
      { onStepResult: options.onStep },
    ]);

    // Record these event kinds from the start, since a later check may refer to earlier events.
    const kinds = eventKindsReadByChecks(registry, collectChecks(scenario));
    for (const kind of [...kinds, ...recordedKinds]) view.keep(timeline, kind);
  }

  private createViewSources(recordedKinds: ReadonlySet<string>): ViewSources {
    const { timeline, view, registry } = this;
    const { cluster } = this.scenario;
    const roles = new Map([...registry.roles].map(([name, role]) => [name, role.definition]));

    return {
      recordedKinds,
      timeline,
      view,
      faultState: this.faultState,
      cluster,
      workloads: (name) => this.workloads.processes(name, view.processes()),
      measure: (name, within, names) => this.measures.check(name, within, names),
      roles,
      userRoles: userRoleNames(registry),
      members: new Members(timeline, view, cluster, roles),
      systems: deployedSystems(registry, cluster),
      holders: new HolderMonitor(timeline, view.tracker.part('holders'), this.probes),
      seed: this.options.seed,
    };
  }

  /** Call it before the run starts. The replay's watch is told of each step just after the run's own. */
  watchInReplay(watch: ReplayWatch): void {
    this.replayWatch = watch;
    this.observers.splice(this.observers.indexOf(this.supervisor), 0, watch);
  }

  get steps(): readonly StepResult[] {
    return this.results.all;
  }

  get startedAt(): number {
    return this.runner.startedAt;
  }

  get currentAt(): Span {
    return this.runner.currentAt;
  }

  get failure(): FailureDraft | undefined {
    return this.failures.draft;
  }

  get knownFailure(): LocatedFailure | undefined {
    return this.failures.known;
  }

  get sightings(): Sighting[] {
    return this.monitors.flatMap((monitor) => monitor.sightings);
  }

  stepView(scope: { readonly names: BoundNames }, label: string, since?: number): StepView {
    return new StepView(this.viewSources, scope.names, label, since);
  }

  nextFaultId(name: string): string {
    return `${name}-${++this.faultCount}`;
  }

  runSteps(steps: readonly Step[], scope: StepScope): Promise<void> {
    return this.runner.runSteps(steps, scope);
  }

  runStep(step: Step, scope: StepScope): Promise<StepOutcome> {
    return this.runner.runStep(step, scope);
  }

  async runUnrecorded(step: Step, scope: StepScope): Promise<void> {
    await dispatchStep({ context: this, step, scope });
  }

  fail(reason: FailureReason): void {
    this.failures.record(reason);
  }

  failed(error: unknown, at: Span, step: string | undefined): void {
    this.failures.recordError(error, at, step);
  }

  setAsideIfKnown(labels: readonly string[]): boolean {
    return this.failures.setAsideIfKnown(labels);
  }
}
