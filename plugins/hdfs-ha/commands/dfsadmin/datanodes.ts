/** The subcommands of `hdfs dfsadmin` that act on DataNodes. */

import { assumeBackport, unitIn } from '../../../../core/plugin/internal.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  describeException,
  exceptionOf,
  FAILED,
  isHadoop2,
  JavaException,
  parseAddress,
  readSize,
  resultOrException,
} from '../../../hadoop-common/api.ts';
import type { DFSClient } from '../../client/dfs-client.ts';
import {
  CLIENT_DATANODE_PROTOCOL,
  type ClientDatanodeProtocol,
} from '../../protocols/datanode-protocol.ts';
import type { AdminCommand } from './admin.ts';
import { usageOf } from './help.ts';

function proxyOf({ rpc }: DFSClient, address: string) {
  return rpc.proxy<ClientDatanodeProtocol>(CLIENT_DATANODE_PROTOCOL, parseAddress(address));
}

async function unlessUnreachable<T>(ask: () => Promise<T>): Promise<T> {
  const answer = await resultOrException(ask);
  if (answer instanceof JavaException)
    throw ioError(`Datanode unreachable. ${describeException(answer)}`);
  return answer;
}

const getDatanodeInfo: AdminCommand = {
  arity: [1, 1],
  async run({ sys, client }, [datanode = '']) {
    const proxy = proxyOf(client, datanode);
    const info = await unlessUnreachable(() => proxy.getDatanodeInfo({}));
    sys.print(
      `Uptime: ${info.uptimeSeconds}, Software version: ${info.softwareVersion}, Config version: ${info.configVersion}`,
    );
  },
};

const shutdownDatanode: AdminCommand = {
  arity: [1, 2],
  async run({ sys, client }, [datanode = '', why]) {
    const proxy = proxyOf(client, datanode);
    const forUpgrade = why?.toLowerCase() === 'upgrade';
    if (why !== undefined && !forUpgrade)
      return sys.fail(FAILED, `Usage: hdfs dfsadmin ${usageOf('shutdownDatanode')}`);
    await proxy.shutdownDatanode({ forUpgrade });
    sys.print(`Submitted a shutdown request to datanode ${datanode}`);
  },
};

const setBalancerBandwidth: AdminCommand = {
  arity: [1, 1],
  async run({ sys, client }, [bandwidth = '']) {
    // `DFSAdmin` accepts a unit in 3.0.3, but not in 2.7.7 or 2.10.2.
    const isTooNew = isHadoop2(sys) && !/^[+-]?\d+$/.test(bandwidth);
    if (isTooNew && !assumeBackport(sys, unitIn('-setBalancerBandwidth'))) {
      const usage = 'Usage: hdfs dfsadmin [-setBalancerBandwidth <bandwidth in bytes per second>]';
      return sys.fail(FAILED, `NumberFormatException: For input string: "${bandwidth}"\n${usage}`);
    }

    const bytesPerSecond = readSize(bandwidth);
    if (bytesPerSecond < 0) return sys.fail(FAILED, 'Bandwidth should be a non-negative integer');
    try {
      await client.namenode.setBalancerBandwidth({ bytesPerSecond });
    } catch (error) {
      if (error instanceof JavaException) sys.fail(FAILED, 'Balancer bandwidth is set failed.');
      throw error;
    }
    sys.print(`Balancer bandwidth is set to ${bytesPerSecond}`);
  },
};

const getBalancerBandwidth: AdminCommand = {
  arity: [1, 1],
  async run({ sys, client }, [datanode = '']) {
    const proxy = proxyOf(client, datanode);
    const answer = await unlessUnreachable(() => proxy.getBalancerBandwidth({}));
    sys.print(`Balancer bandwidth is ${answer} bytes per second.`);
  },
};

const refreshNamenodes: AdminCommand = {
  arity: [1, 1],
  usage: '[-refreshNamenodes datanode-host:ipc_port]',
  async run({ client }, [datanode = '']) {
    await proxyOf(client, datanode).refreshNamenodes({});
  },
};

const triggerBlockReport: AdminCommand = {
  arity: [1, 4],
  async run({ sys, client }, args) {
    const words = [...args];
    const at = words.indexOf('-namenode');
    const [, namenode] = at < 0 ? [] : words.splice(at, 2);
    const incremental = words.includes('-incremental');

    const [datanode, ...others] = words.filter((word) => word !== '-incremental');
    if (datanode === undefined) return sys.fail(1, 'You must specify a host:port pair.');
    if (others.length > 0) return sys.fail(1, `Can't understand arguments: ${others.join(' ')}`);

    const error = await exceptionOf(() =>
      proxyOf(client, datanode).triggerBlockReport({
        incremental,
        namenode: namenode === undefined ? null : parseAddress(namenode),
      }),
    );
    if (error) return sys.fail(1, `triggerBlockReport error: ${error.text}`);

    const kind = incremental ? 'an incremental' : 'a full';
    const to = namenode === undefined ? '' : ` to namenode ${namenode}`;
    sys.print(`Triggering ${kind} block report on ${datanode}${to}.`);
  },
};

export const dataNodeCommands = {
  getDatanodeInfo,
  shutdownDatanode,
  setBalancerBandwidth,
  getBalancerBandwidth,
  refreshNamenodes,
  triggerBlockReport,
};
