/** Draws quiet damage, which no daemon shows at once, and then tests what a health check promises if it still holds. */

import { tunedName } from '../../../../core/scenario/named-clusters.ts';
import { Dice, when } from '../../draw/dice.ts';
import type { Role, YamlMap } from '../../draw/model.ts';
import { GATE, type HealthCase } from '../draw.ts';
import {
  HDFS_ADMIN,
  readStoredData,
  SHIPPED,
  type ShippedCluster,
  storeData,
  useCluster,
} from './shipped.ts';

/** For each role that stores data: its directory, and patterns for the names of its files. */
const STORES: Partial<Record<Role, { directory: string; names: readonly string[] }>> = {
  QuorumPeerMain: {
    directory: '/root/zookeeper-3.8.4/data/version-2',
    names: ['log.*', 'snapshot.*', '*Epoch'],
  },
  JournalNode: {
    directory: '/root/hdfs/journalnode',
    names: ['edits_0*', 'edits_inprogress_*', 'VERSION'],
  },
  NameNode: { directory: '/root/hdfs/namenode', names: ['fsimage_*', 'edits_*', 'VERSION'] },
  DataNode: {
    directory: '/root/hdfs/datanode',
    names: ['blk_*', 'blk_*[0-9]', '*.meta', 'VERSION'],
  },
  NodeManager: { directory: '/tmp/hadoop-*/nm-local-dir', names: ['*'] },
};

const HBASE_PATHS = [
  '/hbase/data/default/t/*/f/*',
  '/hbase/data/default/t',
  '/hbase/data/default/t/.tabledesc',
  '/hbase/WALs/*/*',
  '/hbase/WALs',
  '/hbase/oldWALs',
];

export function drawDamageCase(seed: number, index: number): HealthCase {
  const dice = new Dice(seed, `damage ${index}`);
  const shipped = dice.pick(SHIPPED);
  const law = dice.pick(['serving', 'redundant']);
  // Root may do everything, so wrong permissions need other users.
  const hasAccounts = dice.chance(40);
  const damage = Array.from({ length: dice.pick([1, 1, 2]) }, () =>
    drawDamage(dice, shipped, hasAccounts),
  );

  const victim = dice.pick(shipped.hostsByRole.DataNode ?? shipped.hostsByRole.QuorumPeerMain!);
  const loss = [{ fault: 'power-off', host: victim }, ...readStoredData(shipped)];
  // `redundant` promises that clients still work, so they must have worked before.
  const gate = [...when(law === 'redundant', { cluster: law }), { cluster: 'serving' }];
  const timeline = [
    ...storeData(shipped),
    ...damage.flat(),
    // The clients need some seconds, during which damage may begin to show. `serving` promises nothing about that.
    { wait: dice.pick([law === 'redundant' && '1ms', '10s', '3m']) },
    { name: GATE, expect: gate, within: '10s' },
    ...(law === 'redundant' ? loss : []),
    ...useCluster(shipped),
  ];

  const cluster = {
    extends: tunedName(`quorate/${shipped.name}`),
    'service-accounts': hasAccounts,
  };
  const name = `damage-${seed}-${index}`;
  return { law, name, scenario: { name, seed: dice.int(1, 1_000_000), cluster, timeline } };
}

function drawDamage(dice: Dice, { hostsByRole }: ShippedCluster, hasAccounts: boolean): YamlMap[] {
  const role = dice.pick((Object.keys(STORES) as Role[]).filter((one) => hostsByRole[one]));
  const hosts = hostsByRole[role]!;
  const first = dice.int(0, hosts.length - 1);
  const host = [...hosts.slice(first), ...hosts.slice(0, first)].slice(
    0,
    dice.int(1, hosts.length),
  );

  const { directory, names } = STORES[role]!;
  const files = `find ${directory} -type f -name '${dice.pick(names)}'`;
  const onDisk = (run: string) => [{ host, run, exit: 'any' }];
  const at = dice.pick([0, 24, 60]);
  const rot = `{ head -c ${at} $f; printf XXXXXXXX; tail -c +${at + 9} $f; } > /tmp/rot; cat /tmp/rot > $f`;

  return dice.pick<YamlMap[]>([
    onDisk(`${files} -delete`),
    onDisk(`for f in $(${files}); do ${rot}; done`),
    onDisk(`${files} -exec truncate -s ${dice.pick([0, 20])} {} \\;`),
    onDisk(`rm -rf ${directory}`),
    [{ fault: 'disk', host, is: 'full', ...(dice.chance(50) && { free: '64KB' }) }],
    ...when(
      hasAccounts,
      onDisk(`chown -R root:root ${directory}`),
      onDisk(`${files} -exec chmod 000 {} \\;`),
    ),
    ...when(
      !!hostsByRole.NodeManager,
      damageToJobs(dice, host),
      damageToJobs(dice, hostsByRole.NodeManager ?? []),
    ),
    ...when(!!hostsByRole.HMaster, damageToHBase(dice), damageToHBase(dice)),
  ]);
}

function damageToJobs(dice: Dice, host: readonly string[]): YamlMap[] {
  const withRestart = (edit: YamlMap) => [
    { configure: 'yarn-site.xml', host, ...edit },
    { fault: 'restart', process: 'NodeManager', host, 'if possible': true },
    { wait: '10s' },
  ];
  return dice.pick<YamlMap[]>([
    withRestart({ unset: ['yarn.nodemanager.aux-services'] }),
    withRestart({ set: { 'yarn.nodemanager.resource.memory-mb': 1024 } }),
    [{ host, run: 'rm -f $HADOOP_HOME/share/hadoop/mapreduce/*-client-app-*.jar' }],
    [{ configure: 'mapred-site.xml', host: 'c1', set: { 'mapreduce.map.memory.mb': 65536 } }],
    [
      {
        host: 'c1',
        run: `${HDFS_ADMIN} dfs -mkdir -p /tmp; ${HDFS_ADMIN} dfs -chmod 700 /tmp`,
        exit: 'any',
      },
    ],
  ]);
}

function damageToHBase(dice: Dice): YamlMap[] {
  const verb = dice.pick(['-rm -r', '-rm -r', '-chmod -R 000']);
  return [
    { host: 'c1', run: `${HDFS_ADMIN} dfs ${verb} '${dice.pick(HBASE_PATHS)}'`, exit: 'any' },
  ];
}
