/** The uptime and the restart times of a run whose files state none. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { FINDING_HEADING } from '../../../core/scenario/saved-finding.ts';
import { loadProjectSettings } from '../../../features/config/project-settings.ts';
import { loadServedScenario } from '../../../features/interactive/load-served.ts';
import { quorate } from '../../support/cli.ts';
import { play } from '../../support/play.ts';
import { scratchDirectory } from '../../support/scratch.ts';
import { useDefaultTiming } from '../../support/timing.ts';

useDefaultTiming();

const JVM = { minMs: 1_000, maxMs: 8_000 };
const ZOOKEEPER = 'cluster: quorate/zookeeper\ntimeline: [{ expect: { cluster: whole } }]\n';

/** Loads a scenario as a project without a configuration file does. */
async function load(text: string) {
  const { settings } = await loadProjectSettings(false);
  const texts = new Map([['s.yaml', text]]);
  const { scenarios, problems } = await loadScenarios(['s.yaml'], { ...settings, texts });
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

async function runInNewDirectory(text: string, ...flags: string[]) {
  const directory = scratchDirectory();
  writeFileSync(join(directory, 's.yaml'), text);
  return quorate(['run', 's.yaml', ...flags], {}, directory);
}

test('a failover that needs a fresh DNS cache fails with the first seed', async () => {
  const { stdout } = await runInNewDirectory(`
cluster: quorate/hdfs-ha
let: { standby: standby NameNode }
timeline:
  - { fault: unresolvable, host: m3 }
  - { fault: kill, process: active NameNode }
  - { expect: { role: NameNode, host: standby, is: active }, within: 1m }
`);

  expect(stdout).toMatch(/^ FAIL .*seed 1, uptime 35\.0 s/m);
  expect(stdout).toContain('UnknownHostException');
});

test.each([
  ['fails', {}, false],
  ['passes with the start time of an idle machine', { QuorumPeerMain: '600ms' }, true],
])('a wait of 1 s between restarts %s', async (_, times, passes) => {
  const run = await play({
    cluster: { extends: 'quorate/zookeeper', 'restart-times': times },
    let: { first: 'any follower QuorumPeerMain' },
    timeline: [
      { fault: 'restart', process: 'QuorumPeerMain', host: 'first' },
      { wait: '1s' },
      { expect: { count: 'follower QuorumPeerMain', is: 2 } },
    ],
  });

  expect(run.passed).toBe(passes);
});

test.each([
  ['', /uptime 35\.0 s/],
  ['uptime: 0s\n', /seed 1 +trace/],
])('`run` with %j idles accordingly', async (line, shown) => {
  expect((await runInNewDirectory(line + ZOOKEEPER)).stdout).toMatch(shown);
});

test('real software does not idle', async () => {
  const settingsWith = async (...flags: string[]) =>
    (await runInNewDirectory(ZOOKEEPER, '--print-config', ...flags)).stdout;

  expect(await settingsWith()).toMatch(/uptime +35s\.\.5m35s/);
  expect(await settingsWith('--executor', 'real')).not.toContain('5m35s');
});

test('only Java daemons without a stated time get the default restart time', async () => {
  const { cluster } = await load(`
cluster:
  hosts: { m1: { roles: [QuorumPeerMain, NameNode, DataNode] } }
  startup: { NameNode: 1m }
  restart-times: { DataNode: 2s }
timeline: []
`);

  expect(cluster.restartTimes).toEqual({
    DataNode: { minMs: 2_000, maxMs: 2_000 },
    QuorumPeerMain: JVM,
  });
});

test.each([
  ['a finding', `${FINDING_HEADING}\n`],
  ['a scenario of `assess`', '# Written by `quorate assess`.\n'],
  ['an exercise', 'exercise: { task: Repair it }\neventually: { cluster: whole }\n'],
])('%s has only the timing that it states', async (_, head) => {
  const { uptime, cluster } = await load(
    `${head}cluster: quorate/zookeeper\ntimeline: [{ as: fix, host: m1, run: jps }]`,
  );

  expect([uptime, cluster.restartTimes]).toEqual([undefined, undefined]);
});

test('`serve` accepts a scenario of `assess` as the timeline of its cluster', async () => {
  const file = { name: 'cluster.yaml', text: 'extends: quorate/zookeeper\n' };
  const text = `# Written by \`quorate assess\`.\n${ZOOKEEPER.replace('quorate/zookeeper', './cluster.yaml')}`;
  const timeline = { name: 'trial.yaml', text };
  const options = {
    timeline,
    params: {},
    cwd: scratchDirectory(),
    start: undefined,
    seed: undefined,
  };

  expect(await loadServedScenario(file, options)).toHaveProperty('scenario');
});
