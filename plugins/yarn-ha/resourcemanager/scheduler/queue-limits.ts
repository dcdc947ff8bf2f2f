/** The limits of single queues, which are not enforced. A run gets a note when it exceeds one. */

import type { System } from '../../../../core/plugin/index.ts';
import { isVersionInRange, msg, type Text } from '../../../../core/plugin/internal.ts';
import { type Resource, sumResources } from '../../records/resource.ts';
import { type Queue, queueNamed } from './queues.ts';
import type { SchedulerAttempt } from './scheduler-attempt.ts';

type Dimension = 'memoryMb' | 'vcores';

interface SchedulerView {
  readonly queues: Queue;
  readonly attempts: ReadonlyMap<string, SchedulerAttempt>;
  readonly clusterResource: Resource;
  readonly limits: {
    readonly minimum: Resource;
    readonly masters: number;
    readonly countsCores: boolean;
  };
  mastersIn(queue: string): Resource;
  usedBy(queue: string): Resource;
}

/** Call this before the attempt gets the container. */
export function noteContainerLimits(
  sys: System,
  scheduler: SchedulerView,
  attempt: SchedulerAttempt,
  needed: Resource,
): void {
  for (const dimension of dimensionsOf(scheduler))
    noteContainerLimitsIn(sys, scheduler, attempt, needed, dimension);
}

/** Call this before the attempt is activated. */
export function noteMasterLimit(
  sys: System,
  scheduler: SchedulerView,
  attempt: SchedulerAttempt,
): void {
  for (const dimension of dimensionsOf(scheduler))
    noteMasterLimitIn(sys, scheduler, attempt, dimension);
}

function dimensionsOf({ limits }: SchedulerView): readonly Dimension[] {
  return limits.countsCores ? ['memoryMb', 'vcores'] : ['memoryMb'];
}

function noteContainerLimitsIn(
  sys: System,
  scheduler: SchedulerView,
  attempt: SchedulerAttempt,
  needed: Resource,
  dimension: Dimension,
): void {
  const queue = queueNamed(scheduler.queues, attempt.queue);
  if (!queue) return;

  const ceilings = ceilingsOf(scheduler.queues, queue.path, scheduler.clusterResource[dimension]);
  const full = ceilings.find(
    ({ path, max }) => scheduler.usedBy(path)[dimension] + needed[dimension] > max,
  );
  if (full) noteExceeded(sys, msg`[queue-maximum-capacity] the maximum capacity of ${full.path}`);

  // A user who has only reached the limit still gets one more container.
  const containers = attemptsOfUser(scheduler, attempt).flatMap((own) => [
    ...own.containers.values(),
  ]);
  const used = sumResources(containers.map(({ container }) => container.resource))[dimension];
  const capacity = Math.max(
    guaranteeOf(scheduler, queue, dimension),
    scheduler.limits.minimum[dimension],
  );
  if (used > roundUp(scheduler, dimension, capacity * userLimitFactorOf(sys, queue)))
    noteExceeded(sys, msg`[queue-user-limit] the user limit of ${queue.path}`);
}

/** The first ApplicationMaster of a queue has no limit. */
function noteMasterLimitIn(
  sys: System,
  scheduler: SchedulerView,
  attempt: SchedulerAttempt,
  dimension: Dimension,
): void {
  const queue = queueNamed(scheduler.queues, attempt.queue);
  const queueMasters = scheduler.mastersIn(attempt.queue)[dimension];
  if (!queue || queueMasters === 0) return;

  // Beyond its guarantee, a queue can count on what the others leave free, up to its maximum capacity.
  const cluster = scheduler.clusterResource[dimension];
  const others = scheduler.usedBy('root')[dimension] - scheduler.usedBy(queue.path)[dimension];
  const ceilings = ceilingsOf(scheduler.queues, queue.path, cluster).map(({ max }) => max);
  const capacity = guaranteeOf(scheduler, queue, dimension);
  const usable = Math.max(capacity, Math.min(cluster - others, ...ceilings));

  const masters = attemptsOfUser(scheduler, attempt).map(({ submission }) => submission.resource);
  const userMasters = sumResources(masters)[dimension];
  const exceeds = (used: number, base: number) =>
    used + attempt.submission.resource[dimension] >
    roundUp(scheduler, dimension, base * scheduler.limits.masters);

  if (
    exceeds(queueMasters, usable) ||
    exceeds(userMasters, capacity * userLimitFactorOf(sys, queue))
  )
    noteExceeded(sys, msg`[queue-master-limit] the ApplicationMaster limit of ${queue.path}`);
}

interface Ceiling {
  readonly path: string;
  readonly max: number;
}

/** The maximum capacities below 100 percent, from `queue` down to the leaf. */
function ceilingsOf(queue: Queue, leafPath: string, parentMax: number): Ceiling[] {
  const { path, maximumCapacity, children } = queue;
  if (!`${leafPath}.`.startsWith(`${path}.`)) return [];

  const max = parentMax * maximumCapacity;
  const below = children.flatMap((child) => ceilingsOf(child, leafPath, max));
  return maximumCapacity < 1 ? [{ path, max }, ...below] : below;
}

function attemptsOfUser(
  { attempts }: SchedulerView,
  { queue, user }: SchedulerAttempt,
): SchedulerAttempt[] {
  return [...attempts.values()].filter(
    (other) => other.isActive && other.queue === queue && other.user === user,
  );
}

function guaranteeOf(
  { clusterResource }: SchedulerView,
  { capacity }: Queue,
  dimension: Dimension,
): number {
  return clusterResource[dimension] * capacity;
}

/** Before Hadoop 3.4, a factor of -1 is an ordinary number, and does not lift the limit. */
function userLimitFactorOf(sys: System, { userLimitFactor }: Queue): number {
  const { hadoop } = sys.release.versions;
  const canBeLifted = hadoop !== undefined && isVersionInRange(hadoop, { since: '3.4' });
  return userLimitFactor === Number.POSITIVE_INFINITY && !canBeLifted ? -1 : userLimitFactor;
}

function roundUp(
  { limits: { minimum } }: SchedulerView,
  dimension: Dimension,
  amount: number,
): number {
  return Math.ceil(amount / minimum[dimension]) * minimum[dimension];
}

function noteExceeded(sys: System, limit: Text): void {
  const what = msg`[queue-limit-exceeded] a container started for which a real job may have to wait, possibly forever`;
  sys.caveat({ notModelled: limit, what, isLenient: true });
}
