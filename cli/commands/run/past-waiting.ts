/** Tells the failures that more time cannot cure, so that they cost no second run. */

import { NOT_MODELLED_FAILURE } from '../../../core/scenario/fails.ts';
import { allSteps, type ScenarioModel, type Step } from '../../../core/scenario/model.ts';
import type { Failure, StepResult } from '../../../core/scenario/result.ts';

const COMMAND_NOT_FOUND = 127;

export function isPastWaiting(
  failure: Failure,
  scenario: ScenarioModel,
  results: readonly StepResult[],
): boolean {
  const failed = results.find(({ path }) => path === failure.step);
  const isRefused =
    failure.by === NOT_MODELLED_FAILURE || failed?.commands.at(-1)?.exit === COMMAND_NOT_FOUND;
  if (failure.isFinal || isRefused) return true;
  return !mayRestart(scenario, results) && needsGoneDaemon(failure, scenario, failed);
}

function mayRestart({ cluster, timeline }: ScenarioModel, results: readonly StepResult[]): boolean {
  return (
    cluster.systemd !== undefined ||
    cluster.restartPolicies !== undefined ||
    results.some(({ verb, setup }) => verb === 'heal' && !setup) ||
    allSteps(timeline).some(({ verb }) => verb === 'parallel')
  );
}

/** Whether the check names a daemon that is gone, or the chain starts at a role whose daemons have all failed. */
function needsGoneDaemon(
  { violations = [], daemons, causes: [first] }: Failure,
  { cluster, timeline }: ScenarioModel,
  failed: StepResult | undefined,
): boolean {
  if (violations.some((violation) => violation.kind === 'daemon' && violation.state === 'gone'))
    return true;
  const gone = daemons?.broken.filter(
    ({ role, state }) => role === first?.process && state === 'gone',
  );
  if (!gone?.some(({ host }) => host === first?.host)) return false;
  const hosts = cluster.hosts.filter(({ roles }) => roles.includes(first!.process));
  if (gone.length === hosts.length && gone.every(({ error }) => error)) return true;
  const checks = allSteps(timeline).filter(
    ({ verb, at }) => verb === 'expect' && at.file === failed?.file && at.line === failed.line,
  );
  return checks.length > 0 && checks.every(isAboutOwnState);
}

/** A check such as `datanode: m2, is: dead` waits for others to notice that a daemon is gone. These do not. */
function isAboutOwnState(step: Step): boolean {
  return (
    step.verb === 'expect' &&
    step.checks.every(
      (check) =>
        check.kind === 'check' &&
        ['role', 'process'].includes(check.expectation) &&
        check.options.host !== undefined,
    )
  );
}
