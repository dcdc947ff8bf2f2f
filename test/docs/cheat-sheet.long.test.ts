/** The scenarios of the cheat sheet pass as printed, at the strict level that `quorate init` configures. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { quorate } from '../support/cli.ts';

const blocks = [...readFileSync('docs/cheat-sheet.md', 'utf8').matchAll(/```yaml\n(.*?)```/gs)];
const scenarios = blocks.map(([, text]) => text!).filter((text) => text.includes('timeline:'));

function run(text: string) {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-cheat-sheet-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'scenario.yaml');
  writeFileSync(file, text);
  return quorate(['run', file, '--strict']);
}

test.each(scenarios)('scenario %# passes', async (text) => {
  expect(await run(text)).toMatchObject({ code: 0 });
});

const decommissioning = scenarios.find((text) => text.includes('-refreshNodes'))!;

test('decommissioning fails without the property', async () => {
  expect(await run(decommissioning.replace(/ +hdfs-site.*\n/, ''))).toMatchObject({ code: 1 });
});

test('the same steps decommission a NodeManager', async () => {
  const ofYarn = decommissioning
    .replace('quorate/hdfs-ha', 'quorate/yarn-ha')
    .replace(
      'hdfs-site.xml: { dfs.hosts.exclude',
      'yarn-site.xml: { yarn.resourcemanager.nodes.exclude-path',
    )
    .replace('hdfs dfsadmin', 'yarn rmadmin')
    .replace('datanode: m4, is: decommissioned', 'process: NodeManager, host: m4, is: gone');
  expect(await run(ofYarn)).toMatchObject({ code: 0 });
});
