/** Searches with real processes, on a machine that is said to have room. */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { type ExploreOptions, explore } from '../../../../features/explore/explore.ts';
import { withStore } from './store.ts';

const OPTIONS: ExploreOptions = {
  runs: 2,
  seed: 1,
  shard: undefined,
  jobs: 2,
  isGuided: true,
  hasOpening: false,
  vary: false,
  verifiesDeterminism: false,
  isEnough: () => false,
  isOver: () => false,
};

test('storms that collide are repeated alone, and the search passes', ({ expect }) =>
  withStore('keeps', async (scenario, runner) => {
    // The members find a lock taken until both storms have failed.
    const lock = join(runner.directory, 'lock');
    vi.spyOn(runner.capacity, 'admits').mockImplementation((running) => {
      if (running > 0) writeFileSync(lock, '');
      return true;
    });
    const forget = runner.forget.bind(runner);
    const forgotten = new Set<unknown>();
    vi.spyOn(runner, 'forget').mockImplementation((run) => {
      if (forgotten.add(run.harms).size === OPTIONS.runs) rmSync(lock, { force: true });
      forget(run);
    });

    const listener = { onStorm() {}, onFailure() {}, saveFile: String, removeFile() {} };
    const result = await explore([scenario], runner, OPTIONS, listener);
    expect(result).toMatchObject({ passed: true, storms: 2, failed: 0, findings: [] });
    expect(result.codedNotes!.filter(({ code }) => code === 'explore/passed-alone')).toHaveLength(
      2,
    );
  }));
