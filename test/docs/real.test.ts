/** What the README, the tutorial and the examples teach can be confirmed on the real software. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { loadRealPlugins } from '../../features/apache/plugins.ts';
import { findUnsupported } from '../../features/apache/prepare.ts';
import { treatmentsOf } from '../../tools/docs/real-support.ts';
import { builtInRegistry } from '../../tools/schemas/schema-pages.ts';
import { blocksOf } from './pages.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-playable-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(['README.md', 'docs/guide.md', 'docs/examples.md'])(
  'real hosts can play all of each scenario in %s that has no role of its own',
  async (page) => {
    const files = blocksOf(page).filter((block) => block.kind === 'file');
    const ownCode = files.map(({ name }) => name).filter((name) => !name.endsWith('.yaml'));
    const builtIn = files.filter(
      ({ name, text }) => name.endsWith('.yaml') && !ownCode.some((code) => text.includes(code)),
    );
    expect(builtIn.length).toBeGreaterThan(1);
    for (const { name, text } of builtIn) {
      writeFileSync(join(folder, name), text);
      const { scenarios, problems } = await loadScenarios([join(folder, name)]);
      expect(problems).toEqual([]);
      if (scenarios[0]!.cluster.programs) continue;
      expect(await findUnsupported(scenarios[0]!), name).toEqual([]);
    }
  },
);

test.each(['faults', 'expectations'] as const)(
  'all %s say how real hosts treat them, and a new one must',
  async (kind) => {
    const [registry, plugins] = [await builtInRegistry(), await loadRealPlugins()];
    expect(treatmentsOf(kind, registry, plugins).size).toBeGreaterThan(10);
    const added = new Map<string, object>([...registry[kind], ['new', { plugin: 'linux' }]]);
    expect(() => treatmentsOf(kind, { ...registry, [kind]: added }, plugins)).toThrow(
      `Say in \`${kind}\` of plugins/linux/real/index.ts how real hosts treat \`new\``,
    );
  },
);

test.each([
  '{ fault: pause, process: [ZooKeeperMain] }',
  '{ fault: pause, process: alice }',
  '{ expect: { process: ZooKeeperMain, host: c1, is: gone } }',
  '{ expect: { count: ZooKeeperMain, is: 0 } }',
])('real hosts do not observe clients, so they reject %s', async (step) => {
  const file = join(folder, 'client.yaml');
  const opening = '{ host: c1, terminal: alice, run: zkCli.sh }';
  writeFileSync(file, `cluster: quorate/zookeeper\ntimeline: [${opening}, ${step}]\n`);
  const { scenarios } = await loadScenarios([file]);
  expect(JSON.stringify(await findUnsupported(scenarios[0]!))).toContain(
    'on a command-line client',
  );
});

test.each([
  [true, 'is: failing', []],
  [true, 'is: hung', ['`is: hung` of the fault `disk`']],
  [true, 'is: full, dir: /tmp', ['`dir` of the fault `disk` on an isolated disk']],
  [false, 'is: failing', ['`is: failing` of the fault `disk`']],
])('with `disk.isolated: %s`, real hosts lack for `%s`: %j', async (isolated, options, lacking) => {
  const file = join(folder, 'disk.yaml');
  const cluster = `{ extends: quorate/zookeeper, disk: { isolated: ${isolated} } }`;
  writeFileSync(file, `cluster: ${cluster}\ntimeline: [{ fault: disk, host: m1, ${options} }]\n`);
  const { scenarios } = await loadScenarios([file]);
  expect((await findUnsupported(scenarios[0]!)).map(({ what }) => what)).toEqual(lacking);
});
