/** Notes survive the conversion to plain data. */

import { expect, test } from 'vitest';
import { warning } from '../../../core/plugin/values/problem.ts';
import { idleNote, type Note } from '../../../core/result/note.ts';
import type { VacuousCheck } from '../../../core/result/result.ts';
import { noteToProblem, readNotes, withNotes } from '../../../core/result/stored-notes.ts';
import { createNote } from '../../support/notes.ts';

const at = { file: 'a.yaml', line: 3, column: 5, length: 1 };
const EMPTY = { vacuous: [] as VacuousCheck[] };
const code = 'check/nothing-to-check';

test.each<Note>([
  createNote('c', 'check/too-soon', {}, at),
  { ...createNote('c', code, {}, at), effect: 'informs' },
  idleNote('i', 'm'),
])('a note is read back from JSON: $code', (note) => {
  expect(readNotes(JSON.parse(JSON.stringify(withNotes(EMPTY, [note]))))).toEqual([note]);
});

test('a note from validation is shown like any other warning', () => {
  const code = 'conf/deprecated';
  const problem = noteToProblem(createNote('c', code, {}, at));
  expect(JSON.stringify(problem)).toBe(JSON.stringify(warning(code, {}, at)));
});
