/** Cuts a long real storm into parts: the items of a series, or else each fault with the steps up to the next one. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import {
  createWaitAction,
  drawnFaults,
  isSeries,
  isUserAction,
  remainingFaultMs,
  type Storm,
} from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { Trial } from '../trial.ts';
import { joinStorms } from './series.ts';

export function countParts(storm: Storm): number {
  return startsOfParts(storm).length;
}

/** Keeps the parts from `start` up to, but not including, `end`. */
export function sliceParts(
  storm: Storm,
  start: number,
  end: number,
  subject: ScenarioUnderTest,
): Storm {
  if (isSeries(storm)) return joinStorms(storm.items.slice(start, end), subject);

  const starts = startsOfParts(storm);
  const kept = storm.actions.slice(starts[start], starts[end]);

  // The final healing must not cut short the faults that overlapped with the removed parts.
  const remainingMs = remainingFaultMs(kept);
  if (remainingMs > 0) kept.push(createWaitAction(remainingMs));

  return { ...storm, actions: [...storm.actions.filter(isUserAction), ...kept] };
}

/** Returns how many parts lead up to the run's first anomaly, and at least one. */
export function partsUntilAnomaly({ storm, result }: Trial): number {
  const lostMs = firstLostWriteMs(result);
  const { history, atMs } = result.failure!;
  const anomalyMs = lostMs ?? history?.at(-1)?.endMs ?? atMs;
  const lastBegun = startsOfParts(storm).findLastIndex((index) =>
    result.steps.some(
      ({ path, startMs, skipped }) => path === `${index + 1}` && !skipped && startMs <= anomalyMs,
    ),
  );

  // A crash loses writes that precede it. An item begins before its crash, but any other part begins with its fault.
  const needsNext = lostMs !== undefined && !isSeries(storm);
  return Math.min(countParts(storm), Math.max(1, lastBegun + (needsNext ? 2 : 1)));
}

function firstLostWriteMs({ workloads }: ScenarioResult): number | undefined {
  const lost = workloads.flatMap(({ history }) => history?.collection?.lost ?? []);
  return lost.map(({ acknowledgedMs }) => acknowledgedMs).sort((a, b) => a - b)[0];
}

/** The index of each part's first action. */
function startsOfParts(storm: Storm): number[] {
  const { actions } = storm;
  if (isSeries(storm))
    return storm.items.map((_, index) => actions.findIndex(({ item }) => item === index));

  const faults = drawnFaults({ actions });
  return actions.flatMap((action, index) => (faults.includes(action) ? index : []));
}
