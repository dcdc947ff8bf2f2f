/** The data of the picture of the hosts: votes, cut links, and the playback speed. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openEngine } from '../../../../ui/engine/engine.ts';
import { interpolate } from '../../../../ui/page/chart/folding.ts';
import { playbackEvents, playbackTiming } from '../../../../ui/page/picture/playback.ts';
import { brokenLinksAt, hostsAt, messagesAt } from '../../../../ui/page/picture/scene.ts';

const CUT_OFF = `
name: cut off
cluster: ./cluster.yaml
start: running
timeline:
  - { let: { old: leader QuorumPeerMain } }
  - { fault: partition, between: [old, rest], for: 20s, as: cut }
  - { wait: cut }
  - { wait: 5s }
`;

test('the picture shows the votes of an election and the links of a partition', async () => {
  const engine = openEngine();
  const cluster = readFileSync('clusters/zk-ensemble/cluster.yaml', 'utf8');
  await engine.open({ 'cluster.yaml': cluster, 'cut.yaml': CUT_OFF });
  const { chart } = await engine.run({ scenario: 0 });
  const [cut] = chart.faults;
  const [old] = cut!.links![0]!.from;
  expect(cut!.links!.map(({ isCut }) => isCut)).toEqual([true, true]);
  const during = chart.flights!.filter(
    (flight) => flight.fromMs > cut!.fromMs && flight.toMs < cut!.toMs,
  );
  expect(during.flatMap(({ from, to }) => [from, to])).not.toContain(old);
  const leads = chart.hosts.find(({ bands }) => bands[0]!.spans.at(-1)!.state === 'leader')!.name;
  expect(during.at(-1)!.text).toBe(`vote for ${leads}`);
  expect(chart.flights!.findLast(({ to }) => to === old)!.text).toBe(`${leads} leads`);

  const vote = during.at(-1)!;
  const halfWay = (vote.fromMs + vote.toMs) / 2;
  expect(messagesAt(chart, halfWay).at(-1)).toMatchObject({ ...vote, isLost: false });
  const links = brokenLinksAt(chart, halfWay);
  expect(links.map(({ first, second }) => [first, second].includes(old!))).toEqual([true, true]);
  expect(brokenLinksAt(chart, chart.endMs)).toEqual([]);
  expect(hostsAt(chart, chart.endMs).map(({ roles }) => roles[0]!.span?.state)).toContain('leader');

  // A vote takes less than a millisecond, and can be seen for about a second.
  const { times, shown } = playbackTiming(chart, playbackEvents(chart));
  const realMs = interpolate(times, shown, vote.toMs) - interpolate(times, shown, vote.fromMs);
  expect(realMs).toBeCloseTo(1_200, 0);
  expect(shown.at(-1)).toBeLessThan(60_000);
});
