/** Records a caveat for each configured key that affects a real daemon's recovery but is ignored by the simulation. */

import { msg, UNUSED_VALUE } from '../../../core/plugin/internal.ts';
import type { HadoopProcess } from '../daemon/hadoop-process.ts';
import { affectsRecovery } from './recovery-keys.ts';

export function noteKeysWithoutEffect({ conf, sys }: Pick<HadoopProcess, 'conf' | 'sys'>): void {
  for (const [name, value] of conf.written()) {
    if (!affectsRecovery(name) || !conf.isWithoutEffect(name)) continue;
    // Skip default values, and values that `quorate assess` dropped, because it reports those keys itself.
    if (value === UNUSED_VALUE || value.trim() === conf.about(name).usual) continue;
    const what = msg`[real-daemon-may-notice] the real daemon may notice or survive a failure in another way`;
    sys.caveat({ notModelled: name, what });
  }
}
