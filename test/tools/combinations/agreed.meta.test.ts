/** The law `agreed` notices a way to run that gives another verdict, and holds for the real ones. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { drawCombination } from '../../../tools/combinations/draw/combination.ts';
import { Dice } from '../../../tools/combinations/draw/dice.ts';
import {
  tryAgreed,
  WAYS_TO_RUN,
  type WayToRun,
} from '../../../tools/combinations/timeline/agreed.ts';
import { drawSubject } from '../../../tools/combinations/timeline/subject.ts';
import { play } from '../../support/play.ts';

const SEED = 1;
const directory = mkdtempSync(join(tmpdir(), 'quorate-timeline-laws-'));
afterAll(() => rmSync(directory, { recursive: true }));

const cheap = Array.from({ length: 40 }, (_, at) => ({ seed: SEED, index: at + 1 })).filter(
  ({ seed, index }) => drawCombination(seed, index).kind === 'zookeeper',
);

test('`agreed` notices a way to run that is never strict, and holds for the real ones', async () => {
  const lenient: WayToRun = (path) => WAYS_TO_RUN.play!(path, false);
  for (const { seed, index } of cheap) {
    const subject = drawSubject(seed, index, directory, play);
    const dice = () => new Dice(seed, `agreed ${index}`);
    const broken = await tryAgreed(dice(), subject, { play: WAYS_TO_RUN.play!, lenient });
    if (broken === undefined) continue;
    expect(broken).toContain('fails by check/');
    expect(await tryAgreed(dice(), subject)).toBeUndefined();
    return;
  }
  expect.unreachable('the law held for every scenario');
});
