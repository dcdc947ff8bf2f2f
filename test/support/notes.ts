/** Notes for tests that need one without a run. */

import type { Facts } from '../../core/base/errors/message.ts';
import { renderErrorEntry } from '../../core/base/errors/quorate-error.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { LocatedNote } from '../../core/result/note.ts';
import { RULES, WARNINGS_AND_NOTES } from '../../core/rules/catalogue.ts';

export function createNote(subject: string, code: string, facts: Facts, at: Span): LocatedNote {
  const effect = RULES[code]?.effect ?? 'informs';
  return { subject, code, effect, at, ...renderErrorEntry(code, WARNINGS_AND_NOTES[code]!, facts) };
}
