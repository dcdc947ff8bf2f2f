/**
 * Runs the timeline and monitors `always`, `never` and invariants. Ends at the first failure.
 *
 * A step is identified by its path: `3` is the timeline's third step, and `3.2` the second step inside it. The timeline
 * itself has the path '', setup steps are `0.1`, `0.2` and so on, and all steps of `eventually` share `GOALS_PATH`. A
 * step is `byHand` if a user has typed it in an interactive run; its failure does not end the run.
 */

import { english, messageAt, msg, type Text } from '../base/errors/message.ts';
import { QuorateError } from '../base/errors/quorate-error.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import { BUILT_IN_PLUGINS } from '../plugin/loading/reserved.ts';
import type { Selector } from '../plugin/matchers/selector.ts';
import { PlaceholderNumberError } from '../plugin/values/bound-options.ts';
import { expandPlaceholders } from '../plugin/values/placeholders.ts';
import type { Span } from '../plugin/values/source.ts';
import type { InterruptedStep } from '../result/failure.ts';
import type { Sighting } from '../result/result.ts';
import type { StepResult } from '../result/step.ts';
import { drawStep } from '../scenario/drawn-durations.ts';
import type { ClusterModel, ScenarioModel, Step } from '../scenario/model.ts';
import { monitoredChecks } from '../scenario/monitors.ts';
import { isSetupPath, SETUP_PATH, SETUP_PREFIX } from '../scenario/step-path.ts';
import { translatableTitle } from '../scenario/step-title.ts';
import { pickUptimeUs } from '../scenario/uptime.ts';
import { sortByDependencies } from '../scenario/validate/start-roles.ts';
import { Commands } from './actions/commands.ts';
import { FileEdits } from './actions/edits.ts';
import { Shutdowns } from './actions/shutdowns.ts';
import { Supervisor } from './actions/supervisor.ts';
import { Terminals } from './actions/terminals.ts';
import { ActionLog } from './assertions/action-log.ts';
import {
  collectChecks,
  eventKindsForFaults,
  eventKindsReadByChecks,
} from './assertions/check-needs.ts';
import { ClientEvidence } from './assertions/client-evidence.ts';
import { FaultEffectChecker } from './assertions/effects.ts';
import {
  type FailedSteps,
  isNamedBy,
  type LocatedFailure,
  NO_STEPS,
} from './assertions/expected-failure.ts';
import { checkEventually, failOnUntriggeredFault, GOALS_PATH } from './assertions/final-checks.ts';
import { JobDisruptions } from './assertions/job-disruptions.ts';
import { noteMissedStep } from './assertions/missed-steps.ts';
import { Monitor } from './assertions/monitor.ts';
import { NoteLog } from './assertions/notes.ts';
import { RefusedDisruptions } from './assertions/refused-disruptions.ts';
import { noteSkippedMembers } from './assertions/skipped-members.ts';
import { StepSignals } from './assertions/step-signals.ts';
import { VacuousChecks } from './assertions/vacuous-checks.ts';
import {
  type FailureDraft,
  type FailureReason,
  isStepError,
  type OtherFailureDraft,
  StepFailure,
  type StepOutcome,
  type StepScope,
} from './outcome.ts';
import { RandomLabels } from './random-labels.ts';
import { StepTracker } from './step-tracker.ts';
import { setupWithUptime } from './steps/idle.ts';
import { dispatchStep } from './steps/index.ts';
import type { ArmedStep, StepContext } from './steps/step-context.ts';
import { describeTimeLimit } from './steps/within.ts';
import type { TimelineHost } from './timeline.ts';
import type { TimelineHooks, TimelineMode } from './timeline-mode.ts';
import { BackgroundJobs } from './view/background-jobs.ts';
import { ChangingSteps } from './view/changing-steps.ts';
import { FaultState } from './view/fault-state.ts';
import { HolderMonitor } from './view/holders.ts';
import { Members } from './view/members.ts';
import { BoundNames } from './view/names.ts';
import type { ObservedCluster } from './view/observed-cluster.ts';
import { ProbeMonitor } from './view/probe-monitor.ts';
import { StepView, type ViewSources } from './view/step-view.ts';
import type { ReplayWatch } from './watch/recorder/replay-watch.ts';
import { RunWatch } from './watch/recorder/run-watch.ts';
import { WorkloadHistories } from './workloads/histories.ts';
import { Measures } from './workloads/measures.ts';
import { Workloads } from './workloads/workloads.ts';

const TYPING_VERBS: readonly Step['verb'][] = ['run', 'type', 'transcript'];
/** Steps that may stop a daemon on purpose. They turn off the automatic restarts after `heal: everything`. */
const DISRUPTIVE_VERBS: readonly Step['verb'][] = ['fault', ...TYPING_VERBS];

export interface TimelineOptions {
  readonly seed: number;
  /** If a transcript's expected output differs, report an update for the file instead of a failure. */
  readonly update?: boolean;
  readonly onStep: (step: StepResult) => void;
}

export class TimelineRunner implements StepContext {
  readonly probes: ProbeMonitor;
  readonly commands: Commands;
  readonly terminals: Terminals;
  readonly edits: FileEdits;
  readonly shutdowns: Shutdowns;
  readonly faultState: FaultState;
  readonly supervisor = new Supervisor(this);
  readonly effects = new FaultEffectChecker(this);
  readonly signals = new StepSignals(this);
  readonly notes: NoteLog;
  readonly clientEvidence: ClientEvidence;
  readonly jobs: BackgroundJobs;
  readonly changingSteps: ChangingSteps;
  readonly actions: ActionLog;
  readonly vacuousChecks: VacuousChecks;
  readonly runWatch: RunWatch | undefined;
  /**
   * Set in a replay that tests whether passed checks stay true. Awaiting its `suspension` blocks for good, which is how
   * the replay keeps further steps from beginning.
   */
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
  readonly steps: StepResult[] = [];
  /** Each is called when a step ends, and adds to its result. */
  readonly stepDetails: (() => Partial<StepResult>)[] = [];
  failure: FailureDraft | undefined;
  /** The checks of `eventually` that failed after the one in `failure`. */
  readonly otherFailures: OtherFailureDraft[] = [];
  failedIn: FailedSteps = NO_STEPS;
  readonly uptimeUs: number;
  /** The final check that `fails` names. It becomes the run's failure only if nothing else fails. */
  knownFailure: LocatedFailure | undefined;
  /** When the setup ended and the timeline began, in microseconds. */
  startedAt = 0;
  current: Text = '';
  currentAt: Span;
  hooks: TimelineHooks = {};
  readonly viewSources: ViewSources;
  hasAcceptedLoss = false;
  onLossAccepted: StepContext['onLossAccepted'] = () => {};
  private readonly refusedDisruptions: RefusedDisruptions;
  private readonly jobDisruptions: JobDisruptions;
  /** The steps that have no result yet, by path. */
  private readonly running = new Map<string, { step: Step; scope: StepScope; started: number }>();
  private faultCount = 0;

  constructor(
    readonly timeline: TimelineHost,
    readonly view: ObservedCluster,
    readonly registry: Registry,
    readonly scenario: ScenarioModel,
    readonly mode: TimelineMode,
    private readonly options: TimelineOptions,
  ) {
    this.currentAt = scenario.at;
    this.uptimeUs = pickUptimeUs(scenario.uptime, options.seed);
    this.faultState = new FaultState(view.tracker.part('faults'));
    this.clientEvidence = new ClientEvidence(timeline, view.tracker.part('clients'));
    this.notes = new NoteLog(scenario);
    this.refusedDisruptions = new RefusedDisruptions(timeline, this.notes);

    this.jobs = new BackgroundJobs(
      timeline,
      () => this.currentAt,
      (commandLine) => this.clientEvidence.commandStarted(commandLine),
    );
    this.changingSteps = new ChangingSteps(timeline, this.jobs, registry);
    this.jobDisruptions = new JobDisruptions(this, this.jobs);
    this.actions = new ActionLog(this);
    this.vacuousChecks = new VacuousChecks(this, this.actions);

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
      scenario.watchRules && mode.findsVacuousChecks
        ? new RunWatch(this, scenario.watchRules)
        : undefined;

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

  get sightings(): Sighting[] {
    return this.monitors.flatMap((monitor) => monitor.sightings);
  }

  async run(): Promise<void> {
    const { scenario, timeline, names } = this;
    let { at } = scenario;
    try {
      await this.runSetup();
      this.startedAt = timeline.now;
      this.hooks.afterSetup?.();

      for (const binding of scenario.bindings) {
        at = binding.at;
        await this.bind([binding], names);
      }

      at = scenario.at;
      await this.workloads.start();
      this.hooks.afterWorkloadsStart?.();

      const monitor = new Monitor(this, scenario, names);
      this.monitors.push(monitor);
      await this.runSteps(scenario.timeline, { names, path: '', depth: 0, setup: false });
      await this.finish(monitor);
    } catch (error) {
      this.failed(error, at, undefined);
    }

    if (this.replayWatch?.suspension) await this.replayWatch.suspension;
    timeline.end({ mayResume: !this.failure && this.runWatch?.needsOvertime === true });
  }

  private async runSetup(): Promise<void> {
    const { scenario } = this;
    const scope = { names: new BoundNames(), path: SETUP_PATH, depth: 0, setup: true };
    const steps = setupWithUptime(scenario, this.uptimeUs);
    // The supervisor restarts nothing until the last setup stage has ended. An uptime that follows that stage must run
    // with the supervisor on, so it is left out here.
    const endsWithUptime = this.uptimeUs > 0 && scenario.stepsUntilRunning === undefined;
    await this.runSteps(endsWithUptime ? scenario.setup : steps, scope);

    const { bindings, workloads, eventually } = scenario;
    const parts = [bindings, workloads, scenario.timeline, monitoredChecks(scenario), eventually];
    const holdersKnown = this.followHolders(parts);
    if (holdersKnown) await holdersKnown;
    this.supervisor.begin();
    if (endsWithUptime)
      await this.runStep(steps.at(-1)!, { ...scope, path: `${SETUP_PREFIX}${steps.length}` });
  }

  /**
   * Stops the workloads and makes the final checks, in every mode. If the run outlives its timeline, the monitor stays
   * open.
   */
  private async finish(monitor: Monitor): Promise<void> {
    const { endsWithTimeline } = this.mode;
    this.runWatch?.timelineEnded(monitor);
    this.replayWatch?.timelineEnded(monitor);
    if (this.replayWatch?.suspension) await this.replayWatch.suspension;
    if (endsWithTimeline) await monitor.close();
    failOnUntriggeredFault(this);
    if (this.failure) return;

    await this.workloads.stop(endsWithTimeline);
    if (endsWithTimeline) monitor.closeMeasures();
    this.effects.allEnded();
    if (this.failure) return;

    noteMissedStep(this);
    await checkEventually(this);
    if (endsWithTimeline) this.shutdowns.noteThoseToCome();

    if (this.scenario.awaitsJobs) await this.jobDisruptions.awaitJobs();
    else if (endsWithTimeline && (!this.scenario.fails || this.knownFailure))
      this.jobDisruptions.noteRunningJobs();

    this.notes.addUnknownSubjects();
    this.histories.noteDirtyReads();
    this.workloads.noteErrors();
    this.histories.audit((workload) => this.workloads.stoppedUsOf(workload));
    this.workloads.noteUncheckedUnknowns();
    if (!endsWithTimeline) await monitor.judgeSoFar();
    await this.hooks.afterFinalChecks?.();
  }

  async runSteps(steps: readonly Step[], scope: StepScope): Promise<void> {
    // Interactive steps are numbered too, so a step's path can differ from its position in the file.
    const prefix = scope.path === '' ? '' : `${scope.path}.`;
    let count = 0;
    const nextPath = () => `${prefix}${++count}`;
    for (const [at, step] of steps.entries()) {
      await this.hooks.beforeStep?.(step, scope, nextPath, `${prefix}${at + 1}`);
      const position = { steps, index: at, outer: scope.position };
      await this.runStep(step, { ...scope, position, path: nextPath() });
    }
    this.signals.closeAll(steps);
    if (scope.path === '') await this.hooks.afterLastStep?.(scope, nextPath);
  }

  /** Hands the step to the implementation of its verb (`dispatchStep`), and records its result. */
  async runStep(undrawnStep: Step, scope: StepScope): Promise<StepOutcome> {
    // The scenario's own durations were drawn before the run.
    const step = scope.byHand ? drawStep(undrawnStep, this.options.seed, scope.path) : undrawnStep;
    const skipReason = step.skip ?? this.hooks.skipReason?.(scope);
    if (skipReason !== undefined) return this.skip(step, skipReason, scope);

    // `runSetup` already follows the holders that the timeline's selectors need. Any other step must ask for its own.
    const holdersKnown = (scope.setup || scope.byHand || scope.outside) && this.followHolders(step);
    if (holdersKnown) await holdersKnown;
    if (step.notBefore !== undefined) await this.waitUntil(step, step.notBefore);
    if (this.replayWatch?.suspension) await this.replayWatch.suspension;

    const started = this.timeline.now;
    this.beginStep(step, scope, started);

    const isTyping = TYPING_VERBS.includes(step.verb);
    const endTyping = isTyping && !scope.setup ? this.refusedDisruptions.begins(step) : undefined;
    let outcome: StepOutcome = {};

    try {
      const dispatch = (step: Step) => dispatchStep({ context: this, step, scope });
      outcome = (await (this.replayWatch?.run(step, scope, dispatch) ?? dispatch(step))) ?? {};
      // Wait for a shutdown that the command has begun, or the next check would pass on daemons that are about to stop.
      const goingDown = isTyping && this.shutdowns.untilCommandsDone();
      if (goingDown) await goingDown;
    } catch (error) {
      if (error instanceof StepFailure) outcome = { commands: error.commands };
      this.report(step, scope, started, outcome, { passed: false });
      if (error instanceof Error) await this.hooks.onStepFailure?.(step, scope, error);
      const remark = describeTimeLimit(step, scope.names);
      if (!scope.byHand) this.failed(error, step.at, scope.path, remark);
      throw error;
    } finally {
      endTyping?.();
    }

    this.passStep(step, scope, started, outcome);
    return outcome;
  }

  private beginStep(step: Step, scope: StepScope, started: number): void {
    this.current = translatableTitle(step);
    if (!scope.setup) this.currentAt = step.at;

    this.hooks.onStepBegin?.(step, scope);
    this.traceStep(step, scope);
    this.stepTracker.begins(scope.path, step);
    this.running.set(scope.path, { step, scope, started });
    this.actions.begins(step);
    if (!scope.setup) this.changingSteps.begins(step, scope.path);
    if (this.mode.findsVacuousChecks) this.vacuousChecks.begins(step, scope);
    this.runWatch?.begins(step, scope);
    this.replayWatch?.begins(step, scope);

    if (DISRUPTIVE_VERBS.includes(step.verb) && scope.path !== GOALS_PATH)
      this.supervisor.keepRunning(false);
  }

  private passStep(step: Step, scope: StepScope, started: number, outcome: StepOutcome): void {
    const { timeline } = this;
    if (step.as !== undefined && !scope.names.handle(step.as)) {
      scope.names.setHandle(step.as, { endedAt: timeline.now });
    }

    this.actions.ends(step, started);
    this.vacuousChecks.ends(step);
    this.runWatch?.ends(step, scope, started, outcome);
    this.replayWatch?.ends(step, scope, started, outcome);
    this.jobDisruptions.stepPassed(step, scope);
    this.signals.openAhead(scope);
    this.stepTracker.ends(scope.path);

    timeline.lane.emit('timeline/passed', { path: scope.path });
    this.report(step, scope, started, outcome, { passed: true });
  }

  async runUnrecorded(step: Step, scope: StepScope): Promise<void> {
    await dispatchStep({ context: this, step, scope });
  }

  /** Emits the step's event. A numbered round's title is Quorate's wording and not the user's, so it is not hashed. */
  private traceStep({ title, round }: Step, { path }: StepScope): void {
    const { lane } = this.timeline;
    lane.cause = undefined;
    if (round === undefined) lane.emit('timeline/step', { path, title });
    else lane.emitWorded('timeline/step', { path, round }, { title });
  }

  /** Starts tracking who holds what the selectors in `part` ask for (view/holders.ts). Await the result, if any. */
  private followHolders(part: unknown): Promise<void> | undefined {
    return this.viewSources.holders.follow(part, this.stepView(this, 'holders'));
  }

  private skip(step: Step, why: string, scope: StepScope): StepOutcome {
    this.timeline.lane.cause = undefined;
    this.timeline.lane.emitWorded('timeline/skipped', { path: scope.path }, { why });
    this.report(step, scope, this.timeline.now, { skipped: why }, { passed: true });
    return {};
  }

  stepView(scope: { readonly names: BoundNames }, label: string, since?: number): StepView {
    return new StepView(this.viewSources, scope.names, label, since);
  }

  nextFaultId(name: string): string {
    return `${name}-${++this.faultCount}`;
  }

  async bind(bindings: ScenarioModel['bindings'], names: BoundNames, path = ''): Promise<void> {
    for (const binding of bindings) {
      const { name, value, at } = binding;
      if ('text' in value) names.bindText(name, expandPlaceholders(value.text, names.text));
      else {
        const world = this.stepView({ names }, this.randomLabels.of(binding, `let/${name}`, path));
        const hosts = world.hosts(value.selector);
        noteSkippedMembers(this.notes, world, { title: `let: ${name}`, at });
        names.bindHosts(name, hosts, this.idsOf(value.selector, hosts));
      }
    }
  }

  /** Returns the selected role's configured id on each host, falling back to the host name. */
  private idsOf(selector: Selector, hosts: readonly string[]): readonly string[] {
    const role = selector.kind === 'role' && this.registry.roles.get(selector.role)?.definition;
    return hosts.map((name) => {
      const plan = this.scenario.cluster.hosts.find((host) => host.name === name);
      return (role && plan && role.id?.(plan)) || name;
    });
  }

  /**
   * Records the run's first failure, and ends the timeline. A failure does not count after the end, in a replay that
   * tolerates it, or in overtime (after the final checks), where it goes to the watch instead. `failedIn` gets the step
   * names against which the scenario's `fails` is matched.
   */
  fail(reason: FailureReason): void {
    if (this.timeline.endedAt !== undefined || this.timeline.isSuspended) return;
    if (this.replayWatch?.toleratesFailure()) return;
    if (this.runWatch?.isInOvertime) return this.runWatch.failedInOvertime(reason);
    if (this.failure) return this.timeline.end();

    const { kind, message, step, group } = reason;
    const during = step === undefined ? this.interruptedSteps() : [];
    this.failure = { exit: 1, time: this.timeline.now, during, ...reason };

    const owner = step ?? group;
    this.failedIn = {
      running: this.stepTracker.namesIn(step),
      own: owner === undefined ? [] : this.stepTracker.namesIn(owner),
      isStage: owner !== undefined && isSetupPath(owner) && this.scenario.timeline.length > 0,
    };

    const facts = { kind, by: reason.by ?? '', step: step ?? '' };
    this.timeline.lane.emitWorded('timeline/failed', facts, { message: english(message) });
    // The remaining checks of `eventually` are still made; `run` ends the timeline after them.
    if (step !== GOALS_PATH || this.failure.exit !== 1) this.timeline.end();
  }

  private interruptedSteps(): InterruptedStep[] {
    return [...this.running.values()].map(({ step, scope, started }) => ({
      ...this.resultOf(step, scope, started, {}, { passed: false }),
      at: step.at,
    }));
  }

  setAsideIfKnown(labels: readonly string[]): boolean {
    const { failure } = this;
    if (failure?.step !== GOALS_PATH) return false;
    this.failedIn = { running: labels, own: labels, isStage: false };
    if (!isNamedBy(this.scenario.fails, failure, this.failedIn)) return false;
    this.knownFailure ??= { failure, failedIn: this.failedIn };
    this.failure = undefined;
    this.failedIn = NO_STEPS;
    this.stepTracker.ends(GOALS_PATH);
    return true;
  }

  private async waitUntil(step: Step, offsetUs: number): Promise<void> {
    const time = this.startedAt + offsetUs;
    if (time + this.mode.slackUs < this.timeline.now) {
      const elapsed = `${((this.timeline.now - this.startedAt) / 1e6).toFixed(3)} s`;
      const message = msg`[already-past-since] \`at\` is already past: it is ${elapsed} since the start`;
      throw new StepFailure(message, { at: step.at });
    }
    await this.timeline.sleepUntil(time);
  }

  /**
   * Turns a thrown error into the run's failure. A step error means that the scenario failed (exit status 1). A
   * `QuorateError` or any other exception means that it could not be judged (3). Enclosing groups report the same error
   * again, so only the first call, from the innermost step, counts.
   */
  failed(error: unknown, at: Span, step: string | undefined, remark?: Text): void {
    if (this.failure) return;

    const isNumberError = error instanceof PlaceholderNumberError;
    if (error instanceof QuorateError) {
      const [message, hint] = [messageAt(error, 'message'), messageAt(error, 'hint')];
      this.fail({ kind: error.code, message, hint, at, step, exit: 3 });
      return;
    }
    if (!isStepError(error)) {
      this.failOnException(error);
      return;
    }

    const kind = isNumberError ? 'bound-number' : 'selector';
    const draft = error instanceof StepFailure ? error.draft : { kind };
    const message = messageAt(error, 'message');
    this.fail({ kind: 'expectation', message, at, step, remark, ...draft });
  }

  failOnException(error: unknown): void {
    const thrown = error instanceof Error ? error : new Error(String(error));
    this.fail({
      kind: 'machine/program-threw',
      message: msg`[timeline-threw] the timeline threw ${thrown.name}: ${thrown.message}`,
      at: this.scenario.at,
      exit: 3,
      hint: msg`[defect-quorate-plugin] This is a bug in Quorate, or in the plugin that defines this check or fault.`,
      detail: thrown.stack,
    });
  }

  private report(
    step: Step,
    scope: StepScope,
    started: number,
    outcome: StepOutcome,
    { passed }: Pick<StepResult, 'passed'>,
  ): void {
    const result = this.resultOf(step, scope, started, outcome, { passed });
    for (const details of this.stepDetails) Object.assign(result, details());
    this.running.delete(scope.path);
    this.changingSteps.ends(scope.path, Boolean(result.skipped));
    this.steps.push(result);
    this.options.onStep(result);
  }

  private resultOf(
    step: Step,
    scope: StepScope,
    started: number,
    outcome: StepOutcome,
    { passed }: Pick<StepResult, 'passed'>,
  ): StepResult {
    const heldForUs = passed && step.verb === 'expect' ? step.throughout : undefined;
    const editsFiles = step.verb === 'write' || step.verb === 'configure';

    return {
      path: scope.path,
      depth: scope.depth,
      verb: step.verb,
      title: step.title,
      ...(step.subject !== undefined && { subject: step.subject }),
      name: step.name,
      note: step.note,
      setup: scope.setup,
      byHand: scope.byHand ?? false,
      file: step.at.file,
      line: step.at.line,
      startMs: started / 1_000,
      endMs: this.timeline.now / 1_000,
      passed,
      skipped: step.skip ?? (outcome.skipped && english(outcome.skipped)),
      ...(outcome.heldAfterUs !== undefined && { heldAfterMs: outcome.heldAfterUs / 1_000 }),
      ...(heldForUs && { heldForMs: heldForUs / 1_000 }),
      ...(step.drawnUs !== undefined && { drawnMs: step.drawnUs / 1_000 }),
      ...(step.messages && { messages: step.messages }),
      commands: outcome.commands ?? [],
      ...(editsFiles && outcome.hosts && { hosts: outcome.hosts }),
      ...(outcome.hit?.length ? { hit: outcome.hit } : {}),
    };
  }
}

/** The kinds of events that quorums and faults read, whatever the scenario checks. */
function alwaysRecordedKinds(registry: Registry): Set<string> {
  const roles = [...registry.roles.values()];
  const quorumKinds = roles.flatMap((role) => role.definition.quorum?.kinds ?? []);
  return new Set([...quorumKinds, ...eventKindsForFaults(registry)]);
}

function userRoleNames({ roles }: Registry): Set<string> {
  const userRoles = [...roles].filter(([, { plugin }]) => !BUILT_IN_PLUGINS.includes(plugin));
  return new Set(userRoles.map(([name]) => name));
}

/** The plugins that have a role on some host, in the order of their dependencies. */
function deployedSystems(registry: Registry, { hosts }: ClusterModel): ViewSources['systems'] {
  const roles = hosts.flatMap((host) => host.roles);
  const deployedPlugins = new Set(roles.map((role) => registry.roles.get(role)?.plugin));

  return sortByDependencies(registry.plugins)
    .filter(({ name }) => deployedPlugins.has(name))
    .map(({ name, writes, redundancy }) => ({ name, writes, redundancy }));
}
