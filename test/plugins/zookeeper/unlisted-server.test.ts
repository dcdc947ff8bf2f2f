/** The warning about a server that is missing from its ensemble's list. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';

const lines = (...ids: number[]) =>
  Object.fromEntries(ids.map((id) => [`server.${id}`, `m${id}:2888:3888`]));
const server = (keys: object, files = {}) => ({
  roles: ['QuorumPeerMain'],
  conf: { 'zoo.cfg': { dataDir: '/d', ...keys }, ...files },
});

test.each([
  ['lists only itself', [1, 2, 3], server(lines(4)), /`m4` lists no other server/],
  ['is listed only by itself', [1, 2, 3], server(lines(1, 2, 3, 4)), /only `m4` itself has/],
  [
    'has an id without a line',
    [1, 2, 3, 4],
    server(lines(1, 2, 3, 4), { '/d/myid': '5\n' }),
    /My id 5/,
  ],
  [
    'waits for a reconfig',
    [1, 2, 3],
    server({ ...lines(1, 2, 3, 4), reconfigEnabled: 'True' }),
    /^$/,
  ],
  ['is listed by all', [1, 2, 3, 4], server(lines(1, 2, 3, 4)), /^$/],
])('a fourth server that %s', async (_, ids, m4, expected) => {
  const member = server(lines(...ids));
  const cluster = { plugins: ['zookeeper'], hosts: { m1: member, m2: member, m3: member, m4 } };
  const texts = new Map([['a.yaml', JSON.stringify({ cluster, timeline: [{ wait: '1s' }] })]]);
  const { warnings, scenarios } = await loadScenarios(['a.yaml'], { texts });
  expect(scenarios).toHaveLength(1);
  const own = warnings.filter(({ code }) => code === 'zookeeper/unlisted-server');
  expect(own.map(({ message }) => message).join()).toMatch(expected);
});
