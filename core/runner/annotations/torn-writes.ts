/** Notes each fault step that was meant to tear a write, and tore none. */

import { msg, type Text } from '../../base/errors/message.ts';
import { commandPrograms } from '../../scenario/real-members.ts';
import {
  readTearAttempts,
  type TearAttempt,
  type TearObstacle,
} from '../../simulator/host/records/torn-writes.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';
import type { TimelineRunner } from '../../timeline/timeline-runner.ts';

/** Each finishes the sentence "it tore nothing, because …". */
export const TEAR_OBSTACLES: Readonly<Record<TearObstacle, (file: string) => Text>> = {
  'divides-sector': (file) =>
    msg`[tear-divides-sector] the size of the last record in ${file} divides 512 bytes, so such records never span two sectors`,
  'in-first-sector': (file) =>
    msg`[tear-in-first-sector] the last write to ${file} lies within its first sector of 512 bytes`,
  'not-an-append': (file) => msg`[tear-not-an-append] the last write to ${file} was not an append`,
};

export function noteUntornWrites(annotations: readonly Annotation[], runner: TimelineRunner): void {
  // The files of real processes are not on the simulated disk.
  if (commandPrograms(runner.scenario.cluster).length > 0) return;
  noteTearAttempts(readTearAttempts(annotations), runner);
}

export function noteTearAttempts(
  attempts: readonly TearAttempt[],
  { notes, faultState, stepTracker }: TimelineRunner,
  hint?: Text,
): void {
  // A step keeps its first note, and a host with unsynced data has the more useful reason.
  for (const { fault, files } of attempts.toSorted((a, b) => b.files.length - a.files.length)) {
    const step = stepTracker.stepAt(faultState.injected.get(fault)?.path ?? '');
    if (!step) continue;

    const isOverruled = notes.all.some(
      ({ rule, at }) => rule === 'check/misplaced-option:in-step' && at === step.at,
    );
    if (isOverruled) continue;

    const reasons = files.flatMap(({ file, outcome }) =>
      outcome === 'torn' ? [] : [TEAR_OBSTACLES[outcome](file)],
    );
    const why = reasons[0] ?? msg`[tear-all-synced] no file had unsynced data`;
    const toreNothing = files.every(({ outcome }) => outcome !== 'torn');
    notes.addIfVacuous(toreNothing, 'check/nothing-torn', { why }, step, [], { hint });
  }
}
