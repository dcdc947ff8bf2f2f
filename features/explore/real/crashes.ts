/** The storms with which the opening of a real service begins: crashes of all members, at the moments that risk data. */

import { unique } from '../../../core/base/util/lists.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { OPENING_NAMES } from '../../trials/identifiers.ts';
import { obeysRules } from '../storm/budget.ts';
import { withEnding } from '../storm/ending.ts';
import { isAllowed } from '../storm/fault-generator.ts';
import { paceOf, untilAnswers } from '../storm/pace.ts';
import {
  type BaseStorm,
  createWaitAction,
  formatStormDuration,
  type OpeningStorm,
  openingStorm,
  type Plain,
  type StormAction,
  untimed,
} from '../storm/storm.ts';
import type { TargetRole } from '../storm/storm-random.ts';
import type { ScenarioUnderTest } from '../subject.ts';

/** Most answers belong to a burst, so the last of these probably does. */
const ANSWERS_BEFORE_CRASH = 20;
/** Enough to show that the service acknowledges writes again. */
const ANSWERS_AFTER_FAILED_SYNC = 5;
/** A disk fault lasts until the next write has arrived, but not so long that members give up on each other. */
const DISK_FAULT_MS = { min: 300, max: 2_000 };

/**
 * One crash may find nothing unsynced, so there are three. They stand for the round `blackout` of the main role, so the
 * third hits only that role. Power failures that are aimed at a moment follow them, as part of the same case.
 */
export function crashesOfAll(
  base: BaseStorm,
  subject: ScenarioUnderTest,
  random: RandomStream,
): OpeningStorm[] {
  const { roles = [] } = subject.own ?? {};
  const mainRole = mainRoleOf(subject);
  if (!mainRole) return [];

  const crashes = [roles, roles, [mainRole]].map((victims) => crashOf(victims, subject, random));
  const [cut] = crashes[0]!;
  const { isolated, reliesOnSyncfs } = subject.cluster.disk;
  if (cut?.kind === 'power-off' && isolated && !reliesOnSyncfs)
    crashes.push(...cutsAfterFailedSync(cut, subject), ...aimedCuts(cut, subject));

  const opening = OPENING_NAMES.round('blackout', mainRole.role);
  return stormsInBursts(opening, crashes, base, subject, random);
}

/** Makes a storm of each crash that the rules allow. It begins while the clients write in a burst. */
export function stormsInBursts(
  opening: string,
  crashes: readonly (readonly StormAction[])[],
  base: BaseStorm,
  subject: ScenarioUnderTest,
  random: RandomStream,
): OpeningStorm[] {
  const untilBurst = untilAnswers(paceOf(subject), ANSWERS_BEFORE_CRASH);
  return crashes
    .map((crash) => openingStorm(opening, base, [untilBurst, ...crash]))
    .filter((storm) => obeysRules(storm, subject))
    .map((storm) => withEnding({ ...storm, hasBursts: true }, subject, [], random));
}

export function mainRoleOf({ own }: ScenarioUnderTest): TargetRole | undefined {
  return own?.roles.find(({ leads }) => leads) ?? own?.roles[0];
}

export function faultOfAll(
  kind: 'kill' | 'stop',
  { role }: TargetRole,
  { generator }: ScenarioUnderTest,
  random: RandomStream,
): StormAction {
  return untimed(generator.fault(kind, random, { role, count: 'each' }, (dice) => dice.process())!);
}

/** Kills the members if a power failure is forbidden, or would spare one that shares its host with the clients. */
function crashOf(
  roles: readonly TargetRole[],
  subject: ScenarioUnderTest,
  random: RandomStream,
): StormAction[] {
  const { generator, targets } = subject;
  const hosts = unique(roles.flatMap((target) => target.hosts));

  const reachesAll = hosts.every((host) => targets.hosts.includes(host));
  if (generator.kinds.includes('power-off') && reachesAll) {
    const actions = [untimed(generator.fault('power-off', random, { hosts })!)];
    if (obeysRules({ actions }, subject)) return actions;
  }

  if (!generator.kinds.includes('kill')) return [];
  return roles.map((role) => faultOfAll('kill', role, subject, random));
}

/**
 * Two cuts during an fsync, for the fixed tear and a drawn one, and one just after a rename. A trigger would catch only
 * one host at its moment, so a hung disk holds each until the power fails. It only places the cut, and so does
 * not count as a fault.
 */
function aimedCuts(cut: StormAction, subject: ScenarioUnderTest): StormAction[][] {
  const tornCut = () => ({ ...cut, step: { ...cut.step, torn: true } });
  if (!isAllowed('disk', subject.nemesis)) return [[tornCut()], [tornCut()]];

  const hang = (options: Plain): StormAction[] => [
    { step: { fault: 'disk', host: cut.step.host, is: 'hung', ...options } },
    createWaitAction(diskFaultMs(subject)),
  ];
  const duringSync = () => [...hang({}), tornCut()];
  return [duringSync(), duringSync(), [...hang({ from: 'rename' }), { ...cut }]];
}

/** A failed fsync drops its data, which shows only at the next power failure. Disk faults must have been asked for. */
function cutsAfterFailedSync(cut: StormAction, subject: ScenarioUnderTest): StormAction[][] {
  if (!subject.generator.kinds.includes('disk')) return [];

  const durationMs = diskFaultMs(subject);
  const step = { fault: 'disk', host: cut.step.host, is: 'failing' };
  return [
    [
      {
        kind: 'disk',
        victims: cut.victims ?? [],
        step: { ...step, for: formatStormDuration(durationMs) },
      },
      createWaitAction(durationMs),
      untilAnswers(paceOf(subject), ANSWERS_AFTER_FAILED_SYNC),
      { ...cut },
    ],
  ];
}

function diskFaultMs(subject: ScenarioUnderTest): number {
  const { answerMs = 0 } = paceOf(subject);
  const roundedMs = Math.ceil((2 * answerMs) / 100) * 100;
  return Math.min(DISK_FAULT_MS.max, Math.max(DISK_FAULT_MS.min, roundedMs));
}
