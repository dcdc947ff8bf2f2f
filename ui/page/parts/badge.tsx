/** The PASS, FAIL or SKIP badge of a run. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import { t } from '../language/language.ts';

export function Badge({ result }: { result: Pick<ScenarioResult, 'passed' | 'skipped'> }) {
  const text = !result.passed ? 'FAIL' : result.skipped === undefined ? 'PASS' : 'SKIP';
  return <strong class={`badge ${text.toLowerCase()}`}>{t(text)}</strong>;
}
