/**
 * Infers from a step's checks and position whether it tests the service's availability, as the steps in saved findings
 * do.
 */

import type { Step } from '../../core/scenario/model.ts';
import type { Check } from '../../core/scenario/step-parts.ts';
import type { Phase } from '../trials/facts.ts';

/** Returns the phase of `steps[at]`, or undefined if that step does not check the service. */
export function phaseOfCheck(steps: readonly Step[], at: number): Phase | undefined {
  const step = steps[at]!;
  if (step.verb !== 'expect' || step.checks.length === 0) return undefined;

  if (step.checks.every((check) => checksClients(check) && !optionsOf(check).since))
    return 'before-faults';
  if (!step.checks.every((check) => checksClients(check) || optionsOf(check).cluster))
    return undefined;

  const previousAction = steps
    .slice(0, at)
    .findLast(({ verb }) => verb !== 'wait' && verb !== 'expect');
  if (previousAction?.verb === 'heal' && previousAction.word === 'everything')
    return 'after-healing';
  return previousAction?.verb === 'fault' && previousAction.lasts === undefined
    ? 'during-fault'
    : undefined;
}

function optionsOf(check: Check): Readonly<Record<string, unknown>> {
  return check.kind === 'check' ? check.options : {};
}

function checksClients(check: Check): boolean {
  return String(optionsOf(check).measure).endsWith('.unserved');
}
