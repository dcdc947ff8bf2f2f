/** Warnings about keys that no daemon sees, and about daemons that cannot start. Each has a twin without it. */

import { expect, test } from 'vitest';
import { byRoles, load } from './by-roles.ts';

const MASTER = 'NameNode, DFSZKFailoverController';
const REST = 'QuorumPeerMain, JournalNode, DataNode';
const ONE = byRoles('QuorumPeerMain, NameNode, DataNode, HMaster, HRegionServer, ResourceManager');
const TWO_NAMESERVICES = 'conf: { hdfs-site.xml: { dfs.nameservices: "a,b" } }';

const keyIn = (file: string, key: string) => `${ONE}conf: { ${file}-site.xml: { ${key}: 20 } }`;
const racks = (second: string) =>
  `hosts: { a: { roles: [NameNode, DataNode], rack: /east/r1 }, b: { roles: [DataNode], ${second} } }`;
const release = (version: string) =>
  `${byRoles(MASTER, MASTER, MASTER, REST)}software: { hadoop: ${version} }`;

test.each([
  [
    'conf/wrong-file',
    keyIn('hbase', 'dfs.namenode.handler.count'),
    keyIn('hbase', 'dfs.replication'),
  ],
  ['conf/wrong-file', keyIn('yarn', 'fs.trash.interval'), keyIn('hdfs', 'fs.trash.interval')],
  [
    'conf/wrong-file',
    keyIn('yarn', 'hbase.regionserver.handler.count'),
    keyIn('hbase', 'hbase.regionserver.handler.count'),
  ],
  ['conf/not-modelled', keyIn('core', 'fs.du.interval'), keyIn('core', 'hadoop.zk.num-retries')],
  ['hdfs-ha/too-many-namenodes', release('2.7.7'), release('3.3.6')],
  [
    'hdfs-ha/controller-without-standby',
    byRoles(MASTER, MASTER, MASTER, REST) + TWO_NAMESERVICES,
    byRoles(MASTER, MASTER, 'NameNode', REST) + TWO_NAMESERVICES,
  ],
  [
    'hdfs-ha/secondary-with-standby',
    byRoles(MASTER, MASTER, `${REST}, SecondaryNameNode`),
    byRoles(MASTER, MASTER, 'NameNode', `${REST}, SecondaryNameNode`) + TWO_NAMESERVICES,
  ],
  ['hdfs-ha/rack-depths', racks('rack: /r2'), racks('rack: /west/r2')],
  ['hdfs-ha/rack-depths', racks(''), racks('rack: /east/r1')],
])(
  'the warning %s is given for a broken cluster but not for its valid twin (case %#)',
  async (code, wrong, right) => {
    const countIn = async (text: string) => {
      const { problems, warnings } = await load(text);
      expect(problems).toEqual([]);
      return warnings.filter((warning) => warning.code === code).length;
    };
    expect([await countIn(wrong), await countIn(right)]).toEqual([1, 0]);
  },
);
