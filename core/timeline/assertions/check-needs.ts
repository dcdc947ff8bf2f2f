/** What checks need before they can be evaluated: recorded events, bound names and selectors. */

import { compact, unique } from '../../base/util/lists.ts';
import type { Options } from '../../plugin/declarations/define.ts';
import { eventKindsOfPlugin, type Registry } from '../../plugin/loading/registry.ts';
import { eventKind } from '../../plugin/loading/reserved.ts';
import type { Selector } from '../../plugin/matchers/selector.ts';
import { findPlaceholders } from '../../plugin/values/placeholders.ts';
import type { Values } from '../../plugin/values/types.ts';
import { allSteps, type ScenarioModel, type Step } from '../../scenario/model.ts';
import { monitoredChecks } from '../../scenario/monitors.ts';
import { type Check, type Leaf, leaves } from '../../scenario/step-parts.ts';

export function eventKindsReadByChecks(
  registry: Registry,
  checks: readonly Check[],
): ReadonlySet<string> {
  const kinds = leaves(checks).flatMap(({ expectation, options }) => {
    const { definition, plugin } = registry.expectations.get(expectation)!;
    const part = pluginPartOf({ expectation, options });
    if (part) return registry.plugins.flatMap((declared) => declared[part]?.kinds ?? []);
    const declaredKinds = definition.kinds?.(options as Values<Options>);
    return (
      declaredKinds?.map((kind) => eventKind(plugin, kind)) ?? eventKindsOfPlugin(registry, plugin)
    );
  });
  return new Set(kinds);
}

/** Returns which plugin declaration a `cluster` check needs. Undefined if the check only reads processes. */
export function pluginPartOf({
  expectation,
  options,
}: Pick<Leaf, 'expectation' | 'options'>): 'writes' | 'redundancy' | undefined {
  if (expectation !== 'cluster') return undefined;
  if (options.cluster === 'serving') return 'writes';
  return options.cluster === 'redundant' ? 'redundancy' : undefined;
}

export function eventKindsForFaults(registry: Registry): readonly string[] {
  return [...registry.faults.values()].flatMap(({ plugin, definition }) => {
    const defaultKinds = definition.tookEffect ? eventKindsOfPlugin(registry, plugin) : [];
    return definition.kinds ?? defaultKinds;
  });
}

export function collectChecks(scenario: ScenarioModel): Check[] {
  const { setup, timeline, eventually } = scenario;
  const checksInStep = (step: Step) =>
    step.verb === 'steps' ? monitoredChecks(step) : checksOf(step);
  const steps = allSteps([...setup, ...timeline, ...eventually.flatMap((goal) => goal.steps)]);
  return [...steps.flatMap(checksInStep), ...monitoredChecks(scenario)];
}

/** The checks that an `expect` or a `wait` judges. */
export function checksOf(step: Step): readonly Check[] {
  if (step.verb === 'expect') return step.checks;
  return step.verb === 'wait' && 'event' in step.until ? [step.until.event] : [];
}

/** The names from `let`, `as` and captures that must be bound before the checks can be evaluated. */
export function namesUsedBy(registry: Registry, checks: readonly Check[]): string[] {
  const namesIn = (value: unknown): string[] => {
    if (typeof value === 'string') return findPlaceholders(value).map(({ name }) => name);
    if (typeof value !== 'object' || value === null) return [];
    const selector = value as Selector;
    return selector.kind === 'bound' ? [selector.name] : Object.values(value).flatMap(namesIn);
  };
  return leaves(checks).flatMap(({ expectation, options }) => {
    const types = registry.expectations.get(expectation)!.definition.options;
    return Object.entries(options).flatMap(([name, value]) =>
      types[name]?.kind === 'handle' && value !== undefined ? [String(value)] : namesIn(value),
    );
  });
}

/** Whether the checks have a selector whose hosts depend on the moment, such as `leader Role` or `rest`. */
export function hasChangingSelector(checks: readonly Check[]): boolean {
  const changes = (value: unknown): boolean => {
    if (typeof value !== 'object' || value === null) return false;
    const selector = value as Selector;
    if (selector.kind === 'role') return (selector.state ?? selector.holds) !== undefined;
    return selector.kind === 'rest' || Object.values(value).some(changes);
  };
  // `count` resolves its subject anew by itself.
  return leaves(checks).some(({ expectation, options }) =>
    changes(expectation === 'count' ? { ...options, count: undefined } : options),
  );
}

/** The plugins that declare the checks, and the roles and events in their options. */
export function pluginsNamedBy(
  { expectations, roles, events }: Registry,
  checks: readonly Check[],
): string[] {
  const namesIn = (value: unknown): string[] => {
    if (typeof value === 'string') return [value];
    return typeof value === 'object' && value !== null ? Object.values(value).flatMap(namesIn) : [];
  };
  const declarations = leaves(checks).flatMap(({ expectation, options }) => [
    expectations.get(expectation),
    ...namesIn(options).map((name) => roles.get(name) ?? events.get(name)),
  ]);
  return unique(compact(declarations).map(({ plugin }) => plugin));
}

export function checksServing(scenario: ScenarioModel): boolean {
  return leaves(collectChecks(scenario)).some((check) => pluginPartOf(check) === 'writes');
}
