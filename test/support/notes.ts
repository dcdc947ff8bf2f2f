/** Notes for tests that need one without a run. */

import type { Facts } from '../../core/base/errors/message.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { LocatedNote } from '../../core/result/note.ts';
import { notesOn } from '../../core/rules/judge.ts';
import { codeOfRule } from '../../core/rules/levels.ts';

export function createNote(title: string, rule: string, facts: Facts, at: Span): LocatedNote {
  return notesOn({ kind: 'reported', code: codeOfRule(rule), rule, facts }, { title, at })[0]!;
}
