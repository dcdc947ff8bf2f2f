/**
 * Each file that a daemon of HDFS or YARN keeps: missing, empty, and cut to half its length. The outcomes are those of
 * Hadoop 3.3.6. A daemon can read only what it has left in its folder, so each file there must have a row.
 */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

/** The daemon starts, and this command then succeeds. A plain text is what it logs instead of serving. */
type Outcome = string | { readonly serves: string };
/** By a pattern of the path: the outcomes if the file is missing, empty and cut short. */
type Files = Readonly<Record<string, readonly [Outcome, Outcome, Outcome]>>;

interface Daemon {
  readonly folder: string;
  readonly cluster: object;
  /** Steps that fill the folder. */
  readonly prepare: readonly object[];
  readonly start: string;
  /** A command that succeeds only if the daemon serves. */
  readonly probe: string;
  readonly files: Files;
}

const OK = { serves: 'true' };
const always = (outcome: Outcome) => [outcome, outcome, outcome] as const;
const sh = (run: string, within?: string) => ({ host: 'm1', run, ...(within && { within }) });

const NO_LAYOUT = 'is in an inconsistent state: file VERSION has layoutVersion missing.';
const NOT_EMPTY = "Can't format the storage directory because the current directory is not empty.";
const NO_NUMBER = 'java.lang.NumberFormatException';
const GAP = 'Gap in transactions';
const NO_EDITS = 'Error replaying edit log at offset 0.  Expected transaction ID was 1';
const FEW_EDITS = 'EditLogInputException: Error replaying edit log at offset';
const NULL_POINTER = 'java.lang.NullPointerException';
const TRUNCATED = 'the input ended unexpectedly in the middle of a field';
const NO_NEWLINE = 'Corruption: CURRENT file does not end with newline';
const LOCK = { '*/in_use.lock': always(OK) };

const cluster = (roles: readonly string[], conf: object = {}, hdfs: object = {}) => ({
  plugins: ['hdfs-ha', 'yarn-ha'],
  hosts: { m1: { roles } },
  conf: {
    'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
    'hdfs-site.xml': {
      'dfs.replication': 1,
      'dfs.namenode.name.dir': '/d/name',
      'dfs.datanode.data.dir': '/d/data',
      'dfs.client.max.block.acquire.failures': 0,
      'dfs.namenode.safemode.threshold-pct': 0,
      ...hdfs,
    },
    ...conf,
  },
});
const yarn = (keys: object) =>
  cluster(['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'], {
    'yarn-site.xml': {
      'yarn.resourcemanager.hostname': 'm1',
      'yarn.nodemanager.aux-services': 'mapreduce_shuffle',
      ...keys,
    },
    'mapred-site.xml': {
      'mapreduce.framework.name': 'yarn',
      'mapreduce.application.classpath': '/root/hadoop-3.3.6/share/hadoop/mapreduce/*',
    },
  });
const start = (script: string, ...daemons: string[]) =>
  daemons.map((daemon) => `${script} --daemon start ${daemon}`).join('; ');
const EDITS = sh('hdfs dfs -mkdir /a && hdfs dfsadmin -rollEdits && hdfs dfs -mkdir -p /b/c/d');
const JOB = [
  sh('yarn jar $HADOOP_HOME/share/hadoop/mapreduce/*-tests.jar sleep -m 1 -r 0 -mt 600000 &'),
  { expect: { process: 'YarnChild', host: 'm1', is: 'running' }, within: '1m' },
];
const KILL_ALL = sh("kill -9 $(jps | grep -v Jps | cut -d ' ' -f 1) 2> /dev/null; sleep 1");
const UNREADABLE = { serves: '! hdfs dfs -cat /a' };

const DAEMONS: Readonly<Record<string, Daemon>> = {
  NameNode: {
    folder: '/d/name',
    cluster: cluster(['NameNode']),
    prepare: [EDITS],
    start: start('hdfs', 'namenode'),
    probe: 'hdfs dfs -test -e /a',
    files: {
      ...LOCK,
      '*/VERSION': ['NameNode is not formatted.', NO_LAYOUT, NO_LAYOUT],
      '*/seen_txid': [OK, 'No valid image files found', OK],
      '*/fsimage_*0': ['No valid image files found', 'Premature EOF', 'Failed to load FSImage'],
      '*.md5': ['No MD5 file found', 'Invalid MD5 file', 'Invalid MD5 file'],
      '*/edits_0*': [GAP, NO_EDITS, FEW_EDITS],
      '*/edits_inprogress_*': [GAP, GAP, { serves: '! hdfs dfs -test -e /b/c/d' }],
    },
  },
  DataNode: {
    folder: '/d/data',
    cluster: cluster(['NameNode', 'DataNode']),
    prepare: [sh('seq 500 | hdfs dfs -put - /a')],
    start: start('hdfs', 'namenode', 'datanode'),
    probe: 'hdfs dfsadmin -report | grep "Live datanodes (1)"',
    files: {
      ...LOCK,
      '/d/data/current/VERSION': [NOT_EMPTY, NO_LAYOUT, NO_LAYOUT],
      '*/BP-*/VERSION': [NOT_EMPTY, NO_LAYOUT, NO_LAYOUT],
      '*/blk_*[0-9]': always(UNREADABLE),
      '*/blk_*.meta': always(UNREADABLE),
    },
  },
  SecondaryNameNode: {
    folder: '/d/second',
    cluster: cluster(
      ['NameNode', 'SecondaryNameNode'],
      {},
      {
        'dfs.namenode.checkpoint.dir': '/d/second',
        'dfs.namenode.checkpoint.check.period': 3,
        'dfs.namenode.checkpoint.period': 3,
      },
    ),
    // The NameNode is set back to before the checkpoint, so that the secondary needs its edits again.
    prepare: [
      sh('ls /d/second/current/edits_*', '1m'),
      sh('grep -r "Checkpoint done" $HADOOP_HOME/logs', '1m'),
      sh('rm $(ls /d/name/current/fsimage_* | tail -n +3)'),
    ],
    start: start('hdfs', 'namenode', 'secondarynamenode'),
    probe: 'grep -r "Checkpoint done" $HADOOP_HOME/logs',
    files: {
      ...LOCK,
      '*/VERSION': [OK, NO_LAYOUT, NO_LAYOUT],
      '*/fsimage_*[0-9]': always(OK),
      '*.md5': always(OK),
      '*/edits_0*': [OK, NO_EDITS, FEW_EDITS],
    },
  },
  JournalNode: {
    folder: '/d/journal',
    cluster: {
      ...cluster(
        [],
        { 'core-site.xml': { 'fs.defaultFS': 'hdfs://c' }, workers: 'm2\n' },
        {
          'dfs.nameservices': 'c',
          'dfs.ha.namenodes.c': 'a,b',
          'dfs.namenode.rpc-address.c.a': 'm1:9000',
          'dfs.namenode.rpc-address.c.b': 'm2:9000',
          'dfs.namenode.shared.edits.dir': 'qjournal://m1:8485/c',
          'dfs.journalnode.edits.dir': '/d/journal',
          'dfs.client.failover.proxy.provider.c':
            'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
          'dfs.ha.fencing.methods': 'shell(/bin/true)',
        },
      ),
      hosts: ['m1', 'm2'],
    },
    // Without its own copies of the edits, the NameNode depends on the journal.
    prepare: [
      EDITS,
      sh('hdfs dfs -mkdir /e; rm /d/name/current/edits_*'),
      { fault: 'kill', process: 'NameNode', host: 'm2' },
    ],
    start: `${start('hdfs', 'journalnode', 'namenode')}; sleep 2; hdfs haadmin -transitionToActive --forceactive a`,
    probe: 'hdfs dfs -fs hdfs://m1:9000 -test -e /e',
    files: {
      ...LOCK,
      '*/VERSION': ['not formatted', NO_LAYOUT, NO_LAYOUT],
      '*/last-promised-epoch': [OK, NO_NUMBER, OK],
      '*/last-writer-epoch': [OK, NO_NUMBER, OK],
      '*/committed-txid': [OK, OK, 'committed-txid had invalid length: 4'],
      '*/edits_0*': ['expected txid 1', NO_EDITS, FEW_EDITS],
      '*/edits_inprogress_*': always('Decided to synchronize log to'),
    },
  },
  ResourceManager: {
    folder: '/d/store',
    cluster: yarn({
      'yarn.resourcemanager.recovery.enabled': true,
      'yarn.resourcemanager.fs.state-store.uri': 'file:///d/store',
      'yarn.resourcemanager.nodes.exclude-path': '/d/store/exclude.xml',
    }),
    prepare: [
      ...JOB,
      sh('echo "<hosts><host><name>m9</name></host></hosts>" > /d/store/exclude.xml'),
    ],
    start: start('yarn', 'resourcemanager'),
    probe: 'timeout 2 yarn application -list | grep application_',
    files: {
      '*/exclude.xml': [OK, 'Premature end of file.', 'must start and end within the same entity'],
      '*/RMVersionNode': [OK, 'Expecting RM state version 1.3, but loading version 0.0', OK],
      '*/EpochNode': [OK, OK, TRUNCATED],
      '*/application_*/application_*': [NULL_POINTER, NULL_POINTER, TRUNCATED],
      '*/appattempt_*': [OK, NULL_POINTER, TRUNCATED],
      '*/AMRMTokenSecretManagerNode': [NULL_POINTER, NULL_POINTER, TRUNCATED],
      '*/RMDTSecretManagerRoot/DelegationKey_*': [OK, 'EOFException', 'EOFException'],
      '*/caCert': [OK, 'Empty input', 'Incomplete BER/DER data'],
      '*/caPrivateKey': [OK, 'Missing key encoding', 'InvalidKeySpecException'],
    },
  },
  NodeManager: {
    folder: '/d/node',
    cluster: yarn({
      'yarn.nodemanager.address': 'm1:8041',
      'yarn.nodemanager.recovery.enabled': true,
      'yarn.nodemanager.recovery.dir': '/d/node',
    }),
    prepare: [
      ...JOB,
      KILL_ALL,
      sh('for it in /d/node/*/*.json; do echo 0 > ${it%.json}.pid.exitcode; done'),
    ],
    start: start('yarn', 'resourcemanager', 'nodemanager'),
    probe: 'timeout 2 yarn node -list | grep m1:8041',
    files: {
      '*/CURRENT': [OK, NO_NEWLINE, NO_NEWLINE],
      '*/MANIFEST-*': ['No such file or directory', 'no meta-nextfile entry', 'bad record length'],
      '*.json': always({ serves: logged('Reacquiring container', 1) }),
      '*.exitcode': [
        { serves: logged('Recovered container .* succeeded', 1) },
        { serves: logged('Recovered container .* succeeded', 1) },
        { serves: logged('Recovered container .* succeeded', 2) },
      ],
    },
  },
};

function logged(pattern: string, times: number): string {
  return `[ $(cat $HADOOP_HOME/logs/*.log | grep -c '${pattern}') = ${times} ]`;
}

const DAMAGES = {
  missing: 'rm $file',
  empty: ': > $file',
  'cut short': 'head -c $(($(wc -c < $file) / 2)) $file > half; cp half $file',
};

test.each(Object.entries(DAEMONS))('the files of a %s', async (_, daemon) => {
  const { folder, prepare, probe, files } = daemon;
  // A `.crc` file only leads to a note.
  const unlisted = [...Object.keys(files), '*.crc'].map((pattern) => `! -path '${pattern}'`);
  const cases = Object.entries(files).flatMap(([pattern, outcomes]) =>
    Object.entries(DAMAGES).flatMap(([name, damage], at) => {
      const outcome = outcomes[at]!;
      const check =
        typeof outcome === 'string'
          ? `grep -rqF "${outcome}" $HADOOP_HOME/logs && ! { ${probe}; }`
          : `${probe} && ${outcome.serves}`;
      return [
        sh('rm -rf /d $HADOOP_HOME/logs/*; cp -r /whole /d'),
        sh(
          `file=$(find ${folder} -type f -path '${pattern}' | sort | head -1); [ $file ] && ${damage}`,
        ),
        sh(`{ ${daemon.start}; true; } > /dev/null 2>&1`),
        { ...sh(check, '30s'), name: `${pattern} is ${name}` },
        KILL_ALL,
      ];
    }),
  );
  const played = await play(
    {
      cluster: daemon.cluster,
      without: ['hdfs-ha/*', 'journalnode/*', 'yarn-ha/*'].map((invariant) => ({
        invariant,
        because: 'files are damaged on purpose',
      })),
      timeline: [
        ...prepare,
        KILL_ALL,
        sh('cp -r /d /whole'),
        sh(`! find ${folder} -type f ${unlisted.join(' ')} | grep .`),
        ...cases,
      ],
    } as never,
    { executor: 'inline' },
  );
  played.expectPassed();
});
