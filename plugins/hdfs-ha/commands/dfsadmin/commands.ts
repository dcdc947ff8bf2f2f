/** The modelled subcommands of `hdfs dfsadmin`. */

import {
  DEFAULT_RACK,
  exceptionOf,
  FAILED,
  JAVA,
  type JavaException,
} from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { ADMIN_STATES, type DatanodeInfo } from '../../protocols/blocks.ts';
import type { ClientProtocol } from '../../protocols/client-protocol.ts';
import { absolutePath } from '../fs/path-data.ts';
import { type AdminCommand, allNameNodes, onAllNameNodes, throwAll } from './admin.ts';
import { dataNodeCommands } from './datanodes.ts';
import { fetchImage } from './fetch-image.ts';
import { helpOf } from './help.ts';
import { quotaCommands } from './quotas.ts';
import { reconfig } from './reconfig.ts';
import { report } from './report.ts';
import { rollingUpgrade } from './rolling-upgrade.ts';
import { safemode } from './safemode.ts';

/** `-beforeShutdown` saves no checkpoint if the last one is less than this many checkpoint periods old. */
const WINDOW_PERIODS = 3;

const saveNamespace: AdminCommand = {
  arity: [0, 1],
  async run(context, [option]) {
    const { conf, sys } = context;
    const isShutdown = option === '-beforeShutdown';
    const periodMs = conf.read(hdfsKeys['dfs.namenode.checkpoint.period']);
    const timeWindow = isShutdown ? (periodMs / 1000) * WINDOW_PERIODS : 0;
    const txGap = isShutdown
      ? conf.read(hdfsKeys['dfs.namenode.checkpoint.txns']) * WINDOW_PERIODS
      : 0;

    if (isShutdown) {
      sys.print(
        `Do checkpoint if necessary before stopping namenode. The time window is ${timeWindow} seconds, and the transaction gap is ${txGap}`,
      );
    }

    await onAllNameNodes(
      context,
      'Save namespace',
      (proxy) => proxy.saveNamespace({ timeWindow, txGap }),
      (saved) => (saved ? 'Save namespace successful' : 'No extra checkpoint was needed'),
    );
  },
};

const rollEdits: AdminCommand = {
  arity: [0, 0],
  async run({ sys, client }) {
    const txid = await client.namenode.rollEdits({});
    sys.print(`Successfully rolled edit logs.\nNew segment starts at txid ${txid}`);
  },
};

const restoreFailedStorage: AdminCommand = {
  arity: [1, 1],
  usage: '[-restoreFailedStorage true|false|check ]',
  async run(context, [arg]) {
    if (arg !== 'true' && arg !== 'false' && arg !== 'check') {
      return context.sys.fail(FAILED, 'restoreFailedStorage valid args are true|false|check');
    }
    await onAllNameNodes(
      context,
      'restoreFailedStorage',
      (proxy) => proxy.restoreFailedStorage({ arg }),
      (isSet) => `restoreFailedStorage is set to ${isSet}`,
    );
  },
};

const metasave: AdminCommand = {
  arity: [1, 1],
  async run(context, [filename = '']) {
    const { sys, client } = context;
    const created = `Created metasave file ${filename} in the log directory of namenode`;
    const failures: JavaException[] = [];

    const nameNodes = allNameNodes(context);
    if (!nameNodes) {
      await client.namenode.metaSave({ filename });
      sys.print(`${created} ${context.fs.uri}`);
    }

    for (const { name, proxy } of nameNodes ?? []) {
      const error = await exceptionOf(() => proxy.metaSave({ filename }));
      if (error?.javaClass === JAVA.standby) {
        sys.print('Skip Standby NameNode, since it cannot perform metasave operation');
        continue;
      }
      if (error?.remote) throw error;
      sys.print(`${created} ${name}${error ? ' failed' : ''}`);
      if (error) failures.push(error);
    }
    throwAll(failures);
  },
};

const printTopology: AdminCommand = {
  arity: [0, 0],
  async run({ sys, client }) {
    const nodes = await client.namenode.getDatanodeReport({ type: 'ALL' });
    if (nodes.length === 0) sys.print('');
    const rackOf = ({ rack = DEFAULT_RACK }: DatanodeInfo) => rack;
    for (const rack of [...new Set(nodes.map(rackOf))].sort()) {
      sys.print(`Rack: ${rack}`);
      const inRack = nodes.filter((node) => rackOf(node) === rack);
      for (const line of inRack.map(inTopology).sort()) sys.print(line);
      sys.print('');
    }
  },
};

function inTopology({ address, xferPort, hostName, adminState }: DatanodeInfo): string {
  return `   ${address}:${xferPort} (${hostName}) ${ADMIN_STATES[adminState]}`;
}

function snapshotSwitch(method: 'allowSnapshot' | 'disallowSnapshot', verb: string): AdminCommand {
  return {
    arity: [1, 1],
    async run({ sys, fs, client }, [directory = '']) {
      await client.namenode[method]({ src: absolutePath(fs, directory) });
      sys.print(`${verb} snapshot on ${directory} succeeded`);
    },
  };
}

type PlainMethod = Extract<keyof ClientProtocol, `refresh${string}` | 'finalizeUpgrade'>;

/** A subcommand without arguments. @param action how its messages begin */
function onEachNameNode(action: string, method: PlainMethod): AdminCommand {
  return {
    arity: [0, 0],
    run: (context) => onAllNameNodes(context, action, (proxy) => proxy[method]({})),
  };
}

export const ADMIN_COMMANDS: Readonly<Record<string, AdminCommand>> = {
  report,
  safemode,
  saveNamespace,
  rollEdits,
  restoreFailedStorage,
  refreshNodes: onEachNameNode('Refresh nodes', 'refreshNodes'),
  refreshServiceAcl: onEachNameNode('Refresh service acl', 'refreshServiceAcl'),
  refreshUserToGroupsMappings: onEachNameNode(
    'Refresh user to groups mapping',
    'refreshUserToGroupsMappings',
  ),
  refreshSuperUserGroupsConfiguration: onEachNameNode(
    'Refresh super user groups configuration',
    'refreshSuperUserGroupsConfiguration',
  ),
  reconfig,
  fetchImage,
  finalizeUpgrade: onEachNameNode('Finalize upgrade', 'finalizeUpgrade'),
  rollingUpgrade,
  metasave,
  printTopology,
  allowSnapshot: snapshotSwitch('allowSnapshot', 'Allowing'),
  disallowSnapshot: snapshotSwitch('disallowSnapshot', 'Disallowing'),
  ...dataNodeCommands,
  ...quotaCommands,
  help: { arity: [0, 1], run: async ({ sys }, [name]) => sys.stdout.write(helpOf(name)) },
};
