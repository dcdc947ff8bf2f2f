/** Notes keep their released shapes in a result. */

import { expect, test } from 'vitest';
import { warning } from '../../../core/plugin/values/problem.ts';
import { idleNote, type Note } from '../../../core/result/note.ts';
import { noteToProblem, readNotes, withNotes } from '../../../core/result/released-notes.ts';
import type { VacuousCheck } from '../../../core/result/result.ts';
import { createNote } from '../../support/notes.ts';

const at = { file: 'a.yaml', line: 3, column: 5, length: 1 };
const EMPTY = { vacuous: [] as VacuousCheck[] };
const code = 'check/nothing-to-check';

test.each<[keys: string, Note]>([
  ['check at why code rule hint messages', createNote('c', 'check/too-soon:across-lists', {}, at)],
  [
    'check at why code rule hint messages isMinor',
    { ...createNote('c', code, {}, at), isMinor: true },
  ],
  [
    'code why hint check at rule',
    { subject: 'i', code, rule: `${code}:invariant`, message: 'm', hint: 'h', at },
  ],
  ['check at why', idleNote('i', 'm')],
])('a note is stored with the keys `%s`, and read back from JSON', (keys, note) => {
  const result = withNotes(EMPTY, [note]);

  expect(Object.keys(result.vacuous[0]!).join(' ')).toBe(keys);
  expect(readNotes(JSON.parse(JSON.stringify(result)))).toEqual([note]);
});

test('a note of an older report gets its rule, but is written back without it', () => {
  const stored = { vacuous: [{ check: 'c', at, why: 'w', code }] };
  const notes = readNotes(stored);

  expect(notes[0]!.rule).toBe(code);
  expect(withNotes(EMPTY, notes)).toStrictEqual(stored);
});

test('a note from validation is shown like any other warning', () => {
  const code = 'conf/deprecated';
  const problem = noteToProblem(createNote('c', code, {}, at));
  expect(JSON.stringify(problem)).toBe(JSON.stringify(warning(code, {}, at)));
});
