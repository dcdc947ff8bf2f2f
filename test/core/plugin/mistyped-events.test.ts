/** Nothing checks the values that a JavaScript plugin puts into built-in events, so their readers convert them. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { definePlugin, type System } from '../../../core/plugin/index.ts';
import type { CollectorRequests } from '../../../core/runner/collectors/collectors.ts';
import type { TraceData } from '../../../core/simulator/host/system.ts';
import { project } from '../../plugins/node/support.ts';
import { play } from '../../support/play.ts';
import { load, run } from '../runner/run-text.ts';

type Emitted = readonly [kind: string, data: TraceData];

function playEvents(plugins: readonly string[], events: readonly Emitted[]) {
  async function main(sys: System) {
    sys.state('up');
    await sys.sleep(1_000);
    for (const [kind, data] of events) sys.observe(kind, data);
    return sys.forever();
  }
  const stub = () =>
    definePlugin({
      name: 'stub',
      summary: 'Emits',
      roles: { Stub: { summary: 'Emits', states: ['up'], main } },
    });

  const cluster = { plugins, hosts: { m1: { roles: 'Stub' } } };
  return play({ cluster, timeline: [{ wait: '3s' }] }, { plugins: [stub] });
}

const STARTED = { program: 'helper', ppid: 1, argv: ['helper'] };

test.each<[plugin: string, ...Emitted]>([
  ['linux', 'process/started', STARTED],
  ['linux', 'process/started', { ...STARTED, terminal: 1 }],
  ['linux', 'linux/shutdown-asked', { action: 'reboot', ms: 60_000n, force: false }],
  ['hbase', 'hbase/region-opened', { region: 'r', server: 's', seq: 2 }],
  ['hbase', 'hbase/region-opened', { region: 'r', table: 2024, seq: 2, root: '/hbase' }],
  ['hbase', 'hbase/log-skipped', { why: 'corrupt' }],
  ['hbase', 'hbase/server-decommissioned', { server: 1 }],
  ['hdfs-ha', 'hdfs-ha/decommissioned', { node: 1 }],
  ['yarn-ha', 'yarn-ha/node', { node: 1, state: 'RUNNING' }],
])('%s accepts %s with %o', async (plugin, ...event) => {
  (await playEvents([plugin], [event])).expectPassed();
});

test.each<[plugin: string, invariant: string, ...Emitted[]]>([
  ['yarn-ha', 'attempts-limited', ['yarn-ha/attempt-begun', { failures: '10', most: '9' }]],
  [
    'hbase',
    'open-once',
    ['hbase/region-opened', { region: '1588230740', table: 'hbase:meta', server: 'a', seq: 2 }],
    ['hbase/region-opened', { region: 1588230740, table: 'hbase:meta', server: 'b', seq: 2 }],
  ],
  [
    'hbase',
    'acknowledged-survive',
    ['hbase/edit-acknowledged', { region: 1, seq: '10' }],
    ['hbase/region-opened', { region: '1', table: 't', server: 'a', seq: '9' }],
  ],
  [
    'hbase',
    'one-master-decides',
    ['hbase/store-taken-over', { from: 'a', entries: '9' }],
    ['hbase/procedures-stored', { master: 'a', entry: '10' }],
  ],
])('%s/%s compares by the declared types', async (plugin, invariant, ...events) => {
  (await playEvents([plugin], events)).expectFailed(`${plugin}/${invariant}`);
});

test('a failure is explained although the path of a step is a number', async () => {
  const played = await playEvents(
    ['yarn-ha'],
    [
      ['timeline/step', { path: 7, title: 'drain' }],
      ['yarn-ha/attempt-begun', { failures: 2, most: 2 }],
    ],
  );
  played.expectFailed('yarn-ha/attempts-limited');
});

const NUMBERED = `export default { name: 'numbered', summary: 'Numbers', roles: { Stepper: {
  summary: 'Steps', states: ['1', '2'],
  async main(sys) {
    sys.state('1');
    await sys.sleep(1500, undefined, { label: 'a turn', key: 7 });
    sys.state(2);
    return sys.forever();
  } } } }`;

async function collectNumbered(collect: CollectorRequests) {
  const plugins = [join(project({ 'numbered.mjs': NUMBERED }), 'numbered.mjs')];
  const cluster = { plugins, hosts: { m1: { roles: 'Stepper' } } };
  return run(await load(JSON.stringify({ cluster, timeline: [{ wait: '3s' }] })), { collect });
}

test('a numeric state is a string in the coverage and the chart', async () => {
  const { coverage, chart } = await collectNumbered({ coverage: true, chart: true });
  expect(coverage?.states).toContainEqual(['Stepper', '2']);
  expect(JSON.stringify(chart)).toContain('"state":"2"');
});

test("a timer's numeric key is a string among the limits that ran out", async () => {
  const { progress } = await collectNumbered({ progress: true });
  expect(progress?.limits).toMatchObject([{ key: '7', amount: 1_500 }]);
});
