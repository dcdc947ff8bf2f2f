/** `serve --web`: HTTP clients at the web ports of daemons, while these fail over. */

import { mkdtempSync, rmSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { serve } from '../../../features/test-api/index.ts';
import { quorate, start } from '../../support/cli.ts';
import { ask } from '../../support/http.ts';
import { served, waitForStdout, CLUSTER as ZOOKEEPER } from '../../support/serve.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-web-'));
afterAll(() => rmSync(folder, { recursive: true }));

const CLUSTER = 'clusters/yarn-ha/cluster.yaml';

test('a load balancer and a browser follow a failover', async () => {
  await using cluster = await serve(CLUSTER, { web: true });
  const { NameNode = {}, ResourceManager = {} } = cluster.web;
  expect(Object.keys(cluster.web)).toEqual([
    ...['QuorumPeerMain', 'JournalNode', 'NameNode', 'DataNode'],
    ...['ResourceManager', 'NodeManager'],
  ]);
  const check = async () =>
    Promise.all(
      Object.values(NameNode).map(async (url) => (await fetch(`${url}/isActive`)).status),
    );
  expect(await check()).toEqual([200, 405]);
  await cluster.kill('active NameNode');
  await cluster.step({ expect: { role: 'NameNode', host: 'm2', is: 'active' }, within: '60s' });
  await expect(fetch(NameNode.m1!)).rejects.toThrow('fetch failed');
  expect((await fetch(`${NameNode.m2}/isActive`)).status).toBe(200);

  const page = await fetch(ResourceManager.m2!);
  expect(page.url).toBe(`${ResourceManager.m1}/cluster`);
  expect(await page.text()).toContain('<h2>Applications</h2>');
  const nodes = await fetch(`${ResourceManager.m2}/ws/v1/cluster/nodes?states=RUNNING`);
  expect(nodes.url).toBe(`${ResourceManager.m1}/ws/v1/cluster/nodes?states=RUNNING`);
  expect(await nodes.json()).toMatchObject({ nodes: { node: { length: 3 } } });
  expect((await fetch(`${ResourceManager.m1}/isActive`, { method: 'HEAD' })).status).toBe(200);

  const file = `${NameNode.m2}/webhdfs/v1/tmp/a.txt?user.name=root`;
  expect((await fetch(`${file}&op=CREATE`, { method: 'PUT', body: 'hello' })).status).toBe(201);
  expect(await (await fetch(`${file}&op=OPEN`)).text()).toBe('hello');

  await cluster.run('m3', 'mapred --daemon start historyserver');
  await cluster.step({
    expect: { role: 'JobHistoryServer', host: 'm3', is: 'serving' },
    within: '20s',
  });
  const history = await fetch(`${cluster.web.JobHistoryServer!.m3}/ws/v1/history/info`);
  expect(await history.json()).toHaveProperty('historyInfo');
});

test('a daemon of a plugin takes uploads in chunks, and a replay repeats them', async () => {
  const hosts = { w1: { roles: 'Uploads' }, w2: { roles: 'Uploads' } };
  const source = { plugins: ['./test/fixtures/plugins/uploads.js'], hosts };
  const record = join(folder, 'web.rec');
  const cluster = await serve(source, { web: true, record });
  const headers = { expect: '100-continue' };
  const upload = request(cluster.web.Uploads!.w1!, { method: 'PUT', headers });
  const answered = new Promise<IncomingMessage>((resolve) => upload.on('response', resolve));
  await new Promise((resolve) => upload.on('continue', resolve).flushHeaders());
  for (let count = 0; count < 10; count++) upload.write(Buffer.alloc(100_000, 0xff));
  upload.end();
  const answer = await answered;
  expect(answer.headers.location).toBe(`${cluster.web.Uploads!.w2}/`);
  expect(String((await answer.toArray())[0])).toBe('1000000');
  expect(await (await fetch(answer.headers.location!)).text()).toBe('I am w2');
  await cluster.close();
  const { code, stderr } = await quorate(['run', '--replay', record]);
  expect({ code, stderr }).toEqual({
    code: 0,
    stderr: expect.stringContaining('the trace matches'),
  });
});

test('an upload that begins before the simulated connection is open arrives whole', async () => {
  const source = {
    plugins: ['./test/fixtures/plugins/uploads.js'],
    hosts: { w1: { roles: 'Uploads' }, w2: { roles: 'Uploads' } },
    network: { latency: '50ms' },
  };
  await using cluster = await serve(source, { web: true });
  const upload = request(cluster.web.Uploads!.w1!, { method: 'PUT' });
  const answered = new Promise<IncomingMessage>((resolve) => upload.on('response', resolve));
  upload.write(Buffer.alloc(2_000_000, 0xff));
  upload.end();
  expect(String((await (await answered).toArray())[0])).toBe('2000000');
});

test('a cluster without ZooKeeper has web ports, too', async () => {
  const hosts = { 'nn.example.com': { roles: 'NameNode' }, dn1: {}, dn2: {} };
  const conf = {
    workers: 'dn1\ndn2\n',
    'core-site.xml': { 'fs.defaultFS': 'hdfs://nn.example.com' },
  };
  await using cluster = await serve({ plugins: ['hdfs-ha'], hosts, conf }, { web: true });
  const url = cluster.web.NameNode!['nn.example.com']!;
  expect((await ask(`${url}/conf`, { headers: { host: 'site.example' } })).status).toBe(403);
  expect((await ask(`${url}/conf`, { headers: { origin: 'http://site.example' } })).status).toBe(
    403,
  );
  expect((await fetch(`${url}/isActive`)).status).toBe(200);
});

test('the command prints the URLs, and --forward chooses a port', async () => {
  const serving = start(['serve', ZOOKEEPER, '--web', '--forward', 'm2:8080=0']);
  const text = await waitForStdout(serving, /Ctrl-C/);
  const [, door] = /m2:8080 +(\S+)/.exec(text) ?? [];
  expect(text).toMatch(/^ {2}QuorumPeerMain m1 {2}http:\/\/127\.0\.0\.1:\d+$/m);
  expect(text).toContain(`  QuorumPeerMain m2  http://${door}\n`);
  const [, control] = /control +(\S+)/.exec(text) ?? [];
  const { hosts } = (await (await fetch(`${control}/hosts`)).json()) as { hosts: unknown[] };
  const role = { role: 'QuorumPeerMain', web: `http://${door}` };
  expect(hosts[1]).toMatchObject({
    host: 'm2',
    roles: expect.arrayContaining([expect.objectContaining(role)]),
  });
  serving.child.kill('SIGTERM');
  expect((await serving.ended).code).toBe(0);
});

test('`--json` lists the URLs by daemon and host, also of daemons that do not run yet', async () => {
  const { ready } = await served(['clusters/ha-hdfs/cluster.yaml', '--web', '--start', 'bare']);
  expect(Object.keys(ready.web?.NameNode ?? {})).toEqual(['m1', 'm2']);
  await expect(fetch(ready.web!.NameNode!.m1!)).rejects.toThrow('fetch failed');
});
