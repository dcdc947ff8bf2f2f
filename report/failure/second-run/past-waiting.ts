/**
 * Detects failures that waiting longer cannot fix, such as a missing command or a daemon that nothing will restart.
 * They get no second run.
 */

import type { Matcher } from '../../../core/plugin/matchers/matcher.ts';
import type { BrokenDaemon, Failure } from '../../../core/result/failure.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { stepOfResult } from '../../../core/runner/replay/adapt-scenario.ts';
import { NOT_MODELLED_FAILURE } from '../../../core/scenario/fails.ts';
import { allSteps, type ScenarioModel, type Step } from '../../../core/scenario/model.ts';
import { leaves } from '../../../core/scenario/step-parts.ts';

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

  const step = failed && stepOfResult(scenario, failed);
  if (step?.verb === 'expect' && missesMetricLimit(step, failure)) return true;
  if (isInParallel(scenario, failed)) return false;

  const staysDown = (daemon: Daemon) => !mayRestart(daemon, failure, scenario, results);
  const isSingleAttempt = step?.verb === 'run' && step.within === undefined;
  if (isSingleAttempt && endsInError(failed!)) {
    if (isDeclaredRefusal(failure, results) || isAtRest(failure, results, staysDown)) return true;
  }

  return needsGoneDaemon(failure, scenario, failed, staysDown);
}

/**
 * A metric sums up the past, so more time would only dilute it. The exception is a step that waits, with `within`, for
 * a metric to reach a minimum, such as ten acknowledged writes after a failover.
 */
function missesMetricLimit(
  { checks, within }: Step<'expect'>,
  { violations = [] }: Failure,
): boolean {
  const isBelowMinimum = (measure: string, value = 0) =>
    leaves(checks).some(({ options }) => {
      const matcher = options.is as Matcher | undefined;
      return options.measure === measure && matcher?.kind === 'quantity' && value < matcher.min;
    });

  return violations
    .filter((violation) => violation.kind === 'measure')
    .some(({ measure, value }) => !within || !isBelowMinimum(measure, value));
}

/** A silent exit status, as of `grep` or `test`, is an answer rather than an error. */
function endsInError({ commands }: StepResult): boolean {
  const command = commands.at(-1);
  return Boolean(command?.exit) && command!.output.some(({ stream }) => stream === 'stderr');
}

/** Whether a daemon says that it has rejected a request, and no other command can have made that request. */
function isDeclaredRefusal({ conditions = [] }: Failure, results: readonly StepResult[]): boolean {
  const stepsWithErrors = results.filter((result) => !result.setup && endsInError(result));
  return stepsWithErrors.length === 1 && conditions.some(({ isRefusal }) => isRefusal);
}

/**
 * Whether the run has recorded nothing that is still under way, so that a refusal would only be repeated. During a
 * failover the standby counts as broken, and in safe mode the NameNode publishes a condition.
 */
function isAtRest(
  failure: Failure,
  results: readonly StepResult[],
  staysDown: (daemon: Daemon) => boolean,
): boolean {
  const { daemons, conditions = [], pendingTimeouts = [], timeline = [] } = failure;
  const previous = results[results.findIndex(({ path }) => path === failure.step) - 1];

  // The daemons may not have noticed such a step yet.
  if (previous?.verb === 'fault' || previous?.verb === 'heal') return false;
  if (pendingTimeouts.length > 0 || timeline.some(({ isInForce }) => isInForce)) return false;
  if (conditions.some(({ isDegraded }) => !isDegraded)) return false;

  return daemons?.broken.every((daemon) => daemon.state === 'gone' && staysDown(daemon)) ?? false;
}

/** Whether the failed step may have parallel branches, one of which could still start a daemon that is down. */
function isInParallel({ timeline }: ScenarioModel, failed: StepResult | undefined): boolean {
  // A path such as `2.3` starts with the 1-based position of its top-level step. Without such a step, search them all.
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
  const broken = daemons?.broken.find(
    (brokenDaemon) => brokenDaemon.host === host && brokenDaemon.role === role,
  );
  // A daemon that has never run is missing from `broken`. Assume that it may still start if a fault was healed.
  if (!broken) return results.some(({ verb, setup }) => verb === 'heal' && !setup);
  if (broken.nextStart === 'at-boot') return allSteps(timeline).some(mayBootHost);
  return broken.nextStart === 'pending' || broken.state === 'starting';
}

/** Whether the step could boot a host. Every command counts, since it may run `reboot`. */
function mayBootHost(step: Step): boolean {
  if (step.verb === 'run' || step.verb === 'type') return true;
  return step.verb === 'fault' && (step.fault === 'reboot' || step.lasts !== undefined);
}

/**
 * Whether the failed check depends on a daemon that stays down. Either a violation names that daemon, or the causal
 * chain starts at it. In the second case, all daemons of its role must have failed, or the check must test a daemon's
 * own state.
 */
function needsGoneDaemon(
  { violations = [], daemons, causes }: Failure,
  { cluster, timeline }: ScenarioModel,
  failed: StepResult | undefined,
  staysDown: (daemon: Daemon) => boolean,
): boolean {
  const namesGoneDaemon = violations.some(
    (violation) =>
      violation.kind === 'daemon' && violation.state === 'gone' && staysDown(violation),
  );
  if (namesGoneDaemon) return true;

  const [rootCause] = causes;
  const gone = daemons?.broken
    .filter(({ role, state }) => role === rootCause?.process && state === 'gone')
    .filter(staysDown);
  if (!gone?.some(({ host }) => host === rootCause?.host)) return false;

  const hosts = cluster.hosts.filter(({ roles }) => roles.includes(rootCause!.process));
  if (gone.length === hosts.length && gone.every(({ error }) => error)) return true;

  const checks = allSteps(timeline).filter(
    ({ verb, at }) => verb === 'expect' && at.file === failed?.file && at.line === failed.line,
  );
  return checks.length > 0 && checks.every(isAboutOwnState);
}

/**
 * Whether the step only checks the state of a role or process on a given host. In contrast, a check such as
 * `datanode: m2, is: dead` waits for other daemons to notice an exit, so more time can help it.
 */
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
