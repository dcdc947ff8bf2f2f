/** Arranges the opening for real processes: what loses data most often comes first, and storms share a cluster. */

import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import {
  type BaseStorm,
  drawnFaults,
  isUserAction,
  type OpeningStorm,
  type Storm,
  stormFaults,
} from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { crashesOfAll } from './crashes.ts';
import { cleanRestartsAfterCrash, killsDuringRecovery } from './recoveries.ts';
import { joinStorms } from './series.ts';

/** A lost write may show only in the final reads, so a longer series would delay its finding. */
const MAX_ITEMS = 4;
const RESTARTING_KINDS: readonly unknown[] = ['kill', 'power-off'];

/**
 * Returns the crashes of all members, those during their recovery, and then `storms` in series. The arrangement does not
 * depend on measured times, since each shard has its own.
 */
export function arrangeRealOpening(
  storms: readonly OpeningStorm[],
  base: BaseStorm,
  subject: ScenarioUnderTest,
  random: RandomStream,
): OpeningStorm[] {
  const [crashes = []] = splitSeries(crashesOfAll(base, subject, random), subject, Infinity);
  const restarts = cleanRestartsAfterCrash(base, subject, random);
  const recoveries = killsDuringRecovery(base, subject, random);
  const others = storms.filter(({ opening }) => opening !== crashes[0]?.opening);

  // The clean restart takes only seconds, so it hardly delays the crashes that share its cluster.
  const groups = mayShareCluster(base, subject)
    ? [
        ...splitSeries([...restarts, ...crashes], subject, Infinity),
        ...[recoveries, ...groupStorms(others)].flatMap((group) => splitSeries(group, subject)),
      ]
    : [crashes, ...[...restarts, ...recoveries, ...others].map((storm) => [storm])];

  return groups.filter(({ length }) => length > 0).map((items) => joinStorms(items, subject));
}

function mayShareCluster(base: Storm, { nemesis, isWhole }: ScenarioUnderTest): boolean {
  // An accepted failure of one item would hide the failures of the others.
  if (nemesis.accept.length > 0) return false;
  // The first healing would end the faults of the user's timeline.
  if (stormFaults(base).some(isUserAction)) return false;
  // Without this check, nothing shows that one victim is back before the next is hit.
  return isWhole;
}

/**
 * A restart would wipe the damage that an earlier fault has left in memory. So each single kill begins a series, and
 * faults without a restart fill the time in which its member is watched. The cut-off leader, which is the first of
 * those faults, does not wait for a kill.
 */
function groupStorms(storms: readonly OpeningStorm[]): OpeningStorm[][] {
  const restarts = (storm: Storm) =>
    drawnFaults(storm).some(({ kind }) => RESTARTING_KINDS.includes(kind));
  const kills = storms.filter(({ watchesRestart }) => watchesRestart);
  const roundsWithRestart = storms.filter((storm) => restarts(storm) && !storm.watchesRestart);
  const withoutRestart = storms.filter((storm) => !restarts(storm));

  const first = withoutRestart.splice(0, 1);
  const share = Math.min(MAX_ITEMS - 1, Math.ceil(withoutRestart.length / kills.length));
  const watches = kills.map((kill) => [kill, ...withoutRestart.splice(0, share)]);
  return [first, ...watches, [...roundsWithRestart, ...withoutRestart]];
}

function splitSeries(
  items: readonly OpeningStorm[],
  { nemesis }: ScenarioUnderTest,
  maxItems = MAX_ITEMS,
): OpeningStorm[][] {
  const maxFaults = nemesis.hasFaults ? nemesis.faults : Infinity;
  const fits = (series: readonly Storm[]) =>
    series.length <= maxItems &&
    series.flatMap(drawnFaults).length <= maxFaults &&
    !series.some(needsOwnEnding);

  const parts: OpeningStorm[][] = [];
  for (const item of items) {
    const last = parts.at(-1);
    if (last && fits([...last, item])) last.push(item);
    else parts.push([item]);
  }
  return parts;
}

/** A series checks for a whole cluster after each item, but audits and undoes commands only at its end. */
function needsOwnEnding({ actions }: Storm): boolean {
  return actions.some(({ undo, audit }) => undo || audit);
}
