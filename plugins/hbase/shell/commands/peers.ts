/** Commands for replication peers: the clusters that receive this cluster's edits. */

import { JavaException } from '../../../hadoop-common/api.ts';
import type { TableName } from '../../protocols/regions.ts';
import type { ReplicationPeer } from '../../protocols/replication.ts';
import {
  argumentError,
  integer,
  isTrue,
  optionsArgument,
  refuseOptions,
  tableName,
} from '../arguments.ts';
import type { CommandGroup, Shell, ShellCommand } from '../command.ts';
import { javaObject } from '../results.ts';
import { RubyError } from '../ruby/errors.ts';
import { isHash, isList, rubyToString, type Value } from '../ruby/values.ts';

const REFUSED = ['ENDPOINT_CLASSNAME', 'CONFIG', 'DATA', 'SERIAL'];
const COLUMNS = [
  'PEER_ID',
  'CLUSTER_KEY',
  'ENDPOINT_CLASSNAME',
  'STATE',
  'REPLICATE_ALL',
  'NAMESPACES',
  'TABLE_CFS',
  'BANDWIDTH',
  'SERIAL',
];

export const peers: CommandGroup = {
  add_peer: {
    takes: [1, 2],
    about:
      "Send the edits of replicated tables to another cluster, which CLUSTER_KEY names by its quorum,\nport and znode. TABLE_CFS and NAMESPACES choose tables; STATE => 'DISABLED' begins later.",
    examples: [
      `add_peer '1', CLUSTER_KEY => "server1.cie.com:2181:/hbase"`,
      `add_peer '2', CLUSTER_KEY => "zk1,zk2:2181:/hbase", TABLE_CFS => { "t1" => [], "ns:t2" => ["cf1"] }`,
    ],
    async run(shell, id, given?: Value) {
      const options = optionsArgument(given);
      refuseOptions(options, REFUSED);

      if (!options.has('CLUSTER_KEY')) {
        throw argumentError('Either ENDPOINT_CLASSNAME or CLUSTER_KEY must be specified.');
      }

      const isChosen = options.has('TABLE_CFS') || options.has('NAMESPACES');
      const peer: ReplicationPeer = {
        id: rubyToString(id),
        clusterKey: rubyToString(options.get('CLUSTER_KEY') ?? null),
        isEnabled: rubyToString(options.get('STATE') ?? null) !== 'DISABLED',
        replicateAll: !isChosen,
        tableFamilies: familiesOf(options.get('TABLE_CFS')),
        namespaces: textsOf(options.get('NAMESPACES')),
        bandwidth: 0,
      };
      await changePeers(shell, (master) => master.addReplicationPeer({ peer }));
    },
  },
  remove_peer: {
    takes: [1, 1],
    about: 'Stop replicating to a peer, and forget what it has not got yet.',
    examples: ["remove_peer '1'"],
    run: (shell, id) =>
      changePeers(shell, (master) => master.removeReplicationPeer({ id: rubyToString(id) })),
  },
  enable_peer: change('Send edits to a peer again, with all that it has missed.', 1, () => ({
    isEnabled: true,
  })),
  disable_peer: change('Keep the edits for a peer until it is enabled again.', 1, () => ({
    isEnabled: false,
  })),
  set_peer_replicate_all: change(
    'Replicate all tables to a peer, or only chosen ones.',
    2,
    (all) => ({ replicateAll: isTrue(all) }),
  ),
  set_peer_tableCFs: change('Choose the tables and families that a peer gets.', 2, (tables) => ({
    tableFamilies: familiesOf(tables),
  })),
  set_peer_namespaces: change('Choose the namespaces that a peer gets.', 2, (namespaces) => ({
    namespaces: textsOf(namespaces),
  })),
  set_peer_bandwidth: change(
    'Note a limit in bytes per second. It has no effect here.',
    2,
    (bytes) => ({ bandwidth: integer(bytes, 'The bandwidth') }),
  ),
  list_peers: {
    about: 'List the replication peers with what they get.',
    examples: ['list_peers'],
    async run(shell) {
      shell.console.header(...COLUMNS);
      const all = await shell.ask((master) => master.listReplicationPeers({}));
      for (const peer of all) {
        const { id, clusterKey, isEnabled, replicateAll, namespaces, bandwidth } = peer;
        const chosen = replicateAll ? ['', ''] : [namespaces.join(';'), tablesText(peer)];
        const state = isEnabled ? 'ENABLED' : 'DISABLED';
        const cells = [id, clusterKey, '', state, String(replicateAll), ...chosen];
        shell.console.row(...cells, String(bandwidth), 'false');
      }
      shell.console.footer(all.length);
      return javaObject(shell, 'JavaUtil::ArrayList');
    },
  },
  get_peer_config: {
    takes: [1, 1],
    about: 'Show the address of a peer.',
    examples: ["get_peer_config '1'"],
    async run(shell, id) {
      const peer = await shell.ask((master) => master.getReplicationPeer({ id: rubyToString(id) }));
      shell.console.row('Cluster Key', peer.clusterKey);
      return javaObject(shell, 'OrgApacheHadoopHbaseReplication::ReplicationPeerConfig');
    },
  },
  show_peer_tableCFs: {
    takes: [1, 1],
    about: 'Show the tables and families that were chosen for a peer.',
    examples: ["show_peer_tableCFs '1'"],
    async run(shell, id) {
      const peer = await shell.ask((master) => master.getReplicationPeer({ id: rubyToString(id) }));
      shell.console.line(tablesText(peer));
      return tablesText(peer);
    },
  },
};

function change(
  about: string,
  count: number,
  read: (value: Value) => Partial<ReplicationPeer>,
): ShellCommand {
  return {
    takes: [1, count],
    about,
    async run(shell: Shell, id: Value, value: Value = null) {
      const params = { id: rubyToString(id), change: read(value) };
      await changePeers(shell, (master) => master.updateReplicationPeer(params));
    },
  };
}

/** Sends a peer change. Errors omit the Java class, because the real master runs the change as a procedure. */
async function changePeers(shell: Shell, send: Parameters<Shell['ask']>[0]): Promise<void> {
  try {
    await shell.ask(send);
  } catch (error) {
    if (!(error instanceof JavaException) || !error.remote) throw error;
    throw new RubyError('RuntimeError', error.message);
  }
}

/** `{ "t1" => [], "ns:t2" => ["cf1"] }` */
function familiesOf(value: Value | undefined): Readonly<Record<TableName, readonly string[]>> {
  if (value === undefined || value === null) return {};
  if (!isHash(value)) throw argumentError('TABLE_CFS must be a Hash');
  return Object.fromEntries(
    [...value].map(([table, families]) => [tableName(table), textsOf(families)]),
  );
}

function textsOf(value: Value | undefined): readonly string[] {
  if (value === undefined || value === null) return [];
  return isList(value) ? value.map(rubyToString) : [rubyToString(value)];
}

/** `default.t1:f1,f2;ns.t2` */
function tablesText({ tableFamilies }: ReplicationPeer): string {
  const tables = Object.entries(tableFamilies).map(([table, families]) => {
    const name = table.includes(':') ? table.replace(':', '.') : `default.${table}`;
    return families.length === 0 ? name : `${name}:${families.join(',')}`;
  });
  return tables.join(';');
}
