import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The executor of the report, and those of its runs. */
async function executorsOf(sizes: readonly number[], ...flags: string[]): Promise<string[]> {
  const files = sizes.map((size, at) => {
    const file = join(folder, `${at}.yaml`);
    const hosts = Array.from({ length: size }, (_, host) => `h${host}`);
    const timeline = [{ host: 'h0', run: 'hostname', expect: 'h0' }];
    writeFileSync(file, JSON.stringify({ name: `${size} hosts`, cluster: { hosts }, timeline }));
    return file;
  });
  const words = ['run', ...files, '--reporter', 'json', ...flags];
  const { code, stdout } = await quorate(words, { QUORATE_EXECUTOR: undefined });
  expect(code).toBe(0);
  const report = JSON.parse(stdout);
  return [report, ...report.scenarios].map(({ executor }) => executor);
}

test('by default a large cluster runs inline, and a small one beside it in threads', async () => {
  expect(await executorsOf([17, 1])).toEqual(['inline', 'inline', 'threads']);
});

test('a large cluster runs in threads on request', async () => {
  expect(await executorsOf([17], '--executor', 'threads')).toEqual(['threads', 'threads']);
});
