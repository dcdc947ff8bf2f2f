import { test } from 'vitest';
import { compareWithNaiveJudge } from './time-model.ts';

// `SEED=2 RUNS=2000` tries other cases, and more.
const { SEED = 1, RUNS = 120 } = process.env;

test('timing verdicts agree with a naive reference implementation', () =>
  compareWithNaiveJudge(Number(SEED), Number(RUNS)));
