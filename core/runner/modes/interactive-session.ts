/**
 * Lets an interactive client, such as a shell, control a run like a debugger. At a breakpoint, the
 * timeline pauses and asks for the next action. Interactive steps produce the same events as steps in a file.
 */

import { messageAt, render } from '../../base/errors/message.ts';
import type { Probe } from '../../plugin/declarations/define.ts';
import type { CallLog } from '../../result/call-log.ts';
import type { CommandResult } from '../../result/step.ts';
import type { Step } from '../../scenario/model.ts';
import type { Binding, Check } from '../../scenario/step-parts.ts';
import type { HostProbe } from '../../simulator/host/control/control.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { LogWarning } from '../../simulator/host/records/log-warnings.ts';
import type { TraceValue } from '../../simulator/host/system.ts';
import type { PlainValue } from '../../simulator/kernel/codec.ts';
import type { Executor } from '../../simulator/kernel/executor.ts';
import { CheckRun } from '../../timeline/assertions/check-run.ts';
import { checkGoal } from '../../timeline/assertions/final-checks.ts';
import { isStepError, StepFailure } from '../../timeline/failure-draft.ts';
import type { NextPath } from '../../timeline/observer.ts';
import type { StepScope } from '../../timeline/step-scope.ts';
import { bindNames } from '../../timeline/steps/bind.ts';
import type { StepContext } from '../../timeline/steps/step-context.ts';
import type { BoundNames } from '../../timeline/view/names.ts';
import type { MonitoredProbe } from '../../timeline/view/probe-monitor.ts';
import { type HostInspector, readCallLog } from '../../trace/calls/read-log.ts';
import type {
  InteractiveClient,
  InteractiveEvent,
  InteractiveRequest,
  PauseState,
  StepError,
  StepRef,
} from './interactive-client.ts';
import { recentCalls } from './recent-calls.ts';
import type { RunInspector } from './run-inspector.ts';

const MAX_ERROR_CHARS = 50_000;
const REQUEST_POLL_US = 20_000;

export class InteractiveSession {
  private stepwise = false;
  /** Resolves when the client continues after a pause at a virtual time. */
  private timedPause: Promise<void> | undefined;
  /** The names in scope plus those added by `bind` requests. Interactive steps cannot use the added names. */
  private extendedNames: BoundNames | undefined;
  /** The programs that have exited with an error since the last interactive step began. */
  private readonly failedPrograms = new Map<string, { host: string; program: string }>();

  constructor(
    private readonly context: StepContext,
    private readonly client: InteractiveClient,
    private readonly inspector: RunInspector,
    private readonly executor: Executor,
    /** Real processes cannot be suspended, so their time passes while the client decides. */
    private readonly hasRealProcesses: boolean,
  ) {
    context.timeline.on(EVENT_KIND.output, ({ lane, data }) => {
      const { terminal, ...part } = data;
      this.client.notify({ kind: 'output', host: context.view.hostOf(lane), terminal, part });
    });
    context.timeline.on(EVENT_KIND.exited, ({ lane, data }) => {
      const ended = { host: context.view.hostOf(lane), program: data.program };
      if (data.code !== 0) this.failedPrograms.set(`${ended.host} ${ended.program}`, ended);
    });
  }

  /** Pauses before a step if it has a breakpoint. `path` is the step's number, not counting interactive steps. */
  async before(step: Step, scope: StepScope, nextPath: NextPath, path: string): Promise<void> {
    if (!scope.byHand) await this.timedPause;
    if (scope.setup || scope.beside || step.skip !== undefined) return;
    if (!this.stopsAt(step, path)) return;
    this.stepwise = false;
    await this.pause('step', step, scope, nextPath);
  }

  async atEnd(scope: StepScope, nextPath: NextPath): Promise<void> {
    await this.timedPause;
    if (this.client.stops.end) await this.pause('end', undefined, scope, nextPath);
  }

  /** Called when a step of the file has failed. The run ends afterwards. */
  async atFailure(step: Step, scope: StepScope, failure: Error): Promise<void> {
    if (!this.client.stops.failure || scope.setup || scope.byHand || scope.beside) return;
    await this.pause('failure', step, scope, typedPaths(scope.path), toStepError(failure));
  }

  /** Pauses even in the middle of a step. No further step begins until the client continues. */
  pauseNow(): void {
    const scope = { names: this.context.names, path: '', depth: 0, setup: false };
    this.timedPause = this.pause('moment', undefined, scope, typedPaths(''));
  }

  begins(step: Step, scope: StepScope): void {
    if (scope.setup || scope.byHand) return;
    this.client.notify({ kind: 'begins', step: refOf(step, scope) });
  }

  private stopsAt(step: Step, path: string): boolean {
    const { at, every, path: breakpointPath } = this.client.stops;
    if (breakpointPath === path) return true;
    if (step.verb === 'parallel' && breakpointPath?.startsWith(`${path}.`)) return true;
    const { file, line, column } = step.at;
    if (at && at.file === file && at.line === line && at.column === column) return true;
    // Do not stop at a group itself, only at its first step.
    return (this.stepwise || every === true) && step.verb !== 'steps';
  }

  /**
   * Serves the client's requests until it resumes the run. `lane.hold` keeps virtual time still while the client
   * decides, but a requested step takes virtual time as usual. `nextPath` numbers such steps.
   */
  private async pause(
    why: PauseState['why'],
    step: Step | undefined,
    scope: StepScope,
    nextPath: NextPath,
    failure?: StepError,
  ): Promise<void> {
    const { timeline } = this.context;
    const arrivedAt = timeline.now;
    for (;;) {
      // Never resume if a monitor or invariant has already ended the run at this event.
      if (timeline.endedAt !== undefined) return neverSettles();

      const snapshot = {
        ...this.inspector.place(scope.names),
        values: this.namesIn(scope).values(),
      };
      const state = { ...snapshot, why, step: step && refOf(step, scope), failure };
      const request = await this.requestFor(state);

      switch (request.kind) {
        case 'continue':
          return;
        case 'next':
          this.stepwise = true;
          return;
        case 'leave':
          // The run is stopped before the next look-ahead window.
          return neverSettles();
        case 'step':
          await this.runTyped(request.step, { ...scope, path: nextPath() });
          break;
        case 'goals':
          await this.checkGoals(step, arrivedAt);
          break;
        case 'look':
          this.client.notify({
            kind: 'seen',
            answer: await this.read(request.host, request.probe),
          });
          break;
        case 'calls': {
          const calls = recentCalls(await this.readCalls(), request.filter, request.count);
          this.client.notify({ kind: 'calls', ...calls });
          break;
        }
        case 'bind':
          this.client.notify({ kind: 'tasks', hold: [await this.bind(request.bindings, scope)] });
          break;
        case 'tasks': {
          const hold: boolean[] = [];
          for (const check of request.checks) hold.push(await this.holds(check, scope));
          this.client.notify({ kind: 'tasks', hold });
          break;
        }
        default:
          this.client.notify(this.inspect(request));
      }
    }
  }

  private requestFor(state: PauseState): Promise<InteractiveRequest> {
    const asked = this.client.ask(state);
    return this.hasRealProcesses ? this.pollFor(asked) : this.context.timeline.lane.hold(asked);
  }

  private async pollFor(asked: Promise<InteractiveRequest>): Promise<InteractiveRequest> {
    const { timeline } = this.context;
    let request: InteractiveRequest | undefined;
    void asked.then((answer) => {
      request = answer;
    });
    while (!request) await timeline.sleepUntil(timeline.now + REQUEST_POLL_US);
    return request;
  }

  private async runTyped(step: Step, scope: StepScope): Promise<void> {
    this.failedPrograms.clear();
    try {
      const { commands } = await this.context.runStep(step, { ...scope, byHand: true });
      const lastCommand = commands?.at(-1);
      const errors = lastCommand?.exit ? { errors: await this.errorsOf(lastCommand) } : {};
      this.client.notify({ kind: 'done', exit: lastCommand?.exit, ...errors });
    } catch (error) {
      if (!isStepError(error)) throw error;
      const why = error instanceof StepFailure ? error.draft.kind : undefined;
      this.client.notify({ kind: 'failed', why, ...toStepError(error) });
    }
  }

  /** Checks the `eventually` goals. Marks the pending `step` as ended at `arrivedAt`, as an exercise never runs it. */
  private async checkGoals(step: Step | undefined, arrivedAt: number): Promise<void> {
    if (step?.as !== undefined) this.context.names.setHandle(step.as, { endedAt: arrivedAt });
    for (const goal of this.context.scenario.eventually) {
      const holds = await passes(() => checkGoal(this.context, goal, true));
      this.client.notify({ kind: 'goal', holds });
    }
  }

  /** Evaluates a check by reading host state directly, since a query message would take time and change the trace. */
  private holds(check: Check, scope: StepScope): Promise<boolean> {
    const { registry, view, observe, namedSubjects, clientEvidence, startedAt } = this.context;
    const world = this.context.stepView({ names: this.namesIn(scope) }, scope.path, startedAt);

    const askedProbes: MonitoredProbe[] = [];
    const ask = ({ host, ...probe }: Probe) => {
      askedProbes.push({ id: askedProbes.length, host, probe, answered: false, answer: null });
      return askedProbes.at(-1)!;
    };

    return passes(async () => {
      const run = new CheckRun(
        {
          registry,
          view,
          observe,
          namedSubjects,
          clientEvidence,
          probes: { ask, forget() {} },
        },
        [check],
        world,
        { onQuietAnswer() {} },
      );

      for (const probe of askedProbes) {
        probe.answer = (await this.read(probe.host, probe.probe)) as TraceValue;
        probe.answered = true;
        // This can add to `askedProbes`.
        run.askFurther();
      }

      const { holds } = run.evaluate();
      run.close();
      if (holds !== true) throw new StepFailure(check.title);
    });
  }

  private async bind(bindings: readonly Binding[], scope: StepScope): Promise<boolean> {
    const names = this.namesIn(scope).branch();
    const isBound = await passes(() => bindNames(this.context, bindings, names, scope.path));
    if (isBound) this.extendedNames = names;
    return isBound;
  }

  private namesIn(scope: StepScope): BoundNames {
    return this.extendedNames ?? scope.names;
  }

  private async read(host: string, probe: HostProbe): Promise<PlainValue> {
    const { hosts } = this.context.scenario.cluster;
    const lane = hosts.find(({ name }) => name === host)?.index;
    const query = probe as unknown as PlainValue;
    const answer = lane === undefined ? null : this.executor.inspect?.(lane, query);
    return answer instanceof Promise ? this.context.timeline.lane.hold(answer) : (answer ?? null);
  }

  /** Like the trace, the log shows what is at least one look-ahead old, which all hosts have surely reached. */
  private readCalls(): Promise<CallLog> {
    const { scenario, timeline } = this.context;
    const inspect: HostInspector = (lane, probe) => this.executor.inspect?.(lane, probe) ?? null;
    const endUs = timeline.now - timeline.lane.lookahead + 1;
    return timeline.lane.hold(readCallLog(inspect, scenario.cluster.hosts, endUs));
  }

  /** Returns the output's tail plus the logs of failed programs, since start scripts do not print the error. */
  private async errorsOf({ output, startMs }: CommandResult): Promise<string> {
    const printed = output.flatMap((part) => (part.stream === 'typed' ? [] : part.text)).join('');
    const texts = [printed.slice(-MAX_ERROR_CHARS)];
    for (const { host, program } of this.failedPrograms.values()) {
      const logged = await this.read(host, { kind: 'complaints', program });
      for (const [time, text] of (logged ?? []) as unknown as LogWarning[]) {
        if (time >= startMs * 1_000) texts.push(text);
      }
    }
    return texts.join('\n');
  }

  private inspect(
    request: Extract<InteractiveRequest, { kind: 'roles' | 'why' | 'trace' }>,
  ): InteractiveEvent {
    const { inspector } = this;
    if (request.kind === 'roles') return { kind: 'roles', hosts: inspector.hosts() };
    if (request.kind === 'why') return { kind: 'why', links: inspector.why(request.host) };
    return { kind: 'trace', links: inspector.lastEvents(request.host, request.count) };
  }
}

function neverSettles(): Promise<never> {
  return new Promise(() => {});
}

async function passes(check: () => Promise<void>): Promise<boolean> {
  try {
    await check();
    return true;
  } catch (error) {
    if (!isStepError(error)) throw error;
    return false;
  }
}

/** Returns a generator of paths for steps entered after a failure or at a timed pause: `3+1`, `3+2`, … */
function typedPaths(path: string): NextPath {
  let typed = 0;
  return () => `${path}+${++typed}`;
}

export function toStepError(error: Error): StepError {
  const { expected, actual } = error instanceof StepFailure ? error.draft : {};
  return render({ message: messageAt(error, 'message'), expected, actual });
}

function refOf({ verb, title, name, note, at }: Step, { path, depth }: StepScope): StepRef {
  return { path, depth, verb, title, name, note, file: at.file, line: at.line };
}
