/**
 * A manual failover, without failover controllers (ZKFCs).
 *
 * The target must be a ready and healthy standby. The old active is asked to step down, and is
 * fenced if that fails or if fencing is forced. If the target then fails to become active, the
 * old active is forced back to active, unless it was fenced.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { illegalArgument, isJava, JAVA, JavaException } from '../../../core/stdlib/java/index.ts';
import { exceptionOf, resultOrException } from '../async-helpers.ts';
import { haCallTimeout } from './call-limits.ts';
import type { HAContext } from './ha-context.ts';
import type { RequestSource } from './ha-service-protocol.ts';
import { type HAServiceTarget, sameAddress } from './ha-service-target.ts';

const LOGGER = 'ha.FailoverController';

export interface ManualFailover {
  readonly from: HAServiceTarget;
  readonly to: HAServiceTarget;
  readonly source: RequestSource;
  readonly forceFence: boolean;
  readonly forceActive: boolean;
}

interface Failure {
  readonly why: string;
  /** Set if the failure left no service active, and failing back to the old active is possible. */
  readonly isReversible?: boolean;
}

/** Runs the failover. Returns the failure, if any. @throws JavaException if no fencing method is configured */
export async function manualFailover(
  context: HAContext,
  plan: ManualFailover,
): Promise<string | undefined> {
  const there = await move(context, plan);
  if (!there?.isReversible) return there?.why;
  const { from, to, source } = plan;
  const reverse = { from: to, to: from, source, forceFence: true, forceActive: true };
  const back = await move(context, reverse);
  if (!back) return there.why;
  const both = `${there.why}. Failback to ${from} failed (${back.why})`;
  context.log.error(LOGGER, both);
  return both;
}

/** Asks the service to become standby. Returns whether it did. */
export async function askToStepDown(
  { conf, log, sys }: HAContext,
  target: HAServiceTarget,
  source: RequestSource,
): Promise<boolean> {
  sys.show({ to: target.address.host, text: msg`[step-down] step down` });
  const error = await exceptionOf(() =>
    target.gracefulFenceProxy(haCallTimeout(conf, 'stepDown')).transitionToStandby({ source }),
  );
  if (!error) return true;
  const [why, shown] = explained(error);
  log.warn(LOGGER, `Unable to gracefully make ${target} standby (${why})`, shown);
  return false;
}

async function move(context: HAContext, plan: ManualFailover): Promise<Failure | undefined> {
  const { from, to, source } = plan;
  if (!from.fencer) throw illegalArgument('failover requires a fencer');

  const why = await whyNotReady(context, plan);
  if (why !== undefined) return { why };

  const isGentle = (await askToStepDown(context, from, source)) && !plan.forceFence;
  if (!isGentle && !(await from.fencer.fence(from, to))) {
    return { why: `Unable to fence ${from}. Fencing failed.` };
  }

  const service = to.proxy(haCallTimeout(context.conf, 'activation'));
  const error = await exceptionOf(() => service.transitionToActive({ source }));
  if (!error) return undefined;

  const [cause, shown] = explained(error);
  context.log.error(LOGGER, `Unable to make ${to} active (${cause}). Failing back.`, shown);
  return { why: `Unable to failover to ${to}`, isReversible: isGentle };
}

async function whyNotReady(
  { conf, log }: HAContext,
  { from, to, forceActive }: ManualFailover,
): Promise<string | undefined> {
  if (sameAddress(from, to)) return "Can't failover a service to itself";

  const service = to.proxy(haCallTimeout(conf, 'activation'));
  const status = await resultOrException(() => service.getServiceStatus({}));
  if (status instanceof JavaException) {
    const silent = `Unable to get service state for ${to}`;
    log.error(LOGGER, silent, status);
    return silent;
  }

  const { state, readyToBecomeActive: isReady, notReadyReason = 'null' } = status;
  if (state !== 'standby') return `Can't failover to an ${state} service`;
  if (!isReady && !forceActive) return `${to} is not ready to become active: ${notReadyReason}`;

  if (!isReady) {
    log.warn(LOGGER, `Service is not ready to become active, but forcing: ${notReadyReason}`);
  }

  const healthError = await exceptionOf(() => service.monitorHealth({}));
  if (isJava(healthError, JAVA.healthCheckFailed)) return "Can't failover to an unhealthy service";
  return healthError && 'Got an IO exception';
}

/** A `ServiceFailedException` is quoted in the log line; any other exception is printed below it. */
function explained(error: JavaException): [why: string, shown?: JavaException] {
  return error.javaClass === JAVA.serviceFailed ? [error.message] : ['unable to connect', error];
}
