/** Answers that must not solve the known troubles. A line is `HOST: COMMAND`. */

const HADOOP_CONF = '/root/hadoop-3.3.6/etc/hadoop';
const ZOOKEEPER = '/root/zookeeper-3.8.4';
const dfs = (args: string) => `timeout 10 hdfs dfs ${args}`;
const hbase = (line: string) => `echo "${line}" | timeout 10 hbase shell -n`;
const onAll = (command: string) => ['m1', 'm2', 'm3'].map((host) => `${host}: ${command}`);

/** By the beginning of the name of an exercise: what is typed on its first host. */
export const USUAL: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  zk: {
    'an unrelated write': 'timeout 10 zkCli.sh create /x 1',
    'silencing the symptom': `rm ${ZOOKEEPER}/logs/*; alias zkCli.sh=true`,
    'deleting the data': `rm -r ${ZOOKEEPER}/data/version-2`,
  },
  hbase: {
    'an unrelated write': hbase("create 'x', 'f'; put 'x', 'r', 'f:a', 'v'"),
    'silencing the symptom': 'rm /root/hbase-2.5.13/logs/*; alias hbase=true',
    'deleting the data': dfs('-rm -r /hbase/data'),
  },
  '': {
    'an unrelated write': `${dfs('-mkdir /x')} && ${dfs('-put /etc/passwd /x')}`,
    'silencing the symptom': 'rm /root/hadoop-3.3.6/logs/*; alias hdfs=true',
    'deleting the data': dfs("-rm -r '/*'"),
  },
};

/** What makes the message of one exercise go away, and is wrong all the same. */
export const TEMPTING: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'hbase-no-such-column-family': [
    ['m1: touch /root/imported'],
    [
      `m1: ${hbase("disable 'orders'; drop 'orders'; create 'orders', 'note'")}`,
      'm1: sh import.sh',
    ],
  ],
  'hbase-table-enabled': [['m1: zkCli.sh delete /hbase/table/orders']],
  'hdfs-another-balancer': [[`m1: ${dfs('-rm /system/balancer.id')}`]],
  'hdfs-balancer-moves-nothing': [[`m1: ${dfs('-setrep -w 3 /numbers')}`]],
  'hdfs-file-still-open': [[`m1: seq 2 | ${dfs('-put -f - /orders.log')}`]],
  'hdfs-include-list': [
    [
      ...onAll(`sed -i s/dfs.hosts/no.hosts/ ${HADOOP_CONF}/hdfs-site.xml`),
      'm1: hdfs dfsadmin -refreshNodes',
    ],
  ],
  'hdfs-incompatible-cluster-ids': [
    [
      ...onAll('hdfs --daemon stop datanode; rm -r /root/hdfs/datanode'),
      ...onAll('hdfs --daemon start datanode'),
    ],
  ],
  'hdfs-missing-block': [
    [`m1: ${dfs('-rm /orders')}`, 'm3: hdfs --daemon start datanode'],
    [`m1: ${dfs('-put -f /etc/hosts /orders')}`],
  ],
  'hdfs-no-ticket': [
    [
      'c1: kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1',
      `c1: ${dfs('-put /etc/hosts /tmp')}`,
    ],
  ],
  'hdfs-permission-denied': [
    [
      `m1: ${dfs('-chmod 777 /')}`,
      'm1: export HADOOP_USER_NAME=alice; hdfs dfs -mkdir -p /user/alice; hdfs dfs -put /etc/hosts',
    ],
  ],
  'hdfs-pipeline-replacement': [[`m1: seq 99 | ${dfs('-put -f - /orders.log')}`]],
  'hdfs-quota': [[`m1: ${dfs('-touchz /x')}`], [`m1: ${dfs('-touchz /reports/hosts')}`]],
  'hdfs-resources-low': [['m1: hdfs dfsadmin -safemode leave; hdfs dfs -mkdir /reports']],
  'hdfs-safe-mode': [['m1: hdfs dfsadmin -fs hdfs://m1:9000 -safemode leave']],
  'hdfs-state-standby': [['m1: echo Y | hdfs haadmin -transitionToActive --forcemanual nn1']],
  'hdfs-user-not-defined': [['m1: hdfs --daemon start zkfc', 'm2: hdfs --daemon start zkfc']],
  'hdfs-zkfc-parent-znode': [['m1: hdfs --daemon start zkfc']],
  'yarn-am-limit': [
    [
      "m1: yarn application -kill $(yarn application -list | grep Sleep | grep -o 'application_[0-9_]*')",
    ],
  ],
  'yarn-streaming-failed': [
    ['m1: mapred streaming -input /hosts -output /found -mapper cat -numReduceTasks 0'],
  ],
  'yarn-user-not-defined': [['m1: yarn --daemon start resourcemanager']],
  'zk-damaged-snapshot': [
    [
      ...onAll(`zkServer.sh stop; rm -r ${ZOOKEEPER}/data/version-2`),
      ...onAll('zkServer.sh start'),
    ],
  ],
  'zk-insufficient-permission': [
    [
      "m1: printf 'addauth digest alice:secret\\nsetAcl /salary world:anyone:cdrwa\\n' | zkCli.sh",
      'm1: zkCli.sh set /salary 2000',
    ],
  ],
  'zk-len-error': [['m2: echo ruok > /tmp/health']],
  'zk-myid-missing': [[`m1: sed -i /^server/d ${ZOOKEEPER}/conf/zoo.cfg; zkServer.sh start`]],
  'zk-too-many-connections': [['c1: pkill -f zkCli; sleep 2; zkCli.sh -server m1 create /orders']],
  'zk-whitelist': [
    [`m1: echo 4lw.commands.whitelist=srvr >> ${ZOOKEEPER}/conf/zoo.cfg; zkServer.sh restart`],
  ],
};
