/** The PASS, FAIL, UNKNOWN or SKIP badge of a run. */

import { decidingWaivedNotes } from '../../../core/result/stored-notes.ts';
import { outcomeOf, type RunStatus } from '../../../report/outcome.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';
import { type PageText, t } from '../language/language.ts';

const WORDS: Readonly<Record<RunStatus, PageText>> = {
  passed: 'PASS',
  failed: 'FAIL',
  broken: 'FAIL',
  unknown: 'UNKNOWN',
  interrupted: 'UNKNOWN',
  skipped: 'SKIP',
};

export function Badge({ result }: { result: ScenarioReport }) {
  const word = WORDS[outcomeOf(result)];
  const text = word === 'PASS' ? describePass(result) : t(word);
  return <strong class={`badge ${word.toLowerCase()}`}>{text}</strong>;
}

function describePass(result: ScenarioReport): string {
  if (result.isStrict === false) return t('PASS, not strict');
  const count = decidingWaivedNotes(result).length;
  return count > 0 ? t('PASS, {count} waived', { count }) : t('PASS');
}
