/** A failure in one line, for the list of scenarios. */

import { compact } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import { isMonitorKeyword } from '../../../core/scenario/monitors.ts';
import { t, translateField } from '../language/language.ts';

type Summarized = Pick<Failure, 'kind' | 'message' | 'expected' | 'actual' | 'messages'>;

export function summarizeFailure(failure: Summarized): string {
  const message = translateField(failure, 'message');
  // The messages of these kinds already quote the check, or what was wrong.
  const expected = isMonitorKeyword(failure.kind) ? '' : translateField(failure, 'expected').trim();
  const actual = repeatsActual(failure) ? '' : translateField(failure, 'actual').trim();
  const values = compact([
    expected && t('expected “{expected}”', { expected }),
    actual && t('saw “{actual}”', { actual }),
  ]).join(', ');
  return values === '' || values.includes('\n') ? message : `${message} (${values})`;
}

/** An invariant's message is its name, followed by what it saw. */
export function repeatsActual({ kind, message, actual }: Summarized): boolean {
  return kind === 'invariant' && actual !== undefined && message.includes(actual);
}
