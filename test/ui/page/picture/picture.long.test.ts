/** The picture and the web pages of a failover of HDFS. */

import { expect, test } from 'vitest';
import { PageDirectory } from '../../../../cli/commands/ui/page-files.ts';
import { openEngine } from '../../../../ui/engine/engine.ts';
import { hostsAt, messagesAt } from '../../../../ui/page/picture/scene.ts';

test('the lock outlives its host, fencing calls are lost, and the NameNode has its pages', async () => {
  const engine = openEngine();
  const file = 'clusters/ha-hdfs/fencing-in-order.yaml';
  const { scenarios } = await engine.open(
    (await new PageDirectory(file).read()).files,
    { folder: '/' },
    [file],
  );
  const { chart } = await engine.run({ scenario: 0 });
  const [outage] = chart.faults;
  const holders = (timeMs: number) =>
    hostsAt(chart, timeMs).filter(({ roles }) => roles.some(({ locks }) => locks.length > 0));
  expect(holders(outage!.fromMs + 1_000)).toMatchObject([
    { name: outage!.hosts[0], isPoweredOff: true },
  ]);
  expect(holders(outage!.fromMs + 20_000)).toMatchObject([{ isPoweredOff: false }]);

  const calls = chart.flights!.filter(({ fromMs }) => fromMs > outage!.fromMs);
  expect(calls.map(({ text }) => text)).toEqual([
    'step down',
    'fence: sshfence',
    'fence: shell',
    'become active',
  ]);
  expect(messagesAt(chart, calls[1]!.fromMs)).toMatchObject([
    { to: outage!.hosts[0], isLost: true },
  ]);

  const { url } = scenarios[0]!.sites.find(
    (site) => site.role === 'NameNode' && site.host === calls[0]!.from,
  )!;
  const replay = await engine.replay({ scenario: 0, timeMs: calls[1]!.fromMs });
  const page = await replay.browse(url);
  expect(page.url).toBe(`${url}dfshealth.html`);
  expect(page.body).toContain('(standby)');
  await replay.close();
});
