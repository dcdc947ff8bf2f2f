/** Says next to a run's badge that another release was simulated in place of the selected one. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import { t } from '../language/language.ts';

export function SubstitutedReleases({ result }: { result: ScenarioResult }) {
  const phrases = result.substitutedReleases?.map(({ title, version, simulatedAs }) =>
    t('{title} {version} simulated as {simulatedAs}', { title, version, simulatedAs }),
  );
  return phrases ? <span class="reason">{phrases.join(', ')}</span> : null;
}
