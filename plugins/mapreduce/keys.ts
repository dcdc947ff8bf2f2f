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
    'where jobs run: on YARN, or in their client',
    { onChange: rule.passedOn, isLocalIfUnset: true },
  ),
  'yarn.app.mapreduce.am.staging-dir': text(
    '/tmp/hadoop-yarn/staging',
    'folder in HDFS for the files of jobs',
    {
      onChange: rule.path,
      folder: hdfsFolder('clients', 'jobs-fail'),
      readBy: ['JobHistoryServer', 'clients'],
    },
  ),
  'yarn.app.mapreduce.am.resource.mb': int(1_536, 'memory of the ApplicationMaster', {
    onChange: [MASTER_MEMORY, rule.tighterLimit()],
  }),
  'yarn.app.mapreduce.am.resource.cpu-vcores': int(1, 'cores of the ApplicationMaster', {
    onChange: rule.tighterLimit(),
  }),
  'yarn.app.mapreduce.am.env': text('', 'environment of the ApplicationMaster', {
    onChange: rule.passedOn,
  }),
  'mapreduce.map.env': text('', 'environment of map tasks', { onChange: rule.passedOn }),
  'mapreduce.reduce.env': text('', 'environment of reduce tasks', { onChange: rule.passedOn }),
  'mapreduce.application.classpath': list(
    '$HADOOP_MAPRED_HOME/share/hadoop/mapreduce/*,$HADOOP_MAPRED_HOME/share/hadoop/mapreduce/lib/*',
    'class path of tasks; without a set HADOOP_MAPRED_HOME the ApplicationMaster is not found',
    { onChange: rule.passedOn },
  ),
  'mapreduce.map.memory.mb': int(
    -1,
    'memory of a map task; -1 means what its heap needs, or 1024',
    { onChange: [MAP_MEMORY, rule.tighterLimit()], ifNegative: 1_024 },
  ),
  'mapreduce.reduce.memory.mb': int(
    -1,
    'memory of a reduce task; -1 means what its heap needs, or 1024',
    { onChange: [REDUCE_MEMORY, rule.tighterLimit()], ifNegative: 1_024 },
  ),
  'mapreduce.map.cpu.vcores': int(1, 'cores of a map task'),
  'mapreduce.reduce.cpu.vcores': int(1, 'cores of a reduce task'),
  'mapreduce.map.maxattempts': int(4, 'attempts of a map task', {
    onChange: rule.lessProtection(rule.becomes('1')),
  }),
  'mapreduce.reduce.maxattempts': int(4, 'attempts of a reduce task', {
    onChange: [rule.allowsMore, rule.lessProtection()],
  }),
  'mapreduce.job.maxtaskfailures.per.tracker': int(
    3,
    'failed tasks after which a job avoids a node',
  ),
  'yarn.app.mapreduce.am.job.node-blacklisting.enable': bool(
    true,
    'whether a job avoids the nodes on which its tasks fail',
  ),
  'yarn.app.mapreduce.am.job.node-blacklisting.ignore-threshold-node-percent': int(
    33,
    'percentage of avoided nodes at which a job uses all again; -1 means never',
  ),
  'mapreduce.am.max-attempts': int(2, 'attempts of the ApplicationMaster', {
    onChange: rule.lessProtection(rule.becomes('1')),
  }),
  'mapreduce.job.reduces': int(1, 'reduce tasks of a job that does not set them'),
  'mapreduce.job.priority': text(
    'DEFAULT',
    'priority of a job in its queue: a number, or a name such as `HIGH`',
    { onChange: rule.tighterLimit(() => true) },
  ),
  'mapreduce.job.queuename': text('default', 'queue of a job'),
  'mapreduce.job.reduce.slowstart.completedmaps': float(
    0.05,
    'part of the maps that must be done before reduce tasks start',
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
  'mapreduce.client.progressmonitor.pollinterval': intMs(
    1_000,
    'time between two lines about the progress of a job',
  ),
  'mapreduce.jobhistory.address': text('0.0.0.0:10020', 'address of the JobHistoryServer', {
    readBy: ['JobHistoryServer', 'clients'],
  }),
  'mapreduce.jobhistory.keytab': text(
    undefined,
    'key table with which the JobHistoryServer logs in to Kerberos',
    { onChange: rule.login, readBy: ['JobHistoryServer'] },
  ),
  'mapreduce.jobhistory.principal': text(undefined, 'principal of the JobHistoryServer', {
    onChange: rule.login,
    readBy: ['JobHistoryServer', 'clients'],
  }),
  'mapreduce.jobhistory.webapp.address': text('0.0.0.0:19888', 'its web pages', {
    readBy: ['JobHistoryServer', 'clients'],
  }),
  'mapreduce.jobhistory.done-dir': text(
    '${yarn.app.mapreduce.am.staging-dir}/history/done',
    'folder in HDFS where it keeps finished jobs',
    {
      onChange: rule.path,
      folder: hdfsFolder('JobHistoryServer', 'files-stay'),
      readBy: ['JobHistoryServer', 'clients'],
    },
  ),
  'mapreduce.jobhistory.intermediate-done-dir': text(
    '${yarn.app.mapreduce.am.staging-dir}/history/done_intermediate',
    'folder in HDFS where ApplicationMasters leave them',
    {
      onChange: rule.path,
      folder: hdfsFolder('clients', 'jobs-fail'),
      readBy: ['JobHistoryServer', 'clients'],
    },
  ),
  'mapreduce.jobhistory.move.interval-ms': ms(
    180_000,
    'time between two searches for finished jobs; a question about a job causes one, too',
    { readBy: ['JobHistoryServer'] },
  ),
  'mapreduce.map.speculative': bool(true, 'whether slow tasks run twice', { inert: true }),
  'yarn.app.mapreduce.am.command-opts': text(
    '-Xmx1024m',
    'options of Java; `-Xmx` counts against the virtual memory of the container',
    { onChange: [MASTER_MEMORY, rule.passedOn] },
  ),
  'mapred.child.java.opts': text('', 'options of Java for tasks that have none of their own', {
    onChange: rule.passedOn,
  }),
  'mapreduce.job.heap.memory-mb.ratio': float(
    0.8,
    'part of the memory of a task that is its heap',
    { onChange: rule.memory },
  ),
  'mapreduce.job.tags': list('', 'tags by which `yarn application -list -appTags` finds the job'),
  'mapreduce.map.java.opts': text(
    '',
    'options of Java; `-Xmx` counts against the virtual memory of the container',
    { onChange: [MAP_MEMORY, rule.passedOn] },
  ),
  'mapreduce.reduce.java.opts': text(
    '',
    'options of Java; `-Xmx` counts against the virtual memory of the container',
    { onChange: [REDUCE_MEMORY, rule.passedOn] },
  ),
});

export const MAPRED_SITE = hadoopSite('mapred-site.xml', mapredKeys, names);

export const HISTORY_SERVER_FILES: RoleFiles = [YARN_SITE, MAPRED_SITE, HDFS_SITE];
/** `ConfigUtil.loadResources` puts the files of YARN after those of MapReduce. */
export const JOB_CLIENT_FILES: RoleFiles = [HDFS_SITE, MAPRED_SITE, YARN_SITE];
