/**
 * Connects a run to real programs. Requested steps run immediately, in parallel with the timeline.
 * Requests are inputs of lane 0, so a recording of them can be replayed.
 */

import type { Pacer } from '../../../kernel/coordinator.ts';
import type { Message } from '../../../kernel/message.ts';
import type { TraceRecord } from '../../../kernel/trace.ts';
import { EVENT_KIND } from '../../../machine/kinds.ts';
import type { OutsideGateway } from '../../../machine/outside.ts';
import type { Registry } from '../../../plugin/registry.ts';
import type { RoleServing } from '../../../plugin/role.ts';
import type { Step } from '../../model.ts';
import type { StepResult } from '../../result.ts';
import { isStepError, StepFailure, type StepOutcome, type StepScope } from '../outcome.ts';
import type { NeighbourPlan } from '../specification.ts';
import type { StepContext } from '../steps/step-context.ts';
import type { TimelineInput } from '../timeline.ts';
import type { PauseState, StepError } from './interactive-client.ts';
import { toStepError } from './interactive-session.ts';
import type { RunInspector } from './run-inspector.ts';

/** The real programs that take part in a run, live or from a recording. */
export interface ExternalPeers {
  /** All inputs, for a recording. */
  readonly inputs: readonly Message[];
  readonly neighbours: readonly NeighbourPlan[];
  readonly live?: LiveConnection;
}

export interface LiveConnection {
  readonly pace: Pacer;
  gateOf(lane: number): OutsideGateway;
  onStart(api: ServedRunApi): void;
  /** Called when the start stage is reached. The run is in real time from `at` (microseconds). */
  onReady(at: number): void;
  /** Called when a requested step has ended. `asked` is the request's number, starting at 1. */
  onAnswer(asked: number, answer: StepAnswer): void;
}

/** Read-only access to a served run. It may be used between any two windows. */
export interface ServedRunApi {
  readonly inspector: RunInspector;
  readonly ports: readonly { readonly host: string; readonly port: number }[];
  readonly serving: RoleServing | undefined;
  /** The web ports of daemons that the configuration or a command starts. */
  webPorts(): readonly WebPort[];
  /** The programs of all processes so far, by `lane/pid`. */
  readonly programs: ReadonlyMap<string, string>;
  place(): PauseState;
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
  /** The run was stopped before the timeline ended. */
  wasStoppedEarly = false;
  private requests = 0;
  private isTimelineOver = false;

  /** `onError`: ends the run after an exception in Quorate's own code. */
  constructor(
    private readonly context: StepContext,
    private readonly live: LiveConnection | undefined,
    private readonly onError: (error: unknown) => void,
  ) {
    context.timeline.onInput = (input) => this.input(input);
    context.timeline.on(EVENT_KIND.started, ({ lane, pid, data }) =>
      this.programs.set(`${lane}/${pid}`, String(data.program)),
    );
  }

  notifyReady(): void {
    this.live?.onReady(this.context.timeline.now);
  }

  /** Never resolves, since after the timeline only {@link input} ends the run. */
  runUntilStopped(): Promise<never> {
    this.isTimelineOver = true;
    return new Promise(() => {});
  }

  private input(input: TimelineInput): void {
    const { timeline } = this.context;
    if (input[0] === 'stop') {
      this.wasStoppedEarly = !this.isTimelineOver;
      // Events at the current time still belong to the run.
      timeline.lane.at(timeline.now + 1, () => timeline.end());
      return;
    }
    timeline.lane.markWoken();
    // Not awaited, so that a waiting step does not block the next one.
    this.runStep(++this.requests, input[1]).catch(this.onError);
  }

  private async runStep(asked: number, step: Step): Promise<void> {
    const { context } = this;
    const path = `+${asked}`;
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
    try {
      outcome = await context.runStep(step, scope);
    } catch (thrown) {
      if (!isStepError(thrown)) throw thrown;
      error = thrown;
    }
    this.live?.onAnswer(asked, {
      passed: error === undefined,
      step: context.steps.findLast((result) => result.path === path),
      hosts: outcome.hosts ?? [],
      failure: error && toStepError(error),
      why: error instanceof StepFailure ? error.draft.kind : undefined,
    });
  }
}

/** The role whose client port is opened to real clients, if a plugin declares one. */
export function servedRole({ roles }: Registry): string | undefined {
  return [...roles].find(([, { definition }]) => definition.isServed)?.[0];
}

/** Returns what the plugin of the served role declares about serving it. */
export function servingDeclaration({ roles }: Registry): RoleServing | undefined {
  return [...roles.values()].find(({ definition }) => definition.serving)?.definition.serving;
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
