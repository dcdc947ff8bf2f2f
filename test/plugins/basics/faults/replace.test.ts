import { expect, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';

const run = (name: string) => quorate(['run', `test/fixtures/addresses/${name}.yaml`]);

test('names and addresses follow `replace` and `unresolvable`, also when they overlap', async () => {
  const { code, stdout } = await run('faults');
  expect(code, stdout).toBe(0);
});

test('`replace` refuses the address of another host', async () => {
  const { code, stdout } = await run('taken');
  expect(stdout).toContain('192.168.0.3 is the address of b');
  expect(code).not.toBe(0);
});
