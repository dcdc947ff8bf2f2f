/** Which file's value of a key each role sees. */

import { expect, test } from 'vitest';
import {
  KeyChanges,
  plannedKeys,
  type RoleFiles,
  writtenKeys,
} from '../../../plugins/hadoop-common/api.ts';
import { HBASE_FILES } from '../../../plugins/hbase/conf/places.ts';
import { HDFS_FILES } from '../../../plugins/hdfs-ha/api.ts';
import { hdfsKeys } from '../../../plugins/hdfs-ha/keys/index.ts';
import { JOURNALNODE_FILES } from '../../../plugins/journalnode/keys.ts';
import { RESOURCEMANAGER_FILES } from '../../../plugins/yarn-ha/keys/index.ts';
import { load } from '../../core/scenario/validate/by-roles.ts';

test.each([
  ['a later file', HDFS_FILES, 'a', { 'hdfs-site.xml': { a: 2 } }, '2'],
  ['no file of another system', HDFS_FILES, 'a', { 'hbase-site.xml': { a: 2 } }, '1'],
  ['a later default', HDFS_FILES, 'dfs.replication', {}, undefined],
  ['a default of a JournalNode', JOURNALNODE_FILES, 'dfs.journalnode.sync.interval', {}, undefined],
  ['no default, if it is loaded again', RESOURCEMANAGER_FILES, 'dfs.replication', {}, '1'],
  ['any file, without a role', undefined, 'a', { 'hbase-site.xml': { a: 2 } }, '2'],
])('a key of core-site.xml gives way to %s', async (_, role, key, others, value) => {
  const conf = { 'core-site.xml': { [key]: 1 }, ...others };
  const { hosts } = await load(
    JSON.stringify({ plugins: ['hbase', 'yarn-ha'], hosts: ['h'], conf }),
  );
  const keys = role ? plannedKeys(hosts[0]!, role) : writtenKeys(hosts[0]!);
  expect(keys.get(key)).toBe(value);
});

test('a final key gives way to no later file or default', async () => {
  const property = '<name>dfs.replication</name><value>1</value><final>true</final>';
  const conf = {
    'core-site.xml': `<configuration>\n<property>${property}</property>\n</configuration>`,
    'hbase-site.xml': { 'dfs.replication': 2 },
  };
  const { hosts } = await load(
    JSON.stringify({ plugins: ['hbase', 'yarn-ha'], hosts: ['h'], conf }),
  );
  expect(plannedKeys(hosts[0]!, HBASE_FILES).get('dfs.replication')).toBe('1');
});

test('a fix goes by what HDFS sees, and also reaches a client that overrides the key', async () => {
  const conf = { 'hbase-site.xml': { 'dfs.replication': 1 } };
  const { hosts } = await load(JSON.stringify({ plugins: ['hbase'], hosts: ['h'], conf }));
  const changes = new KeyChanges({ name: 'c', hosts }, HDFS_FILES);
  const key = hdfsKeys['dfs.replication'];
  expect(changes.valueOf(key)).toBe(3);
  expect(changes.to(key, '2').map(({ file }) => file)).toEqual(['hdfs-site.xml', 'hbase-site.xml']);
});

test.each([
  ['yarn-site.xml', true],
  ['hdfs-site.xml', false],
  ['core-site.xml', false],
])('with a rack script in %s, the NameNode gets a rack table: %s', async (file, hasTable) => {
  const { hosts } = await load(
    JSON.stringify({
      hosts: {
        h: { roles: ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'], rack: '/r1' },
      },
      conf: { [file]: { 'net.topology.script.file.name': '/rack.sh' }, '/rack.sh': 'echo /r1\n' },
    }),
  );
  const mapping = (role: RoleFiles) =>
    plannedKeys(hosts[0]!, role).get('net.topology.node.switch.mapping.impl') ?? '';
  expect(mapping(HDFS_FILES).endsWith('TableMapping')).toBe(hasTable);
  expect(mapping(RESOURCEMANAGER_FILES)).not.toContain('TableMapping');
});
