import { expect, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';

test('configure edits XML and properties files in place, also from parallel steps', async () => {
  const { code, stdout } = await quorate(['run', 'test/fixtures/configure/keys.yaml']);
  expect(code, stdout).toBe(0);
});

test('configure fails on a file that it cannot parse', async () => {
  const { code, stdout } = await quorate(['run', 'test/fixtures/configure/broken-xml.yaml']);
  expect(stdout).toContain('hdfs-site.xml on m1 is not valid XML');
  expect(code).toBe(1);
});

test('configure is validated at load time, and suggests the nearest spelling', async () => {
  const { code, stdout, stderr } = await quorate([
    'validate',
    'test/fixtures/configure/typos.yaml',
  ]);
  const output = stdout + stderr;
  expect(output).toContain('did you mean `hdfs-site.xml`?');
  expect(output).toContain('`x` is not an integer');
  expect(code).toBe(2);
});

test('configure rejects misspelt properties', async () => {
  const { stdout, stderr } = await quorate(['validate', 'test/fixtures/configure/misspelt.yaml']);
  expect(stdout + stderr).toContain('did you mean `dfs.replication`?');
  expect(stdout + stderr).toContain('did you mean `syncLimit`?');
});
