/** Observes what each fault step that was meant to tear a write has torn. */

import { commandPrograms } from '../../scenario/real-members.ts';
import { readTearAttempts, type TearAttempt } from '../../simulator/host/records/torn-writes.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';
import type { TimelineRun } from '../../timeline/timeline-run.ts';

export function observeSimulatedTears(
  annotations: readonly Annotation[],
  timelineRun: TimelineRun,
): void {
  // The files of real processes are not on the simulated disk.
  if (commandPrograms(timelineRun.scenario.cluster).length > 0) return;
  observeTears(readTearAttempts(annotations), timelineRun, { isOfRealProcess: false });
}

export function observeTears(
  attempts: readonly TearAttempt[],
  { observe, faultState, stepTracker }: TimelineRun,
  { isOfRealProcess }: { isOfRealProcess: boolean },
): void {
  // A step keeps its first note, and a host with unsynced data has the more useful reason.
  for (const { fault, files } of attempts.toSorted((a, b) => b.files.length - a.files.length)) {
    const step = stepTracker.stepAt(faultState.injected.get(fault)?.path ?? '');
    if (step) observe({ kind: 'tear-attempt', files, isOfRealProcess }, step);
  }
}
