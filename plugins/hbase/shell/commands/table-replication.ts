/** Commands that choose the tables which are replicated, by the attribute `REPLICATION_SCOPE`. */

import { isJava } from '../../../../core/stdlib/java/index.ts';
import { connectionTo } from '../../client/connection.ts';
import { HBASE_EXCEPTION } from '../../protocols/exceptions.ts';
import { isForPeer, type ReplicationPeer } from '../../protocols/replication.ts';
import type { TableDescriptor } from '../../protocols/tables.ts';
import { argumentError, tableName } from '../arguments.ts';
import type { CommandGroup, Shell } from '../command.ts';
import { patternMatcher } from '../results.ts';
import type { Value } from '../ruby/values.ts';

const SCOPE = 'REPLICATION_SCOPE';

export const tableReplication: CommandGroup = {
  enable_table_replication: {
    takes: [1, 1],
    about: 'Replicate all families of a table. Peers that do not have the table get it, empty.',
    examples: ["enable_table_replication 'table_name'"],
    async run(shell, table) {
      const name = tableName(table);
      const admin = await shell.admin();
      const descriptor = await admin.descriptor(name);
      const all = await shell.ask((master) => master.listReplicationPeers({}));
      if (all.length === 0) throw argumentError('Found no peer cluster for replication.');
      const isWanted = (peer: ReplicationPeer): boolean =>
        descriptor.families.some((family) => isForPeer(peer, name, family.name));
      for (const peer of all.filter(isWanted)) await createOn(shell, peer, descriptor);
      await setScope(shell, descriptor, '1');
      shell.console.line(`The replication of table '${name}' successfully enabled`);
    },
  },
  disable_table_replication: {
    takes: [1, 1],
    about: 'Do not replicate a table any more.',
    examples: ["disable_table_replication 'table_name'"],
    async run(shell, table) {
      const name = tableName(table);
      const admin = await shell.admin();
      await setScope(shell, await admin.descriptor(name), '0');
      shell.console.line(`Replication of table '${name}' successfully disabled.`);
    },
  },
  list_replicated_tables: {
    takes: [0, 1],
    about: 'List the families that are replicated.',
    examples: ['list_replicated_tables', "list_replicated_tables 'abc.*'"],
    async run(shell, pattern?: Value) {
      shell.console.header('TABLE:COLUMNFAMILY', 'ReplicationType');
      const tables = await (await shell.admin()).descriptors();
      const matches = patternMatcher(pattern);
      for (const { tableName: name, families } of tables) {
        if (!matches(name)) continue;
        for (const family of families) {
          if (family.values[SCOPE] === '1') shell.console.row(`${name}:${family.name}`, 'GLOBAL');
        }
      }
      shell.console.footer();
    },
  },
};

async function setScope(shell: Shell, before: TableDescriptor, scope: string): Promise<void> {
  const families = before.families.map((family) => ({
    ...family,
    values: { ...family.values, [SCOPE]: scope },
  }));
  const params = { tableName: before.tableName, descriptor: { ...before, families } };
  await shell.change((master) => master.modifyTable(params));
}

/** Creates the table on a peer with the same split keys, unless it exists there. */
async function createOn(
  shell: Shell,
  { clusterKey }: ReplicationPeer,
  descriptor: TableDescriptor,
): Promise<void> {
  const connection = connectionTo(shell.sys, clusterKey);
  const keys = (await shell.connection.admin.regions(descriptor.tableName))
    .map(({ region }) => region.startKey)
    .filter((key) => key !== '');

  try {
    await connection.admin.createTable(descriptor, keys);
  } catch (error) {
    if (!isJava(error, HBASE_EXCEPTION.tableExists)) throw error;
  } finally {
    await connection.close();
  }
}
