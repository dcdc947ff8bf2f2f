/** The storms of a real service's opening that test what comes after a crash: a clean restart, and a second crash. */

import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { stormsNeedDisks } from '../../services/faults/disks-on-demand.ts';
import { unusedName } from '../../trials/handles.ts';
import { CHECK_NAMES, OPENING_NAMES } from '../../trials/identifiers.ts';
import { untilEvent } from '../storm/fault-generator.ts';
import { paceOf } from '../storm/pace.ts';
import type { Trigger } from '../storm/step.ts';
import {
  type BaseStorm,
  createWaitAction,
  HEAL_EVERYTHING_ACTION,
  type OpeningStorm,
  RESTART_DAEMONS_ACTION,
  type StormAction,
} from '../storm/storm.ts';
import type { TargetRole } from '../storm/storm-random.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { faultOfAll, mainRoleOf, stormsInBursts } from './crashes.ts';

/** A start that rewrites a file has truncated or removed the old one just before its first write. */
const RECOVERY_CALLS: readonly Trigger[] = [
  { before: { call: 'write' } },
  { after: { call: 'unlink' } },
  { after: { call: 'rename' } },
];
const FIRST_LINE: Trigger = { after: { event: 'node/printed' } };
/** A start may never make the call, and then the storm waits this long, or for one failover. */
const MIN_RECOVERY_MS = 5_000;

/** Returns one storm, or none if the rules forbid it. All members are hit, since a replica would make up for lost data. */
export function cleanRestartsAfterCrash(
  base: BaseStorm,
  subject: ScenarioUnderTest,
  random: RandomStream,
): OpeningStorm[] {
  const mainRole = mainRoleOf(subject);
  const { kinds } = subject.generator;
  if (!mainRole || !kinds.includes('kill') || !kinds.includes('stop')) return [];

  const opening = OPENING_NAMES.stopAfterKill(mainRole.role);
  const cases = [subject.own!.roles, [mainRole]].map((roles) =>
    stopAfterKill(roles, subject, random),
  );
  return stormsInBursts(opening, cases, base, subject, random).slice(0, 1);
}

export function killsDuringRecovery(
  base: BaseStorm,
  subject: ScenarioUnderTest,
  random: RandomStream,
): OpeningStorm[] {
  const mainRole = mainRoleOf(subject);
  if (!mainRole || !subject.generator.kinds.includes('kill')) return [];

  const opening = OPENING_NAMES.killInRecovery(mainRole.role);
  const cases = recoveryTriggers(subject).map((trigger) =>
    killInRecovery(mainRole, trigger, subject, random),
  );
  return stormsInBursts(opening, cases, base, subject, random);
}

/** A shutdown saves what the recovery has built, so a mistake of that shows only at the start after it. */
function stopAfterKill(
  roles: readonly TargetRole[],
  subject: ScenarioUnderTest,
  random: RandomStream,
): StormAction[] {
  const since = unusedName('recovered', subject.takenNames);
  const isObservable = paceOf(subject).answerMs !== undefined || subject.isWhole;
  const untilRecovered: StormAction = isObservable
    ? { step: { name: CHECK_NAMES['after-healing'], since }, phase: 'after-healing' }
    : createWaitAction(recoveryMs(subject));

  return [
    ...roles.map((role) => ({ ...faultOfAll('kill', role, subject, random), isPreparation: true })),
    { step: { ...HEAL_EVERYTHING_ACTION.step, as: since } },
    untilRecovered,
    ...roles.map((role) => faultOfAll('stop', role, subject, random)),
  ];
}

/** The second kill is armed while the members are down, so only their next start can fire it. */
function killInRecovery(
  role: TargetRole,
  trigger: Trigger,
  subject: ScenarioUnderTest,
  random: RandomStream,
): StormAction[] {
  const kill = faultOfAll('kill', role, subject, random);
  return [
    { ...kill, isPreparation: true },
    { ...kill, step: { ...kill.step, ...trigger } },
    RESTART_DAEMONS_ACTION,
    { step: untilEvent({ event: EVENT_KIND.fired }, recoveryMs(subject)) },
  ];
}

/** Storms that need no isolated disks otherwise must also run on a machine that cannot provide them. */
function recoveryTriggers({ cluster: { disk }, nemesis }: ScenarioUnderTest): readonly Trigger[] {
  const seesCalls = disk.isolated && (!disk.isOnDemand || stormsNeedDisks(nemesis));
  return seesCalls ? RECOVERY_CALLS : [FIRST_LINE];
}

function recoveryMs(subject: ScenarioUnderTest): number {
  return Math.max(MIN_RECOVERY_MS, paceOf(subject).failoverMs);
}
