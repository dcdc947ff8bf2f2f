/** Failures whose decisive fact is in no error of a daemon. The header of each file says what its screen must show. */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { drawShortFailure } from '../../../report/failure/short-failure.ts';
import { plainFormat } from '../../../report/text/style.ts';
import { play } from '../../support/play.ts';
import { labelsOf } from '../diagnosis/causes/findings.ts';

const FOLDER = 'test/fixtures/decisive-facts';

test.each(readdirSync(FOLDER))('%s', async (name) => {
  const text = readFileSync(`${FOLDER}/${name}`, 'utf8');
  const { result } = await play(text, { executor: 'inline' });
  const screen = drawShortFailure(
    result,
    plainFormat(() => text),
  )
    .join(' ')
    .replace(/\s+/g, ' ');
  expect(labelsOf(text, 'shows')).not.toEqual([]);
  for (const fact of labelsOf(text, 'shows')) expect(screen).toContain(fact);
  for (const fact of labelsOf(text, 'not')) expect(screen).not.toContain(fact);
});
