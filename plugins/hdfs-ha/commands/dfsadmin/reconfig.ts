/** `hdfs dfsadmin -reconfig`: makes running daemons reload their configuration files. */

import { javaDate } from '../../../../core/stdlib/java/index.ts';
import {
  describeException,
  FAILED,
  JavaException,
  parseAddress,
  type Remote,
  resultOrException,
} from '../../../hadoop-common/api.ts';
import {
  type KeyChange,
  RECONFIGURATION_PROTOCOL,
  type ReconfigurationProtocol,
} from '../../reconfiguration.ts';
import type { AdminCommand, AdminContext } from './admin.ts';

interface Operation {
  /** Returns the output. @throws JavaException */
  call(daemon: Remote<ReconfigurationProtocol>, address: string): Promise<string>;
  /** The verb in error messages, such as `reconfiguring` in `Node [m1:9867] reconfiguring: …`. */
  readonly activity: string;
  /** The start of the summary line for `livenodes`; undefined if the operation accepts only a single address. */
  readonly summary?: string;
}

const OPERATIONS: Readonly<Record<string, Operation>> = {
  start: {
    async call(daemon, address) {
      await daemon.startReconfiguration({});
      return `Started reconfiguration task on node [${address}].`;
    },
    activity: 'reconfiguring',
    summary: 'Starting of reconfiguration task',
  },
  status: {
    async call(daemon, address) {
      const status = await daemon.getReconfigurationStatus({});
      const head = `Reconfiguring status for node [${address}]:`;
      if (!status) return `${head} no task was found.`;
      const date = javaDate(status.wallMs);
      const times = `${head} started at ${date} and finished at ${date}.`;
      return [times, ...status.changes.map(formatChange)].join('\n');
    },
    activity: 'reloading configuration',
    summary: 'Retrieval of reconfiguration status',
  },
  properties: {
    async call(daemon, address) {
      const keys = await daemon.listReconfigurableProperties({});
      return [`Node [${address}] Reconfigurable properties:`, ...keys].join('\n');
    },
    activity: 'reconfiguration',
  },
};

function formatChange({ key, from, to, error }: KeyChange): string {
  const change = `property ${key}\n\tFrom: "${from}"\n\tTo: "${to}"`;
  return error === null
    ? `SUCCESS: Changed ${change}`
    : `FAILED: Change ${change}\n\tError: ${error}.`;
}

export const reconfig: AdminCommand = {
  arity: [3, 3],
  async run(context, [nodeType = '', address = '', name = '']) {
    const { sys, client } = context;
    if (!Object.hasOwn(OPERATIONS, name)) return sys.fail(FAILED, `Unknown operation: ${name}`);

    const operation = OPERATIONS[name]!;
    const isBulk = address === 'livenodes' && operation.summary !== undefined;
    if (isBulk && nodeType !== 'datanode') {
      return sys.fail(1, 'Only datanode type supports reconfiguration in bulk.');
    }
    if (nodeType !== 'namenode' && nodeType !== 'datanode') {
      return sys.fail(1, `Node type ${nodeType} does not support reconfiguration.`);
    }
    if (!isBulk) return runOn(context, operation, nodeType, address);

    const nodes = await client.namenode.getDatanodeReport({ type: 'LIVE' });
    const codes = await Promise.all(
      nodes.map((node) => runOn(context, operation, nodeType, `${node.address}:${node.ipcPort}`)),
    );
    const failed = codes.filter((code) => code !== 0).length;
    const counts = `successful on ${codes.length - failed} nodes, failed on ${failed} nodes.`;
    sys.print(`${operation.summary} ${counts}`);
    return failed === 0 ? 0 : 1;
  },
};

async function runOn(
  { sys, client }: AdminContext,
  operation: Operation,
  nodeType: string,
  address: string,
) {
  const daemon = client.rpc.proxy<ReconfigurationProtocol>(
    RECONFIGURATION_PROTOCOL,
    parseAddress(address),
    { serverPrincipalKey: `dfs.${nodeType}.kerberos.principal` },
  );
  const output = await resultOrException(() => operation.call(daemon, address));
  if (output instanceof JavaException) {
    return sys.fail(1, `Node [${address}] ${operation.activity}: ${describeException(output)}.`);
  }

  sys.print(output);
  return 0;
}
