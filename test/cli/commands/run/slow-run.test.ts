/** The note about the faster executor. */

import { expect, test } from 'vitest';
import { slowRunNote } from '../../../../cli/commands/run/slow-run.ts';
import { formatNote, styleFor } from '../../../../report/text/style.ts';
import { withoutSlowRunNote } from '../../../support/cli.ts';

const run = {
  executor: 'threads',
  wallTimeMs: 3_000,
  failure: undefined,
  interrupted: false,
} as const;

test('only slow runs on threads that nobody chose mention `inline`', () => {
  expect(slowRunNote([run, run], {})).toContain('--executor inline');
  expect(slowRunNote([run], {})).toBeUndefined();
  expect(slowRunNote([run, { ...run, executor: 'inline' }], {})).toBeUndefined();
  expect(slowRunNote([run, run], { executor: 'threads' })).toBeUndefined();
  expect(slowRunNote([run, run], { pause: true })).toBeUndefined();
});

test.each([false, true])('other tests see all notes but this one, with colour: %s', (colour) => {
  const line = (text = '') => `${formatNote(text, styleFor(colour))}\n`;
  expect(withoutSlowRunNote(line('other') + line(slowRunNote([run, run], {})))).toBe(line('other'));
});
