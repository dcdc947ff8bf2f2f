/** The runs that a trial runner asks its pool for, and those that it records. */

import { expect, test } from 'vitest';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import type { RunPool } from '../../../features/run/pool/run-pool.ts';
import { requireFirstScenario, TrialRunner } from '../../../features/trials/runner.ts';
import { result } from './scripted.ts';

test('a pool runs each key once, and each record lists it once', async () => {
  let runs = 0;
  const run = async () => ({ result: result({ seed: ++runs }) });
  const pool = { run, plugins: IMPORT_SOURCE } as unknown as RunPool;
  const [ofOld, ofNew] = [new TrialRunner(pool, ''), new TrialRunner(pool, '')];
  const play = async (runner: TrialRunner, key: string) => {
    const loaded = await runner.load({ hosts: { m1: {} } }, { timeline: [{ wait: '1s' }] });
    return (await runner.run(requireFirstScenario(loaded), {}, { key })).result.seed;
  };
  const seeds = [await play(ofOld, 'a'), await play(ofOld, 'a'), await play(ofOld, 'b')];
  expect([...seeds, await play(ofNew, 'a')]).toEqual([1, 1, 2, 1]);
  expect([ofOld.record.length, ofNew.record.length]).toEqual([2, 1]);
});
