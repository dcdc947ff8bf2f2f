import { expect, test } from 'vitest';
import { quorate } from '../support/cli.ts';
import { useDefaultTiming } from '../support/timing.ts';

useDefaultTiming();

// examples/node-raft and examples/clients run in test/package, from the installed package.
test('the examples pass', async () => {
  const folders = ['node-kv', 'node-scheduler'].map((name) => `examples/${name}`);
  const { code, stdout } = await quorate(['run', ...folders, '--reporter', 'dot']);
  expect(code, stdout).toBe(0);
});
