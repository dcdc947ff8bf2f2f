/** Numbers the checks of a scenario, so that a run can name them to its replays, and reads what is declared about each. */

import type { Options } from '../../../plugin/declarations/define.ts';
import { type Registry, unqualifiedName } from '../../../plugin/loading/registry.ts';
import { bindMatchers } from '../../../plugin/matchers/verdict.ts';
import { expandOptionPlaceholders } from '../../../plugin/values/bound-options.ts';
import type { Values } from '../../../plugin/values/types.ts';
import { allSteps, type ScenarioModel, type Step } from '../../../scenario/model.ts';
import type { MonitoredChecks } from '../../../scenario/monitors.ts';
import { type Check, type Leaf, leaves } from '../../../scenario/step-parts.ts';
import { checksOf, eventKindsReadByChecks } from '../../assertions/check-needs.ts';
import { stepsAfterSetup } from '../../assertions/step-order.ts';
import type { RunContext } from '../../run-context.ts';
import type { StepView } from '../../view/step-view.ts';
import type { DeclaredCheck, RecordedSubject } from '../record.ts';

/**
 * An old log line or an operation from before the fault satisfies these checks for ever, so by staying true they do not
 * show that the fault was survived.
 */
export const CHECKS_OF_THE_PAST = ['log', 'event', 'measure'];
/** These read events too, but only to find out the present state. */
const CHECKS_OF_THE_PRESENT = ['cluster', 'znode'];

export interface WatchableCheck {
  /** Its position in the list of all. */
  readonly id: number;
  /** What must stay true. For `never`, this is the negation of what the user wrote. */
  readonly check: Check;
  /** A group for its `always` and `never`, and undefined for those of the scenario. */
  readonly step: Step<'expect' | 'wait' | 'steps'> | undefined;
}

export function watchableChecks(scenario: ScenarioModel): WatchableCheck[] {
  const stepChecks = allSteps(stepsAfterSetup(scenario)).flatMap(checksOfStep);
  const monitored = mustHold(scenario).map((check) => ({ check, step: undefined }));
  return [...stepChecks, ...monitored].map((watchable, id) => ({ ...watchable, id }));
}

/** Numbers the `run` steps, after the checks. Only the run can tell which of them are queries. */
export function numberCommands(scenario: ScenarioModel, firstId: number): Map<Step, number> {
  const commands = allSteps(stepsAfterSetup(scenario)).filter(({ verb }) => verb === 'run');
  return new Map(commands.map((step, index) => [step, firstId + index]));
}

export function declarationOfQuery(step: Step, id: number): DeclaredCheck {
  return {
    id,
    title: step.title,
    at: step.at,
    stepAt: step.at,
    owner: 'query',
    forUs: undefined,
    isCombined: false,
    readsMeasure: false,
    claimsSurvival: false,
    claimsChange: false,
  };
}

function checksOfStep(step: Step): Omit<WatchableCheck, 'id'>[] {
  if (step.verb === 'steps') return mustHold(step).map((check) => ({ check, step }));
  if (step.verb === 'wait' || (step.verb === 'expect' && !step.screen))
    return checksOf(step).map((check) => ({ check, step }));
  return [];
}

function mustHold({ always = [], never = [] }: MonitoredChecks): Check[] {
  return [...always, ...never.map(negation)];
}

function negation(check: Check): Check {
  return { kind: 'not', checks: [check], title: `never: ${check.title}`, at: check.at };
}

export function declarationOf(
  { id, check, step }: WatchableCheck,
  { registry }: RunContext,
): DeclaredCheck {
  return {
    id,
    title: check.title,
    at: check.at,
    stepAt: step?.at,
    owner: step?.verb === 'steps' ? 'group' : (step?.verb ?? 'scenario'),
    forUs: step?.verb === 'expect' ? step.throughout : undefined,
    isCombined: check.kind !== 'check',
    readsMeasure: leaves([check]).some(({ expectation }) => expectation === 'measure'),
    claimsSurvival: leaves([check]).some((leaf) => readsPresentState(leaf, registry)),
    claimsChange: leaves([check]).some(awaitsChange),
  };
}

/** With `except`, the author expects a takeover, which has not happened if the check was true all along. */
function awaitsChange({ expectation, options }: Leaf): boolean {
  return CHECKS_OF_THE_PAST.includes(expectation) || options.except !== undefined;
}

/** A file may be data that must survive, or a marker that is to appear. Only the other checks of its step can tell. */
function readsPresentState(leaf: Leaf, registry: Registry): boolean {
  if (awaitsChange(leaf) || leaf.expectation === 'file') return false;
  return (
    CHECKS_OF_THE_PRESENT.includes(leaf.expectation) ||
    eventKindsReadByChecks(registry, [leaf]).size === 0
  );
}

/** `world` is a quiet copy of the view in which the check has passed. @throws SelectionError */
export function subjectsOf(check: Check, world: StepView, registry: Registry): RecordedSubject[] {
  return leaves([check]).flatMap(({ expectation, options: unexpanded }) => {
    const { definition, plugin } = registry.expectations.get(expectation)!;
    const options = expandOptionPlaceholders(unexpanded as Values<Options>, world.names.text);

    if (definition.subjects)
      return definition.subjects(
        bindMatchers(definition.options, options, world),
        world.forPlugin(plugin),
      );

    const name = JSON.stringify([
      options[unqualifiedName(expectation)],
      options.host,
      options.except,
    ]);
    return { kind: plugin, name, derivedFor: expectation };
  });
}
