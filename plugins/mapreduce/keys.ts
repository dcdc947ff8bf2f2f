/** Configuration keys of MapReduce (`mapred-site.xml`). */

import {
  bool,
  choice,
  float,
  type HadoopFacts,
  hadoopSite,
  hdfsFolder,
  int,
  intMs,
  keysWith,
  list,
  ms,
  NO_DAEMON,
  OWN_ESTIMATE,
  type RoleFiles,
  rule,
  text,
} from '../hadoop-common/api.ts';
import { HDFS_SITE } from '../hdfs-ha/api.ts';
import { YARN_SITE } from '../yarn-ha/api.ts';
import names from './known-keys.json' with { type: 'json' };

const MAP_MEMORY = rule.taskMemory(
  'mapreduce.map.memory.mb',
  'mapreduce.map.java.opts',
  'mapred.child.java.opts',
);
const REDUCE_MEMORY = rule.taskMemory(
  'mapreduce.reduce.memory.mb',
  'mapreduce.reduce.java.opts',
  'mapred.child.java.opts',
);
const MASTER_MEMORY = rule.taskMemory(
  'yarn.app.mapreduce.am.resource.mb',
  'yarn.app.mapreduce.am.command-opts',
);

const USUAL_FACTS: HadoopFacts = { readBy: ['clients'], reloadedBy: NO_DAEMON };

export const mapredKeys = keysWith(USUAL_FACTS, 'mapred-site.xml', {
  'mapreduce.framework.name': choice(
    ['local', 'classic', 'yarn', 'yarn-tez'],
    'local',
    'where jobs run: on YARN, or locally in the client',
    { onChange: rule.passedOn, isLocalIfUnset: true },
  ),
  'yarn.app.mapreduce.am.staging-dir': text(
    '/tmp/hadoop-yarn/staging',
    'HDFS staging directory for job files',
    {
      onChange: rule.path,
      folder: hdfsFolder('clients', 'jobs-fail'),
      readBy: ['JobHistoryServer', 'clients'],
    },
  ),
  'yarn.app.mapreduce.am.resource.mb': int(1_536, 'memory for the ApplicationMaster', {
    onChange: [MASTER_MEMORY, rule.tighterLimit()],
  }),
  'yarn.app.mapreduce.am.resource.cpu-vcores': int(1, 'virtual cores for the ApplicationMaster', {
    onChange: rule.tighterLimit(),
  }),
  'yarn.app.mapreduce.am.env': text('', 'environment variables for the ApplicationMaster', {
    onChange: rule.passedOn,
  }),
  'mapreduce.map.env': text('', 'environment variables for map tasks', { onChange: rule.passedOn }),
  'mapreduce.reduce.env': text('', 'environment variables for reduce tasks', {
    onChange: rule.passedOn,
  }),
  'mapreduce.application.classpath': list(
    '$HADOOP_MAPRED_HOME/share/hadoop/mapreduce/*,$HADOOP_MAPRED_HOME/share/hadoop/mapreduce/lib/*',
    'classpath for tasks; the ApplicationMaster class is not found unless HADOOP_MAPRED_HOME is set',
    { onChange: rule.passedOn },
  ),
  'mapreduce.map.memory.mb': int(
    -1,
    'memory per map task; -1 derives it from the heap size, or uses 1024',
    { onChange: [MAP_MEMORY, rule.tighterLimit()], ifNegative: 1_024 },
  ),
  'mapreduce.reduce.memory.mb': int(
    -1,
    'memory per reduce task; -1 derives it from the heap size, or uses 1024',
    { onChange: [REDUCE_MEMORY, rule.tighterLimit()], ifNegative: 1_024 },
  ),
  'mapreduce.map.cpu.vcores': int(1, 'virtual cores per map task'),
  'mapreduce.reduce.cpu.vcores': int(1, 'virtual cores per reduce task'),
  'mapreduce.map.maxattempts': int(4, 'maximum number of attempts per map task', {
    onChange: rule.lessProtection(rule.becomes('1')),
  }),
  'mapreduce.reduce.maxattempts': int(4, 'maximum number of attempts per reduce task', {
    onChange: [rule.allowsMore, rule.lessProtection()],
  }),
  'mapreduce.job.maxtaskfailures.per.tracker': int(
    3,
    'number of task failures after which a job blacklists a node',
  ),
  'yarn.app.mapreduce.am.job.node-blacklisting.enable': bool(
    true,
    'whether a job blacklists nodes on which its tasks fail',
  ),
  'yarn.app.mapreduce.am.job.node-blacklisting.ignore-threshold-node-percent': int(
    33,
    'percentage of blacklisted nodes at which a job ignores its blacklist; -1 means never',
  ),
  'mapreduce.am.max-attempts': int(2, 'maximum number of ApplicationMaster attempts', {
    onChange: rule.lessProtection(rule.becomes('1')),
  }),
  'mapreduce.job.reduces': int(1, 'default number of reduce tasks per job'),
  'mapreduce.job.priority': text(
    'DEFAULT',
    "a job's priority in its queue: a number, or a name such as `HIGH`",
    { onChange: rule.tighterLimit(() => true) },
  ),
  'mapreduce.job.queuename': text('default', 'queue that a job is submitted to'),
  'mapreduce.job.reduce.slowstart.completedmaps': float(
    0.05,
    'fraction of map tasks that must finish before reduce tasks start',
    { safe: [0.05, 1] },
  ),
  'mapreduce.task.timeout': ms(600_000, 'time without progress after which a task is killed', {
    floor: {
      value: 120_000,
      reason:
        'A healthy task reports nothing while it waits for an unresponsive DataNode, which takes over a minute by default.',
      source: `${OWN_ESTIMATE}, from Apache's default of \`dfs.client.socket-timeout\``,
      pauses: ['YarnChild'],
    },
  }),
  'mapreduce.client.submit.file.replication': int(
    10,
    "replication factor of a job's files; only checked against the limits in the client's `hdfs-site.xml`",
    { onChange: rule.jobReplicas },
  ),
  'mapreduce.client.progressmonitor.pollinterval': intMs(
    1_000,
    "interval at which the client polls a job's progress",
  ),
  'mapreduce.jobhistory.address': text('0.0.0.0:10020', 'address of the JobHistoryServer', {
    readBy: ['JobHistoryServer', 'clients'],
  }),
  'mapreduce.jobhistory.keytab': text(undefined, 'Kerberos keytab for the JobHistoryServer', {
    onChange: rule.login,
    readBy: ['JobHistoryServer'],
  }),
  'mapreduce.jobhistory.principal': text(undefined, 'Kerberos principal for the JobHistoryServer', {
    onChange: rule.login,
    readBy: ['JobHistoryServer', 'clients'],
  }),
  'mapreduce.jobhistory.webapp.address': text(
    '0.0.0.0:19888',
    "address of the JobHistoryServer's web UI",
    {
      readBy: ['JobHistoryServer', 'clients'],
    },
  ),
  'mapreduce.jobhistory.done-dir': text(
    '${yarn.app.mapreduce.am.staging-dir}/history/done',
    'HDFS directory where the JobHistoryServer keeps finished jobs',
    {
      onChange: rule.path,
      folder: hdfsFolder('JobHistoryServer', 'files-stay'),
      readBy: ['JobHistoryServer', 'clients'],
    },
  ),
  'mapreduce.jobhistory.intermediate-done-dir': text(
    '${yarn.app.mapreduce.am.staging-dir}/history/done_intermediate',
    'HDFS directory where ApplicationMasters write the history of finished jobs',
    {
      onChange: rule.path,
      folder: hdfsFolder('clients', 'jobs-fail'),
      readBy: ['JobHistoryServer', 'clients'],
    },
  ),
  'mapreduce.jobhistory.move.interval-ms': ms(
    180_000,
    'interval between scans for finished jobs; a query about a job also triggers a scan',
    { readBy: ['JobHistoryServer'] },
  ),
  'mapreduce.map.speculative': bool(true, 'whether slow map tasks are run speculatively', {
    inert: true,
  }),
  'yarn.app.mapreduce.am.command-opts': text(
    '-Xmx1024m',
    "Java options for the ApplicationMaster; `-Xmx` counts toward the container's virtual memory",
    { onChange: [MASTER_MEMORY, rule.passedOn] },
  ),
  'mapred.child.java.opts': text('', 'default Java options for tasks', {
    onChange: rule.passedOn,
  }),
  'mapreduce.job.heap.memory-mb.ratio': float(
    0.8,
    "fraction of a task's memory that is used for its heap",
    { onChange: rule.memory },
  ),
  'mapreduce.job.tags': list('', 'job tags, for filtering with `yarn application -list -appTags`'),
  'mapreduce.map.java.opts': text(
    '',
    "Java options for map tasks; `-Xmx` counts toward the container's virtual memory",
    { onChange: [MAP_MEMORY, rule.passedOn] },
  ),
  'mapreduce.reduce.java.opts': text(
    '',
    "Java options for reduce tasks; `-Xmx` counts toward the container's virtual memory",
    { onChange: [REDUCE_MEMORY, rule.passedOn] },
  ),
});

export const MAPRED_SITE = hadoopSite('mapred-site.xml', mapredKeys, names);

export const HISTORY_SERVER_FILES: RoleFiles = [YARN_SITE, MAPRED_SITE, HDFS_SITE];
/** `ConfigUtil.loadResources` puts the files of YARN after those of MapReduce. */
export const JOB_CLIENT_FILES: RoleFiles = [HDFS_SITE, MAPRED_SITE, YARN_SITE];
