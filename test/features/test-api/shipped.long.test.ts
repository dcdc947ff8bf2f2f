/**
 * Shipped scenarios through `quorate/test`, without a test runner that could hide a rejection. By default
 * those in which daemons abort; all with `EVERY_SCENARIO=1`.
 */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { scenarios } from '../../clusters/scenarios.ts';

const ABORTS = /hbase\/hdfs-lost/;

test('no shipped scenario crashes the process that runs it', { timeout: 3_600_000 }, async () => {
  const wanted = scenarios.filter(({ file }) => process.env.EVERY_SCENARIO || ABORTS.test(file));
  const files = new Set(wanted.map(({ file }) => file));
  const words = ['test/features/test-api/shipped.mjs', ...files];
  const { stdout } = await promisify(execFile)(process.execPath, words);
  expect(stdout.match(/^played /gm)).toHaveLength(wanted.length);
});
