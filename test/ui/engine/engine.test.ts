/** The engine of the page, under Node: it runs scenarios as `quorate run` does, and reports their events. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Band } from '../../../core/result/chart.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { openEngine } from '../../../ui/engine/engine.ts';
import { play } from '../../support/ways.ts';

const CLUSTER = 'clusters/zk-ensemble/cluster.yaml';
const FILE = 'clusters/zk-ensemble/seen.yaml';
const TEXT = `
name: seen on a chart
cluster: ./cluster.yaml
start: running
timeline:
  - fault: pause
    process: leader QuorumPeerMain
    for: 20s
    as: asleep
  - wait: asleep
  - { fault: power-off, host: m1, for: 5s }
  - wait: 10s
  - { host: m2, run: echo '<b>here</b>' }
`;

test('a run from files in memory has the same trace as one from disk, and a chart', async () => {
  const engine = openEngine();
  const files = { [FILE]: TEXT, [CLUSTER]: readFileSync(CLUSTER, 'utf8') };
  const { scenarios, problems } = await engine.open(files);
  expect(problems).toEqual([]);
  expect(scenarios.map(({ name, isCluster }) => ({ name, isCluster }))).toEqual([
    { name: 'seen on a chart', isCluster: false },
    { name: 'zk-ensemble', isCluster: true },
  ]);
  const { run, result, chart, text } = await engine.run({ scenario: 0 });
  const onDisk = await loadScenarios([FILE], { texts: new Map([[FILE, TEXT]]) });
  const { result: same } = await play(onDisk.scenarios[0]!, 1);
  expect(result.traceHash).toBe(same.traceHash);
  expect(text).toContain('PASS');

  const [pause, powerOff] = chart.faults;
  expect(pause).toMatchObject({ title: 'pause, process: leader QuorumPeerMain, for: 20s' });
  const [leaderHost] = pause!.hosts;
  const bandOn = (host: string): Band =>
    chart.hosts
      .find(({ name }) => name === host)!
      .bands.find(({ role }) => role === 'QuorumPeerMain')!;
  const asleep = bandOn(leaderHost!).spans.filter(({ paused }) => paused);
  expect(asleep).toMatchObject([{ state: 'leader', standing: 'leads' }]);
  expect(asleep[0]!.toMs - asleep[0]!.fromMs).toBeCloseTo(20_000, -2);

  expect(powerOff!.hosts).toEqual(['m1']);
  const [dark] = chart.hosts.find(({ name }) => name === 'm1')!.dark;
  expect(dark!.toMs - dark!.fromMs).toBeCloseTo(5_000, -2);
  // No process runs without power.
  const inTheDark = bandOn('m1').spans.filter(
    ({ fromMs, toMs }) => fromMs < dark!.toMs && toMs > dark!.fromMs,
  );
  expect(inTheDark).toEqual([]);
  expect(chart.screens.at(-1)).toMatchObject({ host: 'm2', part: { text: '<b>here</b>\n' } });

  const period = { host: 'm1', fromMs: 0, toMs: chart.endMs };
  expect(await engine.events(run, { ...period, most: 3 })).toHaveLength(3);
  const all = await engine.events(run, { ...period, most: 10_000 });
  expect(all.map(({ sentence }) => sentence)).toContain('loses power');
  const gone = all.find(({ sentence }) => sentence === 'loses power')!;
  const causes = await engine.causes(run, gone.event);
  expect(causes.map(({ sentence }) => sentence)).toEqual([
    'loses power',
    'fault: power-off, host: m1, for: 5s',
  ]);
  await engine.forget(run);
  expect(await engine.causes(run, gone.event)).toEqual([]);
});
