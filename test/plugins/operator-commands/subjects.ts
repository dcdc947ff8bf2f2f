/** For each system: its faults, and how to read the operator's commands. */

import type { Check, Question, Subject } from './compare.ts';

const ANYTHING = /^/;

/** The check holds if the output matches. */
function shown(check: Check, pattern: RegExp | string) {
  return [check, (output: string) => new RegExp(pattern, 'm').test(output)] as const;
}

const typed = (run: string, host = 'c1') => ({ host, run, exit: 'any' });
const kill = (process: string) => ({ fault: 'kill', process });
const pause = (process: string) => ({ fault: 'pause', process });
const cutOff = (host: string) => ({ fault: 'partition', between: [host, 'rest'] });

function haStates(role: string): Question[] {
  return ['m1', 'm2'].map((host) => ({
    command: role,
    answered: new RegExp(`^${host}:\\d+ +(active|standby)`, 'm'),
    readsBelief: true,
    checks: ['active', 'standby'].map((is) => shown({ role, host, is }, `^${host}:\\d+ +${is}`)),
  }));
}

function ofZooKeeperHost(host: string): Question[] {
  const process = 'QuorumPeerMain';
  const znode = { znode: '/a', 'seen-from': host };
  const questions = [
    {
      command: 'On the host',
      answered: /^USER/m,
      checks: [
        shown({ process, host, is: 'running' }, / S .*QuorumPeerMain/),
        shown({ process, host, is: 'paused' }, / T .*QuorumPeerMain/),
        [{ process, host, is: 'gone' }, (output: string) => !output.includes(process)] as const,
      ],
    },
    {
      command: 'On each host',
      answered: /Jps/,
      checks: [shown({ count: process, host, is: 1 }, process)],
    },
    {
      command: process,
      answered: /Mode: /,
      readsBelief: true,
      checks: ['leader', 'follower'].map((is) => shown({ role: process, host, is }, `Mode: ${is}`)),
    },
    {
      command: 'On the host',
      answered: ANYTHING,
      checks: [shown({ file: '/root/f', host, contains: 'kept' }, /kept/)],
    },
    {
      command: 'On the host',
      answered: ANYTHING,
      logFile: '$ZOOKEEPER_HOME/logs/*.out',
      checks: [shown({ log: process, host, contains: 'LEADING' }, /LEADING/)],
    },
    {
      command: 'Data, versions and owner',
      answered: /^cZxid|Node does not exist/m,
      checks: [
        shown({ ...znode, is: 'one' }, /^one$/),
        shown({ ...znode, dataVersion: 1 }, /^dataVersion = 1$/),
        shown({ ...znode, owner: '0x0' }, /^ephemeralOwner = 0x0$/),
      ],
    },
    {
      command: 'Children',
      answered: /^\[\w*\]$/m,
      checks: [shown({ ...znode, children: ['b'] }, /^\[b\]$/)],
    },
  ];
  return questions.map((question) => ({ ...question, host }));
}

const zkCli = (command: string) => typed(`zkCli.sh -server m1:2181,m2:2181,m3:2181 ${command}`);

const zookeeper: Subject = {
  cluster: { extends: 'quorate/zookeeper' },
  settlesSeconds: 40,
  prepare: [zkCli('create /a one'), typed('echo kept > /root/f', 'm1')],
  faults: [
    [zkCli('create /a/b'), kill('leader QuorumPeerMain')],
    [kill('2 of QuorumPeerMain')],
    [pause('leader QuorumPeerMain')],
    [pause('any follower QuorumPeerMain')],
    [cutOff('leader QuorumPeerMain')],
    [cutOff('any follower QuorumPeerMain'), zkCli('set /a two')],
    [typed('for f in $ZOOKEEPER_HOME/logs/*.out; do echo > $f; done', 'leader QuorumPeerMain')],
    [typed('echo kept > /root/f', 'm2'), { fault: 'power-off', host: 'm2' }, { heal: 'all' }],
  ],
  questions: ['m1', 'm2', 'm3'].flatMap(ofZooKeeperHost),
};

function ofHdfsFile(hdfs: string): Question[] {
  return [
    {
      command: 'Metadata',
      answered: /^regular file|No such file/m,
      checks: [
        shown(
          { hdfs, length: 6, replication: 2, owner: 'root', permission: 'rw-r--r--' },
          /file 6 2 root \w+ rw-r--r--/,
        ),
        shown({ hdfs, exists: false }, /No such file/),
      ],
    },
    {
      command: 'Text',
      answered: /^hello$|Could not obtain block|Checksum|No such file|missing blocks/m,
      checks: [shown({ hdfs, is: 'hello' }, /^hello$/), shown({ hdfs, readable: true }, /^hello$/)],
    },
    {
      command: 'Live replicas',
      mayBeUnknown: true,
      answered: /len=6|does not exist/,
      checks: [
        shown({ hdfs, 'live-replicas': 0 }, /len=6 (MISSING|Live_repl=0)/),
        ...[1, 2, 3].map((count) => shown({ hdfs, 'live-replicas': count }, `Live_repl=${count}`)),
      ],
    },
  ];
}

function inReport(datanode: string) {
  const listed = (heading: string) =>
    `^${heading} datanodes((?!datanodes)[^])*Hostname: ${datanode}$`;
  const status = (text: string) => `Hostname: ${datanode}\nDecommission Status : ${text}$`;
  return [
    shown({ datanode, is: 'live' }, listed('Live')),
    shown({ datanode, is: 'dead' }, listed('Dead')),
    shown({ datanode, is: 'in-service' }, status('Normal')),
    shown({ datanode, is: 'decommissioning' }, status('Decommission in progress')),
    shown({ datanode, is: 'decommissioned' }, status('Decommissioned')),
    [
      { datanode, is: 'unlisted' },
      (output: string) => !output.includes(`Hostname: ${datanode}`),
    ] as const,
  ];
}

/** The first replica goes to the writer's host. */
const put = (path: string, replicas: number, host: string) =>
  typed(`echo hello | hdfs dfs -D dfs.replication=${replicas} -put -f - ${path}`, host);
const onBlockFiles = (command: string) =>
  typed(
    `for f in /root/hdfs/datanode/current/*/current/finalized/*/*/blk_*[0-9]; do ${command}; done`,
    'm4',
  );

const hdfs: Subject = {
  cluster: {
    extends: 'quorate/hdfs-ha-tuned',
    conf: { 'hdfs-site.xml': { 'dfs.namenode.heartbeat.recheck-interval': 10_000 } },
  },
  settlesSeconds: 150,
  prepare: [put('/one', 1, 'm4'), put('/two', 2, 'm3')],
  faults: [
    [kill('active NameNode'), typed('hdfs dfs -rm /one')],
    [pause('active NameNode')],
    [kill('each NameNode')],
    [kill('3 of DataNode')],
    [put('/one', 1, 'm4'), { ...pause('DataNode'), host: 'm4' }],
    [put('/one', 1, 'm4'), cutOff('m4')],
    [put('/one', 1, 'm4'), onBlockFiles('rm $f')],
    [put('/one', 1, 'm4'), onBlockFiles('echo jello > $f')],
    [
      { fault: 'power-off', host: 'm4' },
      { fault: 'restart', process: 'each NameNode' },
    ],
    [
      typed('echo m3 > /root/excluded', 'each NameNode'),
      {
        host: 'each NameNode',
        configure: 'hdfs-site.xml',
        set: { 'dfs.hosts.exclude': '/root/excluded' },
      },
      { fault: 'restart', process: 'each NameNode' },
    ],
  ],
  questions: [
    ...['/one', '/two'].flatMap(ofHdfsFile),
    ...haStates('NameNode'),
    {
      command: 'All DataNodes',
      answered: /^Configured Capacity/m,
      checks: ['m3', 'm4'].flatMap(inReport),
    },
  ],
};

function sleepJob(seconds: number): object[] {
  const jar =
    '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar';
  return [
    typed(`yarn jar ${jar} sleep -m 1 -r 0 -mt ${seconds}000 >/dev/null 2>&1 &`),
    { wait: '20s' },
  ];
}

/** Whether the newest application of this name has the word in its line. */
function listed(application: string, option: 'is' | 'status', word: string) {
  const says = (output: string) => {
    const newest = output
      .split('\n')
      .filter((line) => line.includes(application))
      .sort()
      .at(-1);
    return newest?.split('\t')[option === 'is' ? 5 : 6]?.trim() === word;
  };
  return [{ application, [option]: word }, says] as const;
}

function yarn(recovers: boolean): Subject {
  const keys = {
    'yarn.resourcemanager.recovery.enabled': recovers,
    'yarn.resourcemanager.max-completed-applications': 1,
  };
  const failover = [
    pause('active ResourceManager'),
    { wait: '25s' },
    { heal: 'all' },
    { wait: '10s' },
  ];
  return {
    cluster: { extends: 'quorate/yarn-ha-tuned', conf: { 'yarn-site.xml': keys } },
    settlesSeconds: 60,
    prepare: [
      typed(
        'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 1',
      ),
      ...sleepJob(1),
    ],
    faults: [
      [...sleepJob(90), kill('active ResourceManager')],
      recovers ? [kill('each ResourceManager')] : [...sleepJob(90), ...failover, ...failover],
    ],
    questions: [
      ...haStates('ResourceManager'),
      {
        command: 'State and status',
        answered: /^Total number/m,
        checks: ['Sleep job', 'QuasiMonteCarlo'].flatMap((name) => [
          ...['ACCEPTED', 'RUNNING', 'FINISHED'].map((state) => listed(name, 'is', state)),
          listed(name, 'status', 'SUCCEEDED'),
        ]),
      },
      {
        command: 'Attempts',
        applicationId:
          '$(timeout 60 yarn application -list -appStates ALL|grep Sleep|cut -f1|sort|tail -1)',
        answered: /^Total number of application attempts/m,
        checks: [1, 2].map((attempts) => [
          { application: 'Sleep job', attempts },
          (output) => output.includes(`attempts :${attempts}\n`),
        ]),
      },
    ],
  };
}

const shell = (commands: string) => typed(`echo "${commands}" | hbase shell -n`);

const hbase: Subject = {
  cluster: { extends: 'quorate/hbase-tuned' },
  settlesSeconds: 130,
  prepare: [
    shell(
      "create 't', 'f', SPLITS => ['g', 'n', 't']; put 't', 'a', 'f:q', 'one'; put 't', 'z', 'f:q', 'one'",
    ),
  ],
  faults: [
    [kill('2 of HRegionServer')],
    [shell("put 't', 'a', 'f:q', 'two'"), pause('any HRegionServer')],
    [shell("deleteall 't', 'z'"), kill('active HMaster')],
    [kill('each HMaster'), kill('3 of HRegionServer')],
    [cutOff('m4')],
    [shell("flush 't'"), kill('each DataNode')],
  ],
  questions: [
    ...['a', 'z'].map((row) => ({
      command: 'Cells',
      answered: /^\d+ row\(s\)/m,
      checks: [
        shown({ row, table: 't', column: 'f:q', is: 'one' }, /value=one/),
        shown({ row, table: 't', exists: false }, /^0 row/),
      ],
    })),
    {
      command: 'Regions by server',
      answered: /live servers/,
      lags: true,
      checks: [3, 4].map((open) => [
        { regions: 't', open },
        (output: string) => output.match(/^ +"t,/gm)?.length === open,
      ]),
    },
    ...['m1', 'm2'].map((host) => ({
      command: 'HMaster',
      answered: /isActiveMaster/,
      readsBelief: true,
      checks: [shown({ role: 'HMaster', host, is: 'backup' }, /isActiveMaster": "false"/)],
    })),
  ],
};

export const SUBJECTS = {
  zookeeper,
  hdfs,
  yarn: yarn(true),
  'yarn without recovery': yarn(false),
  hbase,
};
