import { expect, test } from 'vitest';
import { assert } from '../../../../core/simulator/kernel/assert.ts';
import { program } from '../../../support/programs.ts';
import { simulate } from '../../../support/simulate.ts';

test('a failed assertion ends the run, even if the program catches it', async () => {
  const catcher = program('catcher', async (sys) => {
    await sys.sleep(1);
    try {
      assert(sys.pid < 0, 'pids are negative');
    } catch {}
  });
  const run = await simulate({
    hosts: ['m1'],
    programs: [catcher],
    script: async (at) => {
      at.start('m1', 'catcher');
      await at.sleep(1_000);
    },
  });
  expect(run.failure).toMatchObject({ code: 'kernel/assertion-failed', exit: 3 });
  expect(run.failure?.message).toBe('assertion failed: pids are negative');
});
