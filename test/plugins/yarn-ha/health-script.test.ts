/** A NodeManager's health script decides whether its node is healthy. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const KEY = 'yarn.nodemanager.health-checker';
const CHECK = { write: '/check', host: 'w1', content: '#!/bin/bash\n. /body\n' };
const RESTART = {
  host: 'w1',
  run: 'chmod +x /check; yarn --daemon stop nodemanager; yarn --daemon start nodemanager',
};

const cluster = (keys: object) => ({
  hosts: {
    m1: { roles: ['NameNode', 'ResourceManager'] },
    w1: { roles: ['DataNode', 'NodeManager'] },
  },
  conf: { 'yarn-site.xml': { 'yarn.nodemanager.address': '0.0.0.0:45454', ...keys } },
});
const body = (content: string) => ({ write: '/body', host: 'w1', content: `${content}\n` });
const nodeIs = (state: string, report: string) => [
  { wait: '12s' },
  {
    host: 'm1',
    run: 'curl -s m1:8088/ws/v1/cluster/nodes',
    expect: { matches: `"state":"${state}".*"healthReport":"${report}"` },
  },
];

test('ERROR lines, a time-out and a lost file make the node unhealthy, but no exit code does', async () => {
  const keys = {
    [`${KEY}.script.path`]: '/check',
    [`${KEY}.script.opts`]: 'a,b c',
    [`${KEY}.script.timeout-ms`]: 2_000,
    [`${KEY}.interval-ms`]: 5_000,
  };
  const timeline = [
    ...[CHECK, body('echo fine; echo "ERROR $2"'), RESTART],
    ...nodeIs('UNHEALTHY', 'fine.nERROR b c.n'),
    { host: 'w1', run: 'curl -s w1:8042/ws/v1/node', expect: { contains: '"nodeHealthy":false' } },
    body('echo no ERROR; echo ERROR >&2'),
    ...nodeIs('RUNNING', ''),
    body('sleep 3'),
    ...nodeIs('UNHEALTHY', 'Node health script timed out'),
    body('echo ERROR; exit 1'),
    ...nodeIs('RUNNING', ''),
    body('smartctl -H /dev/sda'),
    ...nodeIs('RUNNING', ''),
    { host: 'w1', run: 'rm /check' },
    ...nodeIs('UNHEALTHY', 'java.io.IOException: Cannot run program.*'),
  ];
  const run = await play({ cluster: cluster(keys), timeline }, { executor: 'inline' });
  const { vacuous, caveats = [] } = run.expectPassed().result;
  expect(vacuous.map(({ code }) => code)).toContain('check/script-incomplete');
  expect(caveats.map(({ name }) => name)).toEqual(["a node's utilization"]);
});

test('the first usable script of the list runs, on request before the node registers', async () => {
  const keys = {
    [`${KEY}.scripts`]: 'gone,disks',
    [`${KEY}.gone.path`]: '/gone',
    [`${KEY}.disks.path`]: '/check',
    [`${KEY}.disks.interval-ms`]: 5_000,
    [`${KEY}.run-before-startup`]: true,
  };
  const timeline = [
    ...[CHECK, body('sleep 3; echo ERROR'), RESTART],
    { expect: { role: 'NodeManager', host: 'w1', is: 'registered' }, within: '10s' },
    { host: 'm1', run: 'curl -s m1:8088/ws/v1/cluster/nodes', expect: { contains: 'UNHEALTHY' } },
    { expect: { log: 'NodeManager', host: 'w1', contains: '"gone" does not exist.' } },
    body('true'),
    ...nodeIs('RUNNING', ''),
  ];
  (await play({ cluster: cluster(keys), timeline }, { executor: 'inline' })).expectPassed();
});
