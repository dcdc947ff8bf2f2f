/** Real hosts report only daemons and workloads. The run needs no JVM: its host has only a shell. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { findPlayablePart } from '../../../../features/apache/prepare.ts';
import { quorate } from '../../../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-unreported-'));
const file = join(folder, 'exit.yaml');
afterAll(() => rmSync(folder, { recursive: true }));

test('a real run doubts each check that may miss a program', { timeout: 100_000 }, async () => {
  writeFileSync(
    file,
    `cluster: { plugins: [], hosts: [m1] }
timeline:
  - { host: m1, run: sleep 1 }
  - expect: { event: process/exited, times: 0 }
  - expect: { event: process/started, program: { contains: slee }, times: 0 }
  - expect: { event: host/powered-off, times: 0 }
never: { event: process/exited, program: curl }
`,
  );
  const { code, stdout } = await quorate(['run', file, '--executor', 'real']);

  expect(code, stdout).toBe(1);
  expect(stdout).toMatch(/UNKNOWN .*exit\.yaml:4:.*\n.*\n.*\^ check\/unreported-program/);
  const notes = stdout.split('\n').filter((line) => line.includes('[check/unreported-program]'));
  const notedLines = notes.join().match(/(?<=exit\.yaml:)\d+/g);
  expect(notedLines?.toSorted()).toEqual(['5', '7']);
});

test.each([
  ['curl', ['the event `process/exited` of a program that is not a daemon']],
  ['QuorumPeerMain', []],
])('`compare` lacks for the exit of %s: %j', async (program, lacking) => {
  const check = `{ not: { event: process/exited, program: ${program} } }`;
  writeFileSync(file, `cluster: quorate/zookeeper\ntimeline: [{ expect: ${check} }]\n`);
  const { scenarios } = await loadScenarios([file]);

  const { leftOut } = await findPlayablePart(scenarios[0]!);
  expect(leftOut.flatMap(({ needs }) => needs)).toEqual(lacking);
});
