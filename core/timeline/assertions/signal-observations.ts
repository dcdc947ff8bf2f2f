/** What is observed about the recorded signal of a check, once that has passed. */

import type { Subject } from '../../rules/judge.ts';
import type { Observe } from '../observer.ts';
import { isBrieflyUnknown, unknownTime } from '../temporal/throughout.ts';
import type { CheckDoubt } from './check-run.ts';
import type { SignalRecording } from './signal-recording.ts';

export function observeDoubts(observe: Observe, doubts: readonly CheckDoubt[]): void {
  for (const { observation, check } of doubts) observe(observation, check);
}

/** For the checks of a monitor, whose whole signal counts. */
export function observeMonitored(
  observe: Observe,
  recording: SignalRecording,
  subject: Subject,
): void {
  const { signal, run } = recording;
  const gaps = { unknownUs: unknownTime(signal), isBrief: isBrieflyUnknown(signal) };
  observe({ kind: 'monitor-gaps', ...gaps, readsOnlyDisks: run.readsOnlyDisks }, subject);
  observeDoubts(observe, recording.doubtsIn());
}
