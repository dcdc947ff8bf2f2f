/** The parts of a served run that need no process. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readForward } from '../../../../cli/flags/values.ts';
import { loadProject } from '../../../../features/project/load-project.ts';
import { planPublishedPorts } from '../../../../features/services/live/port-requests.ts';
import { RecentLogs } from '../../../../features/services/live/recent-logs.ts';
import { stub } from '../../../support/stub.ts';
import { tempProject } from '../../../support/temp-project.ts';

async function load(ports: unknown[], keys = {}) {
  const compose = JSON.stringify({ web: { image: 'web', ports, ...keys } });
  const { root } = tempProject({ 'compose.yaml': `services: ${compose}\n` });
  return loadProject(['compose.yaml'], { cwd: root });
}

async function published(ports: unknown[], keys = {}, forwarded: never[] = []) {
  const { clusters, problems } = await load(ports, keys);
  expect(problems).toEqual([]);
  return planPublishedPorts(clusters[0]!, forwarded).map(
    ({ host, port, protocol, localPorts }) => `${host}:${port}/${protocol}=${localPorts}`,
  );
}

test.each([
  [
    [80, '0:81', '127.0.0.1::82'],
    ['web:80/tcp=', 'web:81/tcp=', 'web:82/tcp='],
  ],
  [['0.0.0.0:8080:80', '[::1]:8080:80'], ['web:80/tcp=8080']],
  [['5353:53/UDP', '9:9/sctp'], ['web:53/udp=5353']],
  [
    ['9000-9001:80-81', '9002-9003:82'],
    ['web:80/tcp=9000', 'web:81/tcp=9001', 'web:82/tcp=9002,9003'],
  ],
  [
    [
      { target: 80, published: '8080', host_ip: '::1' },
      { target: 53, protocol: 'udp' },
    ],
    ['web:80/tcp=8080', 'web:53/udp='],
  ],
])('ports: %j', async (ports, expected) => {
  expect(await published(ports)).toEqual(expected);
});

test.each(['x:80', '70000:80', '9001-9000:80', '9000-9002:80-81'])(
  '%s is invalid',
  async (port) => {
    expect((await load([port])).problems).toHaveLength(1);
  },
);

test('a forward replaces the entry of its port, and replicas cannot share one', async () => {
  const moved = { host: 'web', port: 80, protocol: 'tcp', localPorts: [] } as never;
  expect(await published(['80:80', '81:81'], {}, [moved])).toEqual([
    'web:81/tcp=81',
    'web:80/tcp=',
  ]);
  await expect(published(['8080:80'], { scale: 2 })).rejects.toThrow('`web-1:80` has it');
  await expect(published(['1-3000'])).rejects.toThrow('at most 2000');
});

test('`--forward` reads every port that it can name', async () => {
  const port = fc.integer({ min: 1, max: 65_535 });
  const property = fc.property(
    port,
    fc.constantFrom('', '/tcp', '/udp'),
    fc.option(port),
    (inside, protocol, local) => {
      const key = protocol === '/udp' ? `${inside}/udp` : inside;
      const text = `db-1:${inside}${protocol}${local ? `=${local}` : ''}`;
      expect(readForward(text)).toEqual({ 'db-1': { [key]: local ?? inside } });
    },
  );
  await fc.assert(property, { seed: 183 });
});

test('a long log forgets its first lines, and keeps their numbers', () => {
  const logs = new RecentLogs(stub({ hosts: [{ name: 'db', roles: ['Db'] }] }));
  const lineOf = (number: number) => `${number}`.padEnd(999);
  for (let number = 0; number < 5_000; number++)
    logs.append({ host: 'db', program: 'Db' }, [lineOf(number)]);
  logs.append({ host: 'db', program: 'Client' }, ['not a member']);

  const { lines, next } = logs.read('db', 0);
  expect(next).toBe(5_000);
  expect(lines.length).toBeGreaterThanOrEqual(1_000);
  expect(lines.length).toBeLessThanOrEqual(2_000);
  expect(logs.read('db', 4_999).lines).toEqual([lineOf(4_999)]);
});
