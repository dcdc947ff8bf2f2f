/** Draws the long outages: storms with a single fault, which lasts until every configured timeout has expired. */

import type { FaultRandom } from '../../../core/plugin/declarations/storms.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { configuredTimeouts } from '../timeouts.ts';
import { obeysRules } from './budget.ts';
import { beyondFailoverMs, paceOf } from './pace.ts';
import {
  type BaseStorm,
  createWaitAction,
  type OutageStorm,
  type StormAction,
  untimed,
} from './storm.ts';
import { mayHit, type TargetRole } from './storm-random.ts';

const MINUTE_MS = 60_000;
/** Timeouts and retry limits can also be constants in the code. */
const MIN_OUTAGE_MS = 3 * MINUTE_MS;
const MIN_REAL_OUTAGE_MS = 30_000;
/** Longer durations are mostly retention periods, and cost too much. The built-in systems are slower to simulate. */
const MAX_TIMEOUT_MS = { own: 60 * MINUTE_MS, builtIn: 15 * MINUTE_MS };
/** A periodic check can notice an expiry as much as one timeout late. */
const MAX_CHECK_INTERVAL_MS = 5 * MINUTE_MS;
/** A timeout may begin only when a call has failed. */
const DETECTION_MS = 30_000;

/** The kinds of outage. Each is tried on every role before the next kind, so the most dissimilar kinds come first. */
const OUTAGE_TYPES = [
  { kind: 'kill', count: 'each' },
  { kind: 'partition', count: 'any' },
  { kind: 'pause', count: 'each' },
  { kind: 'power-off', count: 'any' },
  { kind: 'partition', count: 'each' },
  { kind: 'pause', count: 'any' },
  { kind: 'power-off', count: 'each' },
  { kind: 'kill', count: 'any' },
] as const;

type OutageType = (typeof OUTAGE_TYPES)[number];

/** Adds the outage whose turn it is. Undefined if the rules allow none. */
export function withOutage(
  base: BaseStorm,
  turn: number,
  subject: ScenarioUnderTest,
  random: RandomStream,
): OutageStorm | undefined {
  const outageMs = outageLengthMs(subject);
  const { roles } = subject.targets;
  const usersRolesFirst = [...roles.filter(({ use }) => use), ...roles.filter(({ use }) => !use)];
  const faults = allowedOutageTypes(subject)
    .flatMap((type) =>
      usersRolesFirst.flatMap((role) => drawFault(type, role, subject, random) ?? []),
    )
    .filter((fault) => obeysRules({ actions: [fault] }, subject));
  if (outageMs === 0 || faults.length === 0) return undefined;

  const actions = [...base.actions, faults[turn % faults.length]!, createWaitAction(outageMs)];
  return { ...base, kind: 'outage', actions, outageMs };
}

export function outageLengthMs(subject: ScenarioUnderTest): number {
  const { nemesis, own, cluster } = subject;
  if (nemesis.outage !== undefined) return Math.ceil(nemesis.outage / 1_000);
  if (subject.isReal) return Math.max(MIN_REAL_OUTAGE_MS, 2 * beyondFailoverMs(paceOf(subject)));
  const neededMs = configuredTimeouts(subject)
    .filter(({ ms }) => ms <= MAX_TIMEOUT_MS[own ? 'own' : 'builtIn'])
    .map(({ ms }) => ms + Math.min(ms, MAX_CHECK_INTERVAL_MS) + DETECTION_MS);
  // The other half of the run is for the startup and the recovery.
  const availableMs = cluster.limits.time / 1_000 / 2;
  return Math.ceil(Math.min(availableMs, Math.max(MIN_OUTAGE_MS, ...new Set(neededMs))));
}

/** The length of a fault that should outlast a failover, and `leastMs`. It is never longer than the user's `outage`. */
export function singleFaultMs(subject: ScenarioUnderTest, leastMs = 0): number {
  const ms = Math.max(leastMs, beyondFailoverMs(paceOf(subject)));
  return subject.nemesis.outage ? Math.min(ms, outageLengthMs(subject)) : ms;
}

function allowedOutageTypes({
  cluster: { systemd, restartPolicies },
  generator,
}: ScenarioUnderTest): OutageType[] {
  // A supervisor would end the outage of a killed daemon within seconds.
  const isSupervised = (systemd && systemd.restart !== 'no') || restartPolicies !== undefined;
  return OUTAGE_TYPES.filter(
    ({ kind }) => generator.kinds.includes(kind) && !(kind === 'kill' && isSupervised),
  );
}

function drawFault(
  { kind, count }: OutageType,
  target: TargetRole,
  { generator }: ScenarioUnderTest,
  random: RandomStream,
): StormAction | undefined {
  const drawOptions = (faultRandom: FaultRandom) => {
    if (kind === 'partition') return { between: [faultRandom.host(), 'rest'] };
    return kind === 'power-off' ? { host: faultRandom.host() } : faultRandom.process();
  };
  const fault = generator.fault(kind, random, { role: target.role, count }, drawOptions);
  return fault?.victims?.some((victim) => mayHit(victim, target)) ? untimed(fault) : undefined;
}
