/** What is observed about the recorded signal of a check, once that has passed. */

import type { Subject } from '../../rules/judge.ts';
import type { Check } from '../../scenario/step-parts.ts';
import type { Observe } from '../observer.ts';
import { isBrieflyUnknown, unknownTime } from '../temporal/throughout.ts';
import type { CheckDoubt } from './check-run.ts';
import type { SignalRecording } from './signal-recording.ts';

export function observeDoubt(observe: Observe, doubt: CheckDoubt | undefined): void {
  if (doubt) observe(doubt.observation, doubt.check, [doubt.check]);
}

/** For the checks of a monitor, whose whole signal counts. */
export function observeMonitored(
  observe: Observe,
  recording: SignalRecording,
  subject: Subject,
  checks: readonly Check[],
): void {
  const { signal, run } = recording;
  const gaps = { unknownUs: unknownTime(signal), isBrief: isBrieflyUnknown(signal) };
  observe({ kind: 'monitor-gaps', ...gaps, readsOnlyDisks: run.readsOnlyDisks }, subject, checks);
  observeDoubt(observe, recording.doubtIn());
}
