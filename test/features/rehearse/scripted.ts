/** A rehearsal of a made-up cluster, whose runs end as a script says. Each step of a timeline takes 10 s. */

import { parse } from 'yaml';
import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { RolloutClusters } from '../../../features/changes/subject.ts';
import type { PlanStep } from '../../../features/rehearse/plan/plan.ts';
import { RoleCatalog } from '../../../features/rehearse/plan/roles.ts';
import {
  type RehearsalContext,
  type RehearsalTrialSpec,
  runTrial,
} from '../../../features/rehearse/runs/trial.ts';
import type { Harm } from '../../../features/trials/harm.ts';
import type { ScenarioText } from '../../../features/trials/scenario.ts';
import type { Plain } from '../../../features/trials/yaml-text.ts';
import { calls, failure, result, step } from '../trials/scripted.ts';

export const LIMIT_MS = 60_000;
export const END_MS = 1_000_000;

export interface Scenario {
  readonly name: string;
  readonly seed: number;
  readonly subject: string;
  readonly start?: string;
  readonly never?: unknown;
  readonly timeline: readonly (Plain & { readonly steps?: readonly Plain[] })[];
}

/** `host role`, the seconds from which and until which it runs, and its standing. */
export type Life = readonly [daemon: string, from?: number, to?: number, standing?: string];

export interface Scripted {
  /** The number of the step of the timeline that fails, or `setup`. The plan begins with 3. */
  readonly stops?: number | 'setup';
  readonly stoppedStep?: Partial<StepResult>;
  readonly failure?: Partial<Failure>;
  /** The first and the last second of each outage, and whether it is still open. */
  readonly outages?: readonly (readonly [from: number, to: number, isOpen?: boolean])[];
  readonly isUnverified?: boolean;
  readonly harms?: readonly Harm[];
  readonly lives?: readonly Life[];
  readonly killed?: string;
  readonly more?: Partial<ScenarioResult>;
}

const role = (name: string, more: object = {}) => ({
  summary: name,
  states: [],
  startedWith: `start-${name}`,
  ...more,
});
const ROLES = {
  Keeper: role('Keeper'),
  Desk: role('Desk', { states: ['open', 'spare'], standing: { open: 'leads', spare: 'follows' } }),
  Clerk: role('Clerk'),
};
const PLUGIN = {
  name: 'desk',
  roles: ROLES,
  procedures: {
    Keeper: { checks: ({ name }: { name: string }) => [{ host: name, run: 'ask' }] },
    Desk: { checks: () => [], group: ({ name }: { name: string }) => name[0] },
  },
  service: {
    name: 'Desks',
    masters: { Keeper: 'majority', Desk: 'one' },
    voteOf: ({ isObserver }: { isObserver: boolean }) => ({ weight: isObserver ? 0 : 1 }),
    workload: () => ({ workload: 'desk/calls' }),
  },
};
const REGISTRY = {
  plugins: [PLUGIN],
  roles: new Map(
    Object.entries(ROLES).map(([name, definition]) => [name, { plugin: 'desk', definition }]),
  ),
  workloads: new Map(),
  failureModes: new Map(),
};

/**
 * The first letter of a host says what it runs. The desks of `d…` and of `e…` are two groups, and the keepers of `o…`
 * are observers.
 */
function hostsOf(names: string) {
  const roles: Record<string, string> = {
    k: 'Keeper',
    o: 'Keeper',
    d: 'Desk',
    e: 'Desk',
    w: 'Clerk',
  };
  return names.split(' ').map((name) => ({
    name,
    roles: [roles[name[0]!]],
    conf: {},
    isObserver: name.startsWith('o'),
  }));
}

function chartOf({ lives = [], killed }: Scripted) {
  const spansOf = (daemon: string) =>
    lives
      .filter(([name]) => name === daemon)
      .map(([, from = 0, to = END_MS / 1_000, standing]) => ({
        fromMs: from * 1_000,
        toMs: to * 1_000,
        standing,
        state: `in state ${standing}`,
      }));
  const hosts = [...new Set(lives.map(([daemon]) => daemon))].map((daemon) => {
    const [name, role] = daemon.split(' ');
    return { name, bands: [{ role, spans: spansOf(daemon) }] };
  });
  return {
    hosts,
    endMs: END_MS,
    faults: killed ? [{ hosts: ['first'] }, { hosts: [killed] }] : [],
  };
}

function stepsOf({ timeline }: Scenario, { stops, stoppedStep }: Scripted): StepResult[] {
  const setup = step('run', 0, {
    setup: true,
    passed: stops !== 'setup',
    ...(stops === 'setup' && stoppedStep),
  });
  if (stops === 'setup') return [setup];
  const ran = timeline.slice(0, stops).flatMap(({ steps = [] }, at) => {
    const more = { path: `${at + 1}`, endMs: (at + 1) * 10_000 };
    if (at + 1 === stops)
      return step('expect', at * 10_000, { ...more, passed: false, ...stoppedStep });
    const inner = steps.map((_, number) =>
      step('run', at * 10_000, { depth: 1, path: `${at + 1}.${number + 1}` }),
    );
    return [step('steps', at * 10_000, more), ...inner];
  });
  return [setup, ...ran];
}

function outputOf(scenario: Scenario, scripted: Scripted) {
  const { stops, outages = [], harms = [], isUnverified } = scripted;
  const workload = {
    ...calls(isUnverified ? {} : { lost: 0 }),
    outages: outages.map(([from, to, isOpen = false]) => ({
      fromMs: from * 1_000,
      toMs: to * 1_000,
      isOpen,
    })),
  };
  const atMs = typeof stops === 'number' ? stops * 10_000 : END_MS;
  const failed =
    (stops || scripted.failure) &&
    failure({ step: `${stops ?? 'end'}`, atMs, ...scripted.failure });
  const parts = {
    steps: stepsOf(scenario, scripted),
    workloads: [workload],
    virtualTimeMs: END_MS,
  };
  return {
    result: result({ ...parts, ...(failed && { failure: failed }), ...scripted.more }),
    harms,
    chart: chartOf(scripted),
  };
}

/** `old` and `next` are the names of the hosts. Without `next`, the change is a rolling restart. */
export function office(
  old: string,
  next: string | undefined,
  script: (scenario: Scenario) => Scripted,
) {
  const scenarios: Scenario[] = [];
  const saved: string[] = [];
  const variant = {
    async run({ text }: ScenarioText, { subject }: { subject: string }) {
      const scenario: Scenario = { ...parse(text), subject };
      scenarios.push(scenario);
      return outputOf(scenario, script(scenario));
    },
    save: ({ name }: ScenarioText) => `${saved.push(name)}: ${name}`,
  };
  const subject = {
    cluster: { model: { hosts: hostsOf(old) }, registry: REGISTRY },
    target: { hosts: hostsOf(next ?? old) },
    next: next && {},
    client: 'c1',
    pods: new Map(),
    leftOut: [],
    variant,
  } as unknown as RolloutClusters;
  const context: RehearsalContext = {
    subject,
    roles: new RoleCatalog(subject),
    seed: 1,
    limitMs: LIMIT_MS,
  };
  return { context, scenarios, saved };
}

/** Steps that each type one command. */
export function planSteps(count: number): PlanStep[] {
  return Array.from({ length: count }, (_, at) => ({
    title: `do ${at + 1}`,
    commands: [{ run: `do ${at + 1}` }],
  }));
}

/** One run of a plan, by default of three steps, which last from 20 to 30, 40 and 50 s. */
export function trialOf(
  scripted: Scripted,
  spec: Partial<RehearsalTrialSpec> = {},
  sessionsMs?: number[],
) {
  const { context } = office('d1 d2', undefined, () => scripted);
  return runTrial(
    { ...context, sessionsMs },
    { name: 'the plan', steps: planSteps(3), ending: [{ wait: '1s' }], ...spec },
  );
}
