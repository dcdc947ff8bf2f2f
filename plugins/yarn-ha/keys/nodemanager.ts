/** Keys of the NodeManager. */

import {
  ANY,
  bool,
  className,
  float,
  type HadoopFacts,
  hadoopClasses,
  int,
  keysWith,
  list,
  localFolder,
  ms,
  NO_DAEMON,
  rule,
  seconds,
  text,
} from '../../hadoop-common/api.ts';

const USUAL_FACTS: HadoopFacts = { readBy: ['NodeManager'], reloadedBy: NO_DAEMON };

export const nodeManagerKeys = keysWith(USUAL_FACTS, 'yarn-site.xml', {
  'yarn.nodemanager.hostname': text('0.0.0.0', 'host of the NodeManager', {
    onChange: rule.untried,
    readBy: ['NodeManager', 'JobHistoryServer'],
  }),
  'yarn.nodemanager.address': text(
    '${yarn.nodemanager.hostname}:0',
    'address for containers; port 0 means any free port, so that each start gives another node id',
  ),
  'yarn.nodemanager.keytab': text(
    '/etc/krb5.keytab',
    'key table with which NodeManagers log in to Kerberos',
    { onChange: rule.login },
  ),
  'yarn.nodemanager.principal': text(undefined, 'principal of the NodeManagers: `nm/_HOST@LAB`', {
    onChange: rule.login,
    readBy: ['ResourceManager', 'NodeManager'],
  }),
  'yarn.nodemanager.localizer.address': text(
    '${yarn.nodemanager.hostname}:8040',
    'address of the localizer',
  ),
  'yarn.nodemanager.webapp.address': text(
    '${yarn.nodemanager.hostname}:8042',
    'address of the web pages',
    { readBy: ['NodeManager', 'JobHistoryServer'] },
  ),
  'yarn.nodemanager.resource.memory-mb': int(-1, 'memory for containers in MB; -1 means 8192', {
    onChange: [rule.tighterLimit(), rule.hostCapacity],
    ifNegative: 8_192,
  }),
  'yarn.nodemanager.resource.cpu-vcores': int(-1, 'cores for containers; -1 means 8', {
    onChange: [rule.tighterLimit(), rule.hostCapacity],
    ifNegative: 8,
  }),
  'yarn.nodemanager.local-dirs': list(
    '${hadoop.tmp.dir}/nm-local-dir',
    'folders for the files of containers',
    {
      onChange: [rule.addedDirectories, rule.path],
      folder: localFolder('NodeManager', 'unhealthy'),
    },
  ),
  'yarn.nodemanager.log-dirs': list(
    '${yarn.log.dir}/userlogs',
    'folders for the logs of containers',
    {
      onChange: [rule.addedDirectories, rule.path],
      folder: localFolder('NodeManager', 'unhealthy'),
    },
  ),
  'yarn.nodemanager.aux-services': list(
    '',
    'services for containers; MapReduce needs `mapreduce_shuffle`',
    { onChange: rule.classes, readBy: ['NodeManager', 'clients'] },
  ),
  'yarn.nodemanager.aux-services.mapreduce_shuffle.class': className(
    'org.apache.hadoop.mapred.ShuffleHandler',
    'class of that service',
    { classes: hadoopClasses('mapred', 'ShuffleHandler'), inert: true },
  ),
  'yarn.nodemanager.sleep-delay-before-sigkill.ms': ms(
    250,
    'time between SIGTERM and SIGKILL when a container is stopped',
    { onChange: rule.untried },
  ),
  'yarn.nodemanager.process-kill-wait.ms': ms(
    5_000,
    'part of the time for which a stopping NodeManager waits for its applications',
    { onChange: rule.untried },
  ),
  'yarn.nodemanager.log.retain-seconds': seconds(
    10_800,
    'without log aggregation, how long an application that has ended still delays a stop of the NodeManager',
    { onChange: [rule.allowsMore, rule.tighterLimit()] },
  ),
  'yarn.nodemanager.recovery.enabled': bool(
    false,
    'whether containers survive a NodeManager that is killed, and belong to the next one; its address needs a port',
    { ignoredBy: ['clients'], onChange: rule.lessProtection(), readBy: ['NodeManager', 'clients'] },
  ),
  'yarn.nodemanager.recovery.dir': text(
    '${hadoop.tmp.dir}/yarn-nm-recovery',
    'folder for what the next NodeManager must know',
    { onChange: rule.path, folder: localFolder('NodeManager', 'ends') },
  ),
  'yarn.nodemanager.recovery.supervised': bool(
    false,
    'whether containers also survive a NodeManager that is stopped',
  ),
  'yarn.nodemanager.env-whitelist': list(
    'JAVA_HOME,HADOOP_COMMON_HOME,HADOOP_HDFS_HOME,HADOOP_CONF_DIR,CLASSPATH_PREPEND_DISTCACHE,HADOOP_YARN_HOME,HADOOP_HOME,PATH,LANG,TZ',
    'environment variables that containers inherit',
    { onChange: rule.tighterLimit(rule.losesItem()) },
  ),
  'yarn.nodemanager.disk-health-checker.enable': bool(
    true,
    'whether a node with a full disk gets no containers',
    { onChange: rule.lessProtection() },
  ),
  'yarn.nodemanager.disk-health-checker.interval-ms': ms(
    120_000,
    'time between two looks at the disk',
  ),
  'yarn.nodemanager.disk-health-checker.max-disk-utilization-per-disk-percentage': float(
    90,
    'how full the disk may be, in percent',
    { onChange: rule.fullerDisks() },
  ),
  'yarn.nodemanager.disk-health-checker.min-healthy-disks': float(
    0.25,
    'share of the local folders, and of the log folders, that must be good',
  ),
  'yarn.nodemanager.disk-health-checker.min-free-space-per-disk-mb': int(
    0,
    'how much space must be free',
    { onChange: rule.fullerDisks(rule.raised) },
  ),
  'yarn.nodemanager.health-checker.scripts': list('script', 'names of the health scripts', {
    onChange: rule.untried,
  }),
  'yarn.nodemanager.health-checker.interval-ms': ms(
    600_000,
    'time between two runs of a health script',
    { onChange: rule.untried },
  ),
  'yarn.nodemanager.health-checker.timeout-ms': ms(
    1_200_000,
    'time after which a health script makes its node unhealthy',
    { onChange: rule.untried },
  ),
  'yarn.nodemanager.health-checker.run-before-startup': bool(
    false,
    'whether the NodeManager runs its health script before it registers',
    { onChange: rule.untried },
  ),
  'yarn.nodemanager.health-checker.*.path': text(undefined, 'the health script of this name', {
    onChange: rule.untried,
  }),
  'yarn.nodemanager.health-checker.*.opts': text(
    undefined,
    'its arguments, with commas between them',
    { onChange: rule.untried },
  ),
  'yarn.nodemanager.health-checker.*.interval-ms': ms(undefined, 'its own time between two runs', {
    onChange: rule.untried,
  }),
  'yarn.nodemanager.health-checker.*.timeout-ms': ms(undefined, 'its own time limit', {
    onChange: rule.untried,
  }),
  'yarn.nodemanager.resource.memory.enforced': bool(
    true,
    'whether limits of memory are left to cgroups, which are not modelled; only with `false` does the NodeManager check them',
  ),
  'yarn.nodemanager.vmem-check-enabled': bool(
    true,
    'whether a container is killed whose JVM reserves more virtual memory than it may',
    {
      onChange: [
        rule.tighterLimit(rule.raised),
        rule.harmlessIf(() => true, 'physical memory is still limited'),
      ],
      safe: ANY,
    },
  ),
  'yarn.nodemanager.pmem-check-enabled': bool(true, 'whether memory is limited', { inert: true }),
  'yarn.nodemanager.vmem-pmem-ratio': float(2.1, 'virtual memory for each MB of memory', {
    onChange: [rule.allowsMore, rule.tighterLimit()],
  }),
});
