/** Checks that a storm respects the `nemesis` section. Assumes the worst case for victims chosen during the run. */

import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Quantifier, Selector } from '../../../core/plugin/matchers/selector.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import {
  drawnFaults,
  parseMicrosOrZero,
  RESTART_DAEMONS_ACTION,
  type Storm,
  type StormAction,
  type Victim,
} from './storm.ts';

/** The assumed time from a daemon's start command until it serves again. */
export const START_MICROS = 15_000_000;

interface Downtime {
  readonly victims: readonly Victim[];
  readonly faultEndsAt: number;
  /** When the victims are assumed to serve again. Infinity until a restart follows the end of the fault. */
  endsAt: number;
}

export function mayInject(
  { kind, victims = [] }: StormAction,
  { kinds, targets }: ScenarioUnderTest,
): boolean {
  const mayBeHit = ({ hosts, role }: Victim) => {
    const allowed = role
      ? targets.roles.find((target) => target.role === role)?.hosts
      : targets.hosts;
    return hosts.every((host) => allowed?.includes(host));
  };
  return kinds.includes(kind!) && victims.every(mayBeHit);
}

/** Whether the storm adds a fault, and respects `nemesis.faults` and `nemesis.spare`. */
export function obeysRules(
  storm: Pick<Storm, 'actions' | 'lasting'> & { readonly kind?: Storm['kind'] },
  { nemesis, cluster }: ScenarioUnderTest,
): boolean {
  const { faults, hasFaults, spare = [] } = nemesis;
  const maxFaults = storm.kind === 'swarm' && !hasFaults ? Infinity : faults;
  const faultCount = drawnFaults(storm).length;
  return faultCount > 0 && faultCount <= maxFaults && isWithinBudget(storm, spare, cluster);
}

/** Whether the storm respects `nemesis.spare`. A victim counts as down until the first restart after its fault ends. */
export function isWithinBudget(
  { actions, lasting }: Pick<Storm, 'actions' | 'lasting'>,
  spare: readonly Selector[],
  cluster: ClusterPlan,
): boolean {
  const leavesSpares = (victims: readonly Victim[]) =>
    spare.every((selector) => isSpared(selector, victims, cluster));

  const downtimes: Downtime[] = [];
  let nowMicros = 0;
  for (const { step, victims, isUntimed } of actions) {
    nowMicros += parseMicrosOrZero(step.wait);
    if (step === RESTART_DAEMONS_ACTION.step) {
      for (const downtime of downtimes.filter(({ faultEndsAt }) => faultEndsAt < nowMicros))
        downtime.endsAt = Math.min(downtime.endsAt, nowMicros + START_MICROS);
    }
    if (!victims) continue;

    // Treat a fault as never ending if its times are not known in advance.
    const isTimed = !(step.before || step.after || isUntimed);
    const faultEndsAt = isTimed ? nowMicros + parseMicrosOrZero(step.for) : Infinity;
    downtimes.push({ victims, faultEndsAt, endsAt: Infinity });
    const ongoing = downtimes.filter(({ endsAt }) => endsAt > nowMicros);
    if (!leavesSpares(ongoing.flatMap((downtime) => downtime.victims))) return false;
  }

  // `lasting` is injected after healing, so it overlaps with no other fault.
  return leavesSpares(lasting?.victims ?? []);
}

/**
 * Whether one entry of `nemesis.spare` holds while all of `victims` are down. A named host counts once, however many
 * faults hit it. Each victim that is chosen during the run (`hitsOne`) is assumed to be a further host.
 */
function isSpared(selector: Selector, victims: readonly Victim[], cluster: ClusterPlan): boolean {
  if (selector.kind === 'host') return !victims.some(({ hosts }) => hosts.includes(selector.name));
  if (selector.kind !== 'role') return true;

  const { role, quantifier } = selector;
  const roleHosts = cluster.hosts.flatMap(({ name, roles }) => (roles.includes(role) ? name : []));
  const relevant = victims.filter(
    (victim) =>
      (victim.role ?? role) === role && victim.hosts.some((host) => roleHosts.includes(host)),
  );
  const namedHosts = roleHosts.filter((host) =>
    relevant.some((victim) => !victim.hitsOne && victim.hosts.includes(host)),
  );
  const downCount = Math.min(
    roleHosts.length,
    namedHosts.length + relevant.filter(({ hitsOne }) => hitsOne).length,
  );
  return (
    downCount === 0 || roleHosts.length - downCount >= minCountOf(quantifier, roleHosts.length)
  );
}

function minCountOf(quantifier: Quantifier, total: number): number {
  if (typeof quantifier === 'object') return quantifier.count;
  const majority = Math.floor(total / 2) + 1;
  return { any: 1, majority, minority: total - majority, one: total, each: total }[quantifier];
}
