/** Tells the failures that more time cannot cure, so that they cost no second run. */

import { NOT_MODELLED_FAILURE } from '../../../core/scenario/fails.ts';
import { allSteps, type ScenarioModel, type Step } from '../../../core/scenario/model.ts';
import type { BrokenDaemon, Failure, StepResult } from '../../../core/scenario/result.ts';

const COMMAND_NOT_FOUND = 127;

type Daemon = Pick<BrokenDaemon, 'host' | 'role'>;

export function isPastWaiting(
  failure: Failure,
  scenario: ScenarioModel,
  results: readonly StepResult[],
): boolean {
  const failed = results.find(({ path }) => path === failure.step);
  const isRefused =
    failure.by === NOT_MODELLED_FAILURE || failed?.commands.at(-1)?.exit === COMMAND_NOT_FOUND;
  if (failure.isFinal || isRefused) return true;
  if (isInParallel(scenario, failed)) return false;
  const staysDown = (daemon: Daemon) => !mayRestart(daemon, failure, scenario, results);
  return needsGoneDaemon(failure, scenario, failed, staysDown);
}

/** Another branch may yet start the daemon. */
function isInParallel({ timeline }: ScenarioModel, failed: StepResult | undefined): boolean {
  const outermost = failed && timeline[Number.parseInt(failed.path, 10) - 1];
  return allSteps(outermost ? [outermost] : timeline).some(
    (step) => step.verb === 'parallel' || (step.verb === 'steps' && step.batch !== undefined),
  );
}

function mayRestart(
  { host, role }: Daemon,
  { daemons }: Failure,
  { timeline }: ScenarioModel,
  results: readonly StepResult[],
): boolean {
  const broken = daemons?.broken.find((one) => one.host === host && one.role === role);
  // A daemon that has never run is not listed.
  if (!broken) return results.some(({ verb, setup }) => verb === 'heal' && !setup);
  if (broken.nextStart === 'at-boot') return allSteps(timeline).some(mayBootHost);
  return broken.nextStart === 'pending' || broken.state === 'starting';
}

/** Any command may have run `reboot`. */
function mayBootHost(step: Step): boolean {
  if (step.verb === 'run' || step.verb === 'type') return true;
  return step.verb === 'fault' && (step.fault === 'reboot' || step.lasts !== undefined);
}

/** Whether the check names a daemon that stays down, or the chain starts at a role whose daemons have all failed. */
function needsGoneDaemon(
  { violations = [], daemons, causes: [first] }: Failure,
  { cluster, timeline }: ScenarioModel,
  failed: StepResult | undefined,
  staysDown: (daemon: Daemon) => boolean,
): boolean {
  if (violations.some((one) => one.kind === 'daemon' && one.state === 'gone' && staysDown(one)))
    return true;
  const gone = daemons?.broken
    .filter(({ role, state }) => role === first?.process && state === 'gone')
    .filter(staysDown);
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
