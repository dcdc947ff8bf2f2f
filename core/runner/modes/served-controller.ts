/**
 * Connects a run to external, non-simulated programs. Steps that they request run at once, in parallel with the
 * timeline. Requests enter as inputs of the timeline's lane (lane 0), so that they can be recorded and replayed.
 *
 * The run outlives its timeline, until it fails or gets a `stop` input. A stop first gives the requested steps that are
 * still running its grace period, and then waits briefly for monitors that have not been evaluated yet. A check that is
 * still undecided after that makes the run UNKNOWN.
 *
 * A strict run watches its checks while the external programs are still there, in place of the usual overtime.
 */

import { msg } from '../../base/errors/message.ts';
import type { RoleServing } from '../../plugin/declarations/role.ts';
import { servedRole } from '../../plugin/loading/served-role.ts';
import type { StepResult } from '../../result/step.ts';
import { allSteps, type Step } from '../../scenario/model.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { OutsideGateway } from '../../simulator/host/outside/outside.ts';
import type { Pacer } from '../../simulator/kernel/coordinator.ts';
import type { LaneMessage } from '../../simulator/kernel/message.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import { isAction } from '../../timeline/assertions/step-order.ts';
import {
  areMonitorsStarting,
  findUndecidedCheck,
  stepsToCome,
  type UndecidedCheck,
  unseenChecks,
} from '../../timeline/assertions/undecided.ts';
import { isStepError, StepFailure } from '../../timeline/failure-draft.ts';
import { callInTurn, type RunObserver } from '../../timeline/observer.ts';
import type { StepOutcome } from '../../timeline/outcome.ts';
import type { StepScope } from '../../timeline/step-scope.ts';
import type { StepContext } from '../../timeline/steps/step-context.ts';
import type { TimelineInput } from '../../timeline/timeline.ts';
import type { RunWatch } from '../../timeline/watch/recorder/run-watch.ts';
import type { NeighbourPlan } from '../specification.ts';
import type { PauseState, StepError } from './interactive-client.ts';
import { toStepError } from './interactive-session.ts';
import type { RunInspector } from './run-inspector.ts';

/** How long a stop waits for the first evaluation of the monitored checks, and how often it looks. */
const MONITOR_GRACE_US = 1_000_000;
const MONITOR_POLL_US = 10_000;
const WATCH_POLL_US = 100_000;

/** The external programs that take part in a run, either live or replayed from a recording. */
export interface ExternalPeers {
  /** When replaying a recording, all the inputs that it contains. */
  readonly inputs: readonly LaneMessage[];
  readonly neighbours: readonly NeighbourPlan[];
  /** The hosts on which connections of external clients can originate. */
  readonly clientHosts?: readonly string[] | undefined;
  /** Set for recordings of releases in which any neighbour turned all invariants off. */
  readonly skipsInvariants?: boolean | undefined;
  readonly live?: LiveConnection;
}

export interface LiveConnection {
  readonly pace: Pacer;
  gateOf(lane: number): OutsideGateway;
  onStart(api: ServedRunApi): void;
  /** Called when setup is complete. From virtual time `at` (microseconds), the run is paced by the wall clock. */
  onReady(at: number): void;
  /** Called when all checks of the timeline have passed and were watched. After a failure, the run ends instead. */
  onTimelineOver(atUs: number): void;
  /**
   * Called when a requested step has ended. `asked` is the request's number, starting at 1. The step's commands are
   * still on their way, and have reached the hosts by the virtual time `effectiveAtUs`.
   */
  onAnswer(asked: number, answer: StepAnswer, effectiveAtUs: number): void;
}

/** Read-only access to a run that serves external clients. Safe to call between look-ahead windows. */
export interface ServedRunApi {
  readonly inspector: RunInspector;
  readonly ports: readonly { readonly host: string; readonly port: number }[];
  readonly serving: RoleServing | undefined;
  /** Returns the web UI ports of the daemons, whether configured as roles or started by a command. */
  webPorts(): readonly WebPort[];
  /** The program name of every process started so far, keyed by `lane/pid`. */
  readonly programs: ReadonlyMap<string, string>;
  place(): PauseState;
  /** Whether the timeline has yet to inject or heal a fault, or to run a command. */
  hasActionsToCome(): boolean;
  tail(): { readonly before: number; readonly records: readonly TraceRecord[] };
}

export interface WebPort {
  readonly host: string;
  readonly port: number;
  readonly daemon: string;
}

export interface StepAnswer {
  readonly passed: boolean;
  readonly step: StepResult | undefined;
  /** The hosts that a fault's selector, such as `leader of zookeeper`, resolved to when the fault began. */
  readonly hosts: readonly string[];
  readonly failure: StepError | undefined;
  /** The kind of the failure; `terminal` if a command waits for keyboard input. */
  readonly why: string | undefined;
}

export class ServedRunController {
  readonly programs = new Map<string, string>();
  /** True if a run without a timeline was stopped while the cluster was starting. */
  wasStoppedEarly = false;
  private requestCount = 0;
  private isTimelineOver = false;
  private runningSteps = 0;
  /** True if a stop is waiting for requested steps. The last of them to finish ends the run. */
  private isStopping = false;
  private stopDeadlineUs = 0;
  private isConcluding = false;
  private isAbandoned = false;

  /**
   * @param laterObservers have the last word before a stop ends the run
   * @param onError ends the run after an exception in Quorate's own code
   */
  constructor(
    private readonly context: StepContext & { readonly runWatch: RunWatch | undefined },
    private readonly live: LiveConnection | undefined,
    private readonly laterObservers: readonly RunObserver[],
    private readonly onError: (error: unknown) => void,
  ) {
    context.timeline.onInput = (input) => this.input(input);
    context.timeline.on(EVENT_KIND.started, ({ lane, pid, data }) =>
      this.programs.set(`${lane}/${pid}`, data.program),
    );
  }

  /** Announces the end of the timeline. Never resolves: only {@link input} can end the run. */
  async runUntilStopped(): Promise<never> {
    const { context } = this;
    await context.timeline.until(() => (unseenChecks(context).length === 0 ? true : undefined));
    if (context.runWatch) await this.finishWatch(context.runWatch);
    this.isTimelineOver = true;
    if (context.timeline.endedAt === undefined) this.live?.onTimelineOver(context.timeline.now);
    return new Promise(() => {});
  }

  hasActionsToCome(): boolean {
    const { context } = this;
    const { scenario, faultState, stepTracker } = context;
    const steps = allSteps(scenario.timeline);
    const awaitsHeal = faultState.active.keys().some((id) => {
      const step = stepTracker.stepAt(faultState.injected.get(id)?.path ?? '');
      return step?.verb === 'fault' && step.lasts !== undefined;
    });
    return awaitsHeal || stepsToCome(steps, context).some(isAction);
  }

  /** Also waits for the windows of `whenever` that open in the meantime. */
  private async finishWatch(watch: RunWatch): Promise<void> {
    const { context } = this;
    const { timeline } = context;
    while (watch.needsOvertime || findUndecidedCheck(context, true))
      await timeline.sleepUntil(timeline.now + WATCH_POLL_US);
    watch.close();
  }

  private input(input: TimelineInput): void {
    const { timeline } = this.context;
    if (input[0] !== 'step') {
      this.isAbandoned ||= input[0] === 'abandon';
      const [, graceMicros = 0] = input;
      this.stopDeadlineUs = timeline.now + Math.max(graceMicros, MONITOR_GRACE_US);
      this.isStopping = graceMicros > 0 && this.runningSteps > 0;
      this.endAfter(this.isStopping ? graceMicros : 0);
      return;
    }
    timeline.lane.markWoken();
    // Not awaited, so that a waiting step does not block the next one.
    this.runStep(++this.requestCount, input[1]).catch(this.onError);
  }

  /** Schedules the end after `micros` plus one microsecond, so that the events due after exactly `micros` still run. */
  private endAfter(micros: number): void {
    const { timeline } = this.context;
    timeline.lane.at(timeline.now + micros + 1, () => this.end());
  }

  private end(): void {
    const { context, isTimelineOver } = this;
    if (this.isConcluding) return;
    if (context.timeline.now < this.stopDeadlineUs && areMonitorsStarting(context)) {
      this.endAfter(MONITOR_POLL_US);
      return;
    }
    const check: UndecidedCheck | undefined =
      findUndecidedCheck(context, isTimelineOver) ?? context.runWatch?.unfinishedCheck;
    const hint = msg`[await-verdict] Wait for the verdict of the timeline before you stop the run.`;
    const missedStep = isTimelineOver ? undefined : findMissedStep(context);
    if (check) {
      const message = msg`[stopped-undecided] the run was stopped before this check was decided: ${check.title}`;
      context.fail({ kind: 'undecided', message, hint, at: check.at, step: check.path });
    } else if (missedStep) {
      const message = msg`[stopped-before-step] the run was stopped before this step: ${missedStep.title}`;
      context.fail({ kind: 'undecided', message, hint, at: missedStep.at });
    } else if (isTimelineOver) {
      return this.conclude();
    } else if (context.scenario.timeline.length > 0) {
      this.endFinalWait().catch(this.onError);
      return;
    } else {
      this.wasStoppedEarly = true;
    }
    context.timeline.end();
  }

  private conclude(): void {
    const { timeline } = this.context;
    this.isConcluding = true;
    const observers = this.isAbandoned ? [] : this.laterObservers;
    const pending = callInTurn(observers, (observer) => observer.beforeRunEnd?.());
    if (!pending) return timeline.end();

    timeline.lane.markWoken();
    pending.then(() => timeline.end(), this.onError);
  }

  /** Only waiting was left, so the timeline is judged as if it had ended now. */
  private async endFinalWait(): Promise<void> {
    const { monitors, stepTracker } = this.context;
    const open = monitors.filter(
      ({ group }) => group === undefined || stepTracker.running.has(group),
    );
    await Promise.all(open.map((monitor) => monitor.judgeSoFar()));
    this.conclude();
  }

  private async runStep(requestNumber: number, step: Step): Promise<void> {
    const { context } = this;
    const path = `+${requestNumber}`;
    const scope: StepScope = {
      names: context.names,
      path,
      depth: 0,
      setup: false,
      beside: true,
      byHand: true,
      outside: true,
    };

    let error: Error | undefined;
    let outcome: StepOutcome = {};
    this.runningSteps++;

    try {
      outcome = await context.runStep(step, scope);
    } catch (thrown) {
      if (!isStepError(thrown)) throw thrown;
      error = thrown;
    }

    if (--this.runningSteps === 0 && this.isStopping) this.endAfter(0);
    const answer: StepAnswer = {
      passed: error === undefined,
      step: context.steps.findLast((result) => result.path === path),
      hosts: outcome.hosts ?? [],
      failure: error && toStepError(error),
      why: error instanceof StepFailure ? error.draft.kind : undefined,
    };
    const { now, lane } = context.timeline;
    this.live?.onAnswer(requestNumber, answer, now + lane.lookahead);
  }
}

/** Returns a step, other than a `wait`, that was still to come. The clients were not tested with it. */
function findMissedStep(context: StepContext): Step | undefined {
  const steps = stepsToCome(allSteps(context.scenario.timeline), context);
  return steps.find((step) => step.verb !== 'wait' && !('steps' in step));
}

export function clientPorts({ registry, scenario }: StepContext): ServedRunApi['ports'] {
  const served = servedRole(registry);
  const portOf = served === undefined ? undefined : registry.roles.get(served)?.definition.port;
  return scenario.cluster.hosts.flatMap((plan) => {
    const port = plan.roles.some((role) => role === served) ? portOf?.(plan) : undefined;
    return port === undefined ? [] : [{ host: plan.name, port }];
  });
}

export function webPorts({ registry, scenario, view }: StepContext): readonly WebPort[] {
  const running = new Set(view.processes().map(({ host, program }) => `${program} ${host}`));
  return [...registry.roles].flatMap(([daemon, { definition }]) =>
    scenario.cluster.hosts.flatMap((plan) => {
      const runs = plan.roles.includes(daemon) || running.has(`${daemon} ${plan.name}`);
      const port = runs ? definition.webPort?.(plan) : undefined;
      return port === undefined ? [] : [{ host: plan.name, port, daemon }];
    }),
  );
}
