/** The restart policy of a container is simulated if its daemon is known to be its main process. */

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { play } from '../../support/play.ts';
import { imported } from './support.ts';

const compose = (fields: string) => `services: { zk: { image: 'zookeeper:3.8.4', ${fields} } }`;
const pod = (fields: string) => `apiVersion: v1
kind: Pod
metadata: { name: zk }
spec:
  ${fields}
  volumes: [{ name: d, persistentVolumeClaim: { claimName: d } }]
  containers:
    - name: zk
      image: zookeeper:3.8.4
      volumeMounts: [{ name: d, mountPath: /data }, { name: d, mountPath: /datalog }]
`;

test.each([
  [compose('restart: unless-stopped'), { runtime: 'docker', restart: 'always' }, false],
  [compose("restart: 'on-failure:2'"), { restart: 'on-failure', retries: 2 }, false],
  [compose('deploy: { restart_policy: { condition: any } }'), { restart: 'always' }, false],
  [compose('deploy: { restart_policy: { delay: 5m } }'), undefined, true],
  [compose("restart: 'no'"), undefined, false],
  [compose("restart: always, command: [sh, -c, 'zkServer.sh start; sleep 9d']"), undefined, true],
  [pod(''), { runtime: 'kubernetes', restart: 'always' }, false],
  [pod('restartPolicy: Never'), undefined, false],
  [pod('').replace('persistentVolumeClaim: { claimName: d }', 'emptyDir: {}'), undefined, true],
])(
  'the source states a policy, leaves a doubt, or has neither: %#',
  async (text, policy, isDoubt) => {
    const { files, assumed } = await imported({ 'ours.yaml': text });
    const policies = parse(files.get('cluster.yaml')!)['restart-policies'] ?? [];
    expect(policies).toMatchObject(policy ? [{ hosts: ['zk'], ...policy }] : []);
    expect(assumed.some(({ affects }) => affects?.verdicts === 'restarts')).toBe(isDoubt);
  },
);

test.each([
  ['command=/opt/zk/bin/zkServer.sh start-foreground', true],
  ['command = zkServer.sh start-foreground\r\nautorestart = false', false],
  ['command=/usr/sbin/sshd -D', false],
])('a daemon under supervisord may be restarted: %j', async (program, isDoubt) => {
  const files = {
    'compose.yaml': 'services: { zookeeper: { build: . } }',
    'zoo.cfg': 'dataDir=/z\nclientPort=2181\n',
    'programs.conf': `[program:a]\n${program}\n[program:b]\ncommand=cron\nautorestart=false\n`,
  };
  const { assumed } = await imported(files, 'compose.yaml');
  expect(assumed.some(({ affects }) => affects?.verdicts === 'restarts')).toBe(isDoubt);
});

const SERVER = { process: 'QuorumPeerMain', host: 'zk' };
const downFor = (fault: string, time: string) => [
  { fault, ...SERVER },
  { expect: { ...SERVER, is: 'gone' }, within: '5s' },
  { expect: { ...SERVER, is: 'gone' }, for: time },
];
const BACK = { expect: { ...SERVER, is: 'running' }, within: '3s' };
const BACK_AT_ONCE = [{ fault: 'kill', ...SERVER }, { wait: '1s' }, BACK];

test.each([
  [
    'Kubernetes restarts at once, then doubles its delay, until a daemon has run for ten minutes',
    { runtime: 'kubernetes' },
    [
      ...BACK_AT_ONCE,
      ...downFor('kill', '9s'),
      BACK,
      ...downFor('kill', '19s'),
      BACK,
      { wait: '11m' },
      ...BACK_AT_ONCE,
    ],
  ],
  [
    'Docker gives up after its retries',
    { retries: 1 },
    [...downFor('kill', '50ms'), BACK, ...downFor('kill', '2m')],
  ],
  ['a daemon that is stopped stays down', {}, downFor('stop', '2m')],
])('%s', async (_, policy, timeline) => {
  const cluster = {
    plugins: ['zookeeper'],
    hosts: { zk: { roles: ['QuorumPeerMain'] } },
    'restart-policies': [{ hosts: ['zk'], ...policy }],
  };
  (await play({ cluster, timeline })).expectPassed();
});
