/** Names a run by its seed, and by its uptime if it has one. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { t } from '../language/language.ts';

export function seedLabel({ seed, uptimeMs }: Pick<ScenarioResult, 'seed' | 'uptimeMs'>): string {
  if (!uptimeMs) return t('seed {seed}', { seed });
  return t('seed {seed}, uptime {uptime}', { seed, uptime: humanDuration(uptimeMs) });
}
