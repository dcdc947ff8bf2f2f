/**
 * Runs the steps of a scenario: its setup, its timeline and its final checks. Ends at the first failure. Everything else
 * that follows the steps is a `RunObserver`.
 *
 * A step is identified by its path: `3` is the timeline's third step, and `3.2` the second step inside it. The timeline
 * itself has the path '', setup steps are `0.1`, `0.2` and so on, and all steps of `eventually` share `GOALS_PATH`. A
 * step is `byHand` if a user has typed it in an interactive run; its failure does not end the run.
 */

import { msg, type Text } from '../base/errors/message.ts';
import type { Span } from '../plugin/values/source.ts';
import { drawStep } from '../scenario/drawn-durations.ts';
import type { Step } from '../scenario/model.ts';
import { monitoredChecks } from '../scenario/monitors.ts';
import { SETUP_PATH, SETUP_PREFIX } from '../scenario/step-path.ts';
import { translatableTitle } from '../scenario/step-title.ts';
import { checkEventually, failOnUntriggeredFault } from './assertions/final-checks.ts';
import { Monitor } from './assertions/monitor.ts';
import { TYPING_VERBS } from './assertions/step-order.ts';
import { StepFailure } from './failure-draft.ts';
import { callInTurn, type Dispatch } from './observer.ts';
import type { StepOutcome } from './outcome.ts';
import type { RunFailure } from './run-failure.ts';
import type { BegunStep, StepResults } from './step-results.ts';
import type { StepScope } from './step-scope.ts';
import { bindNames } from './steps/bind.ts';
import { setupWithUptime } from './steps/idle.ts';
import { dispatchStep } from './steps/index.ts';
import type { StepContext } from './steps/step-context.ts';
import { describeTimeLimit } from './steps/within.ts';
import { BoundNames } from './view/names.ts';

export interface RunnerContext extends StepContext {
  readonly results: StepResults;
  readonly failures: RunFailure;
  readonly workloads: { start(): Promise<void>; stop(mayGoOn: boolean): Promise<void> };
}

export class TimelineRunner {
  /** When the setup ended and the timeline began, in microseconds. */
  startedAt = 0;
  /** The title of the latest step, and the place of the latest one outside the setup. */
  current: Text = '';
  currentAt: Span;

  constructor(
    private readonly context: RunnerContext,
    private readonly seed: number,
  ) {
    this.currentAt = context.scenario.at;
  }

  async run(): Promise<void> {
    const { context } = this;
    const { scenario, timeline, names, observers } = context;
    let { at } = scenario;
    try {
      await this.runSetup();
      this.startedAt = timeline.now;
      for (const observer of observers) observer.afterSetup?.();

      for (const binding of scenario.bindings) {
        at = binding.at;
        await bindNames(context, [binding], names);
      }

      at = scenario.at;
      await context.workloads.start();
      for (const observer of observers) observer.afterWorkloadsStart?.();

      const monitor = new Monitor(context, scenario, names);
      context.monitors.push(monitor);
      await this.runSteps(scenario.timeline, { names, path: '', depth: 0, setup: false });
      await this.finish(monitor);
    } catch (error) {
      context.failed(error, at, undefined);
    }

    if (this.suspension) await this.suspension;
    const mayResume = !context.failure && observers.some(({ mayGoOn }) => mayGoOn);
    timeline.end({ mayResume });
  }

  private get suspension(): Promise<never> | undefined {
    return this.context.observers.find((observer) => observer.suspension)?.suspension;
  }

  private async runSetup(): Promise<void> {
    const { scenario, uptimeUs, supervisor } = this.context;
    const scope = { names: new BoundNames(), path: SETUP_PATH, depth: 0, setup: true };
    const steps = setupWithUptime(scenario, uptimeUs);
    supervisor.memberRestarts.watch();

    // The supervisor restarts nothing else until the last setup stage has ended. An uptime that follows that stage must
    // run with the supervisor on, so it is left out here.
    const endsWithUptime = uptimeUs > 0 && scenario.stepsUntilRunning === undefined;
    await this.runSteps(endsWithUptime ? scenario.setup : steps, scope);

    const { bindings, workloads, eventually } = scenario;
    const parts = [bindings, workloads, scenario.timeline, monitoredChecks(scenario), eventually];
    const holdersKnown = this.followHolders(parts);
    if (holdersKnown) await holdersKnown;
    supervisor.begin();
    if (endsWithUptime)
      await this.runStep(steps.at(-1)!, { ...scope, path: `${SETUP_PREFIX}${steps.length}` });
  }

  /**
   * Stops the workloads and makes the final checks, in every mode. If the run outlives its timeline, the monitor stays
   * open.
   */
  private async finish(monitor: Monitor): Promise<void> {
    const { context } = this;
    const {
      observers,
      mode: { endsWithTimeline },
    } = context;

    for (const observer of observers) observer.onTimelineEnd?.(monitor);
    if (this.suspension) await this.suspension;
    if (endsWithTimeline) await monitor.close();
    failOnUntriggeredFault(context);
    if (context.failure) return;

    await context.workloads.stop(endsWithTimeline);
    if (endsWithTimeline) monitor.closeMeasures();
    context.effects.allEnded();
    if (context.failure) return;

    for (const observer of observers) observer.beforeFinalChecks?.();
    await checkEventually(context);
    for (const observer of observers) {
      const pending = observer.afterFinalChecks?.();
      if (pending) await pending;
    }

    if (!endsWithTimeline) await monitor.judgeSoFar();
    await callInTurn(observers, (observer) => observer.beforeRunEnd?.());
  }

  async runSteps(steps: readonly Step[], scope: StepScope): Promise<void> {
    const { observers, signals } = this.context;
    // Interactive steps are numbered too, so a step's path can differ from its position in the file.
    const prefix = scope.path === '' ? '' : `${scope.path}.`;
    let count = 0;
    const nextPath = () => `${prefix}${++count}`;
    for (const [at, step] of steps.entries()) {
      const pathInFile = `${prefix}${at + 1}`;
      await callInTurn(observers, (observer) =>
        observer.beforeStep?.(step, scope, nextPath, pathInFile),
      );
      const position = { steps, index: at, outer: scope.position };
      await this.runStep(step, { ...scope, position, path: nextPath() });
    }
    signals.closeAll(steps);
    if (scope.path === '')
      await callInTurn(observers, (observer) => observer.afterLastStep?.(scope, nextPath));
  }

  /** Hands the step to the implementation of its verb (`dispatchStep`), and records its result. */
  async runStep(undrawnStep: Step, scope: StepScope): Promise<StepOutcome> {
    const { context } = this;
    const { observers, timeline } = context;
    // The scenario's own durations were drawn before the run.
    const step = scope.byHand ? drawStep(undrawnStep, this.seed, scope.path) : undrawnStep;
    const skipReason =
      step.skip ?? observers.map((observer) => observer.skipReason?.(scope)).find(Boolean);
    if (skipReason !== undefined) return this.skip(step, skipReason, scope);

    // `runSetup` already follows the holders that the timeline's selectors need. Any other step must ask for its own.
    const holdersKnown = (scope.setup || scope.byHand || scope.outside) && this.followHolders(step);
    if (holdersKnown) await holdersKnown;
    if (step.notBefore !== undefined) await this.waitUntil(step, step.notBefore);
    const prepared = callInTurn(observers, (observer) => observer.prepareStep?.(step, scope));
    if (prepared) await prepared;
    if (this.suspension) await this.suspension;

    const begun = { step, scope, startedUs: timeline.now };
    this.beginStep(begun);

    let outcome: StepOutcome = {};
    try {
      const dispatch: Dispatch = (step) => dispatchStep({ context, step, scope });
      const wrapper = observers.find((observer) => observer.aroundStep);
      outcome = (await (wrapper?.aroundStep?.(step, scope, dispatch) ?? dispatch(step))) ?? {};
      // Wait for a shutdown that the command has begun, or the next check would pass on daemons that are about to stop.
      const goingDown = TYPING_VERBS.includes(step.verb) && context.shutdowns.untilCommandsDone();
      if (goingDown) await goingDown;
    } catch (error) {
      if (error instanceof StepFailure) outcome = { commands: error.commands };
      this.report(begun, outcome, { passed: false });
      if (error instanceof Error)
        await callInTurn(observers, (observer) => observer.onStepFailure?.(step, scope, error));
      const remark = describeTimeLimit(step, scope.names);
      if (!scope.byHand) context.failures.recordError(error, step.at, scope.path, remark);
      throw error;
    } finally {
      for (const observer of observers) observer.onStepEnd?.(scope);
    }

    this.passStep(begun, outcome);
    return outcome;
  }

  private beginStep(begun: BegunStep): void {
    const { step, scope } = begun;
    const { stepTracker, results, observers } = this.context;
    this.current = translatableTitle(step);
    if (!scope.setup) this.currentAt = step.at;

    this.traceStep(step, scope);
    stepTracker.begins(scope.path, step);
    results.begin(begun);
    for (const observer of observers) observer.onStepBegin?.(step, scope);
  }

  private passStep(begun: BegunStep, outcome: StepOutcome): void {
    const { step, scope, startedUs } = begun;
    const { timeline, stepTracker, observers } = this.context;
    if (step.as !== undefined && !scope.names.handle(step.as))
      scope.names.setHandle(step.as, { endedAt: timeline.now });

    for (const observer of observers) observer.onStepPass?.(step, scope, startedUs, outcome);
    stepTracker.ends(scope.path);

    timeline.lane.emit('timeline/passed', { path: scope.path });
    this.report(begun, outcome, { passed: true });
  }

  private skip(step: Step, why: string, scope: StepScope): StepOutcome {
    const { lane, now } = this.context.timeline;
    lane.cause = undefined;
    lane.emitWorded('timeline/skipped', { path: scope.path }, { why });
    this.report({ step, scope, startedUs: now }, { skipped: why }, { passed: true });
    return {};
  }

  private report(begun: BegunStep, outcome: StepOutcome, verdict: { passed: boolean }): void {
    const { results, observers } = this.context;
    const result = results.add(begun, outcome, verdict);
    for (const observer of observers) observer.onStepResult?.(result);
  }

  /** Emits the step's event. A numbered round's title is Quorate's wording and not the user's, so it is not hashed. */
  private traceStep({ title, round }: Step, { path }: StepScope): void {
    const { lane } = this.context.timeline;
    lane.cause = undefined;
    if (round === undefined) lane.emit('timeline/step', { path, title });
    else lane.emitWorded('timeline/step', { path, round }, { title });
  }

  /** Starts tracking who holds what the selectors in `part` ask for (view/holders.ts). Await the result, if any. */
  private followHolders(part: unknown): Promise<void> | undefined {
    const { context } = this;
    return context.viewSources.holders.follow(part, context.stepView(context, 'holders'));
  }

  private async waitUntil(step: Step, offsetUs: number): Promise<void> {
    const { timeline, mode } = this.context;
    const time = this.startedAt + offsetUs;
    if (time + mode.slackUs < timeline.now) {
      const elapsed = `${((timeline.now - this.startedAt) / 1e6).toFixed(3)} s`;
      const message = msg`[already-past-since] \`at\` is already past: it is ${elapsed} since the start`;
      throw new StepFailure(message, { at: step.at });
    }
    await timeline.sleepUntil(time);
  }
}
