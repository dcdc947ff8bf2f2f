/** What ResourceManagers and NodeManagers refuse: at their start, at a refresh, and at a failover. */

import { describe, test } from 'vitest';
import { type Conf, check, ETC, SLEEP, type Step, says, setKeys } from './situations.ts';

const queues = (keys: Conf): string =>
  setKeys(
    'capacity-scheduler.xml',
    Object.fromEntries(
      Object.entries(keys).map(([name, value]) => [`yarn.scheduler.capacity.${name}`, value]),
    ),
  );
const site = (keys: Conf): string => setKeys('yarn-site.xml', keys);
const TWO_QUEUES = queues({
  'root.queues': 'default,etl',
  'root.default.capacity': 70,
  'root.etl.capacity': 30,
});
const EXCLUDED = 'yarn.resourcemanager.nodes.exclude-path';
const failover: Step = { fault: 'stop', process: 'ResourceManager', host: 'old' };

const DAMAGES: readonly (readonly [damage: string, message: string])[] = [
  [`rm ${ETC}/capacity-scheduler.xml`, 'missing child queue names for root'],
  [
    queues({ 'root.queues': 'default,etl', 'root.etl.capacity': 10 }),
    'Illegal capacity of 1.1 for children of queue root',
  ],
  [queues({ 'root.queues': 'only' }), 'Illegal capacity of 0.0 for children of queue root'],
  [queues({ 'root.default.capacity': 140 }), 'Illegal capacity of 140.0 for queue root.default'],
  [queues({ 'root.default.capacity': '1w' }), 'For input string: "1w"'],
  [
    queues({ 'root.default.maximum-capacity': 50 }),
    '(abs-capacity=1.0) > (abs-maximum-capacity=0.5)',
  ],
  [queues({ 'root.default.state': 'paused' }), 'No enum constant'],
  [queues({ 'root.state': 'STOPPED' }), 'The parent queue:root cannot be STOPPED'],
  [
    site({ 'yarn.scheduler.maximum-allocation-mb': 512 }),
    'Invalid resource scheduler memory allocation',
  ],
  [
    site({ 'yarn.scheduler.minimum-allocation-vcores': 0 }),
    'Invalid resource scheduler vcores allocation',
  ],
];

describe('a standby ResourceManager', () => {
  test.each<readonly [string, string]>([
    ...DAMAGES,
    [site({ 'yarn.resourcemanager.am.max-attempts': 0 }), 'it should be a positive integer'],
    [
      site({ 'yarn.nm.liveness-monitor.expiry-interval-ms': 10 }),
      'no less than heartbeat interval',
    ],
  ])('does not start after %s', (damage, message) =>
    check('yarn-only', {}, [
      { host: 'new', run: `yarn --daemon stop resourcemanager; ${damage}` },
      { host: 'new', run: 'yarn resourcemanager', exit: 255, expect: says(message) },
    ]),
  );

  test.each<readonly [string, string]>([
    ...DAMAGES,
    [site({ [EXCLUDED]: '/etc/retired' }), 'NoSuchFileException: /etc/retired'],
    [site({ 'yarn.resourcemanager.nodes.include-path': '/etc' }), 'Is a directory'],
    [queues({ 'root.queues': 'etl', 'root.etl.capacity': 100 }), 'root.default cannot be deleted'],
  ])('does not take over after %s, until its files are mended', (damage, message) =>
    check('yarn-only', {}, [
      { host: 'new', run: `cp -r ${ETC} /root/good; ${damage}` },
      failover,
      { wait: '2s' },
      { expect: { count: 'active ResourceManager', is: 0 }, for: '5s' },
      { expect: { log: 'ResourceManager', host: 'new', contains: message } },
      { host: 'new', run: `cp /root/good/*.xml ${ETC}` },
      { expect: { role: 'ResourceManager', host: 'new', is: 'active' }, within: '5s' },
    ]),
  );

  test.each([
    ['kills a job whose queue it lacks', 'true', 'which no longer exists after restart.'],
    [
      'kills a job whose queue has children there',
      `${TWO_QUEUES}; ${queues({ 'root.etl.queues': 'a', 'root.etl.a.capacity': 100 })}`,
      'which is no longer a leaf queue after restart.',
    ],
  ])('%s', (_name, change, message) =>
    check('cluster', {}, [
      { host: 'old', run: `${TWO_QUEUES}; yarn rmadmin -refreshQueues` },
      { host: 'new', run: change },
      {
        host: 'm3',
        run: `${SLEEP} -Dmapreduce.job.queuename=etl -m 1 -r 0 -mt 90000 >/root/job 2>&1 &`,
      },
      { expect: { count: 'YarnChild', is: 1 }, within: '60s' },
      failover,
      { expect: { application: 'Sleep job', is: 'KILLED' }, within: '10s' },
      { host: 'm3', run: 'cat /root/job', within: '3m', expect: says(message) },
      {
        expect: [
          { count: 'YarnChild', is: 0 },
          { count: 'MRAppMaster', is: 0 },
        ],
        within: '2m',
      },
    ]),
  );
});

describe('a refresh', () => {
  const refresh = (message?: string): Step => ({
    host: 'm1',
    run: 'yarn rmadmin -refreshQueues',
    ...(message && { exit: 255, expect: says(message) }),
  });

  test('removes a queue, or gives it children, only when it is stopped', () =>
    check('one-host', {}, [
      { host: 'm1', run: TWO_QUEUES },
      refresh(),
      { host: 'm1', run: queues({ 'root.etl.queues': 'a', 'root.etl.a.capacity': 100 }) },
      refresh('Failed to re-init queues : Can not convert the leaf queue: root.etl'),
      { host: 'm1', run: queues({ 'root.queues': 'default', 'root.default.capacity': 100 }) },
      refresh('root.etl cannot be deleted'),
      { host: 'm1', run: 'yarn queue -status etl', expect: says('Capacity : 30.00%') },
      { host: 'm1', run: queues({ 'root.etl.state': 'STOPPED' }) },
      refresh(),
      { host: 'm1', run: 'yarn queue -status etl', exit: 255 },
    ]));

  test('takes the name of the list of hosts from the present file', () =>
    check('one-host', {}, [
      { host: 'm1', run: site({ [EXCLUDED]: '/etc/retired.xml' }) },
      {
        host: 'm1',
        run: 'yarn rmadmin -refreshNodes',
        exit: 255,
        expect: says('NoSuchFileException'),
      },
      {
        host: 'm1',
        run: "echo '<hosts><host><name>m9, m1</name></host></hosts>' > /etc/retired.xml",
      },
      { host: 'm1', run: 'yarn rmadmin -refreshNodes' },
      { expect: { process: 'NodeManager', host: 'm1', is: 'gone' }, within: '5s' },
    ]));

  test('of service ACLs needs service authorization', () =>
    check('one-host', {}, [
      {
        host: 'm1',
        run: 'yarn rmadmin -refreshServiceAcl',
        exit: 255,
        expect: says('not enabled.'),
      },
    ]));
});

test('a single ResourceManager starts without its list of hosts, and warns', () =>
  check('one-host', { 'yarn-site.xml': { [EXCLUDED]: '/etc/retired' } }, [
    { expect: { log: 'ResourceManager', host: 'm1', contains: 'Failed to init hostsReader' } },
  ]));

test('the keys of a cluster are merged into one queue, and capacity sums have a tolerance', async () => {
  const parts = {
    'root.queues': 'a,b,c',
    'root.a.capacity': 33.33,
    'root.b.capacity': 33.33,
    'root.c.capacity': 33.33,
  };
  const conf = {
    'capacity-scheduler.xml': { 'yarn.scheduler.capacity.maximum-am-resource-percent': 0.5 },
  };
  const steps = [
    {
      host: 'm1',
      run: `${queues({ ...parts, 'root.default.state': 'STOPPED' })}; yarn rmadmin -refreshQueues`,
    },
    { host: 'm1', run: 'yarn queue -status c', expect: says('33.33%') },
  ];
  await check('one-host', conf, steps);
});

test.each([
  [{ 'yarn.nodemanager.resource.memory-mb': 900 }, "doesn't satisfy minimum allocations"],
  [{ 'yarn.nodemanager.resource.cpu-vcores': 0 }, 'minimums are 1024mb and 1 vcores'],
  [{ 'yarn.nodemanager.aux-services': 'mapreduce.shuffle' }, 'mapreduce.shuffle is invalid'],
  [{ 'yarn.nodemanager.vmem-pmem-ratio': 0.5 }, 'should be at least 1.0'],
])('a NodeManager does not start with %j', (keys, message) =>
  check('one-host', {}, [
    { host: 'm1', run: `yarn --daemon stop nodemanager; ${site(keys)}` },
    { host: 'm1', run: 'yarn nodemanager', exit: 255, expect: says(message) },
  ]),
);

test.each([
  ['after the start of the standby', '# none\n', 0],
  ['before it', 'm9\n', 1],
])('YARN-10896: after a failover, a host that was excluded %s', async (_when, atStart, count) => {
  const conf = { 'yarn-site.xml': { [EXCLUDED]: '/etc/retired' }, '/etc/retired': atStart };
  const run = 'yarn node -list -states DECOMMISSIONED';
  await check('yarn-only', conf, [
    { host: 'all', run: 'echo m9 > /etc/retired' },
    failover,
    { expect: { role: 'ResourceManager', host: 'new', is: 'active' }, within: '5s' },
    { host: 'new', run, expect: { stdout: { contains: `Total Nodes:${count}` } } },
  ]);
});
