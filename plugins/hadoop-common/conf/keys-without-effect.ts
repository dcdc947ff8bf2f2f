/** Adds a caveat for each set key that affects the recovery of a real daemon but has no effect here. */

import { msg, UNUSED_VALUE } from '../../../core/plugin/internal.ts';
import type { HadoopProcess } from '../daemon/hadoop-process.ts';
import { affectsRecovery } from './recovery-keys.ts';

export function noteKeysWithoutEffect({ conf, sys }: Pick<HadoopProcess, 'conf' | 'sys'>): void {
  for (const [name, value] of conf.written()) {
    if (!affectsRecovery(name) || !conf.isWithoutEffect(name)) continue;
    // `quorate assess` leaves such values out, and lists their keys itself.
    if (value === UNUSED_VALUE || value.trim() === conf.about(name).usual) continue;
    const what = msg`[real-daemon-may-notice] the real daemon may notice or survive a failure in another way`;
    sys.caveat({ notModelled: name, what });
  }
}
