/** Evaluates a step's checks, and re-evaluates them whenever the host state that they query changes. */

import { render } from '../../../errors/message.ts';
import type { EventRef } from '../../../kernel/trace.ts';
import { EVENT_KIND } from '../../../machine/kinds.ts';
import { expandOptionPlaceholders } from '../../../plugin/bound-options.ts';
import type {
  BoundValues,
  ExpectationDefinition,
  Options,
  Verdict,
} from '../../../plugin/define.ts';
import { eventKindsOfPlugin, type Registry } from '../../../plugin/registry.ts';
import type { Values } from '../../../plugin/types.ts';
import {
  bindMatchers,
  collectEvidence,
  combineVerdicts,
  joinObservations,
  missingSubjects,
} from '../../../plugin/verdict.ts';
import { allSteps, type ScenarioModel, type Step } from '../../model.ts';
import type { Check } from '../../step-parts.ts';
import type { RunContext } from '../run-context.ts';
import type { ProbeWatcher, WatchedProbe } from '../view/probe-watcher.ts';
import type { StepWorld } from '../view/step-world.ts';
import { PROCESS_KINDS } from '../view/world-view.ts';
import { WORKLOAD_KIND } from '../workloads/operations.ts';

/** Checks whose verdicts change only when a process starts, exits or changes state, or a network link is cut. */
const PROCESS_EXPECTATIONS: ReadonlySet<string> = new Set(['cluster', 'count', 'process', 'role']);

type Leaf = Extract<Check, { kind: 'check' }>;

interface PreparedCheck {
  readonly definition: ExpectationDefinition;
  readonly world: StepWorld;
  /** The options, with placeholders filled in when the step began. */
  readonly options: BoundValues<Options>;
  questions: readonly WatchedProbe[];
  /** The cached verdict. Set only for checks that depend on nothing but process state and network links. */
  last: { revision: number; rules: unknown; verdict: Verdict } | undefined;
}

type CheckContext = Pick<RunContext, 'registry' | 'view'> & {
  readonly questions: Pick<ProbeWatcher, 'ask' | 'forget'>;
};

export class CheckRun {
  private readonly prepared = new Map<Leaf, PreparedCheck>();
  private last: { verdicts: readonly Verdict[]; all: Verdict } | undefined;

  /** Sends each host the queries that the checks need. @throws SelectionError, BoundNumberError */
  constructor(
    private readonly context: CheckContext,
    private readonly checks: readonly Check[],
    private readonly world: StepWorld,
  ) {
    for (const leaf of leaves(checks)) {
      const filled = expandOptionPlaceholders(leaf.options as Values<Options>, world.names.text);
      const { definition, plugin } = context.registry.expectations.get(leaf.expectation)!;
      const options = bindMatchers(definition.options, filled, world);
      const own = world.forPlugin(plugin);
      this.prepared.set(leaf, { definition, world: own, options, questions: [], last: undefined });
    }
    for (const check of this.prepared.values()) {
      const probes = check.definition.probes?.(check.options, check.world) ?? [];
      check.questions = probes.map((probe) => context.questions.ask(probe));
    }
  }

  /** The event kinds that can change the verdict, if known. Lets callers skip re-evaluation after other events. */
  get changesAfter(): ReadonlySet<string> | undefined {
    const isNarrow = [...this.prepared].every(
      ([{ expectation }, { options }]) =>
        (expectation === 'measure' && String(options.measure).endsWith('.unserved')) ||
        expectation === 'cluster',
    );
    return isNarrow ? new Set([WORKLOAD_KIND.ended, ...PROCESS_KINDS]) : undefined;
  }

  /** Whether every query sent to a host has been answered at least once. */
  get ready(): boolean {
    for (const { questions } of this.prepared.values()) {
      if (!questions.every(({ answered }) => answered)) return false;
    }
    return true;
  }

  /** Evaluates all checks together; all must hold. The verdict's `saw` describes the failed checks. */
  evaluate(): Verdict {
    const verdicts = this.checks.map((check) => this.evaluateOne(check));
    const { last } = this;
    if (last?.verdicts.every((verdict, at) => verdict === verdicts[at])) return last.all;
    this.last = { verdicts, all: combineVerdicts(verdicts) };
    return this.last.all;
  }

  bindCaptures(): void {
    this.world.names.bindCaptures(this.world.captured);
  }

  get failing(): Check | undefined {
    return this.checks.find((check) => !this.evaluateOne(check).holds);
  }

  close(): void {
    for (const check of this.prepared.values()) {
      for (const question of check.questions) this.context.questions.forget(question);
      check.questions = [];
    }
  }

  private evaluateOne(check: Check): Verdict {
    if (check.kind === 'check') return this.evaluateLeaf(check);
    const verdicts = check.checks.map((inner) => this.evaluateOne(inner));
    if (check.kind === 'all') return combineVerdicts(verdicts);
    const saw = joinObservations(verdicts, '; ');
    const absent = missingSubjects(verdicts);
    const holding = verdicts.filter((verdict) => verdict.holds).length;
    const holds = check.kind === 'any' ? holding > 0 : holding < verdicts.length;
    return render({ holds, saw, absent, evidence: collectEvidence(verdicts) });
  }

  private evaluateLeaf(leaf: Leaf): Verdict {
    const check = this.prepared.get(leaf)!;
    const { definition, world, options, questions, last } = check;
    const { revision } = this.context.view;
    const rules = this.world.linkRules();
    if (last?.revision === revision && last.rules === rules) return last.verdict;
    const answers = questions.map(({ answer }) => answer);
    const verdict = definition.check(options, world, answers);
    if (PROCESS_EXPECTATIONS.has(leaf.expectation)) check.last = { revision, rules, verdict };
    return verdict;
  }
}

export function evidenceEvents({ evidence = [] }: Verdict): EventRef[] {
  return evidence.map(({ hostIndex, sequence }) => ({ lane: hostIndex, sequence }));
}

export function eventKindsReadByChecks(
  registry: Registry,
  checks: readonly Check[],
): ReadonlySet<string> {
  const kinds = leaves(checks).flatMap(({ expectation, options }) => {
    const { definition, plugin } = registry.expectations.get(expectation)!;
    return definition.kinds?.(options as Values<Options>) ?? eventKindsOfPlugin(registry, plugin);
  });
  return new Set(kinds);
}

export function eventKindsAffectingChecks(
  registry: Registry,
  checks: readonly Check[],
): ReadonlySet<string> {
  return new Set([
    ...PROCESS_KINDS,
    EVENT_KIND.answered,
    ...eventKindsReadByChecks(registry, checks),
  ]);
}

export function eventKindsForFaults(registry: Registry): readonly string[] {
  return [...registry.faults.values()].flatMap(({ plugin, definition }) => {
    const own = definition.tookEffect ? eventKindsOfPlugin(registry, plugin) : [];
    return definition.kinds ?? own;
  });
}

export function collectChecks(scenario: ScenarioModel): Check[] {
  const { setup, timeline, always, never, sometimes, eventually } = scenario;
  const ofStep = (step: Step): readonly Check[] => {
    if (step.verb === 'expect') return step.checks;
    if (step.verb === 'steps') return [...step.always, ...step.never];
    return step.verb === 'wait' && 'event' in step.until ? [step.until.event] : [];
  };
  const ofSteps = (steps: readonly Step[]) => allSteps(steps).flatMap(ofStep);
  const last = eventually.flatMap(({ steps }) => ofSteps(steps));
  return [...ofSteps([...setup, ...timeline]), ...always, ...never, ...sometimes, ...last];
}

function leaves(checks: readonly Check[]): Leaf[] {
  return checks.flatMap((check) => (check.kind === 'check' ? check : leaves(check.checks)));
}
