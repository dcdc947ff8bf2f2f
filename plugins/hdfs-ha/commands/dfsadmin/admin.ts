/** Common parts of the `hdfs dfsadmin` subcommands, some of which run on every NameNode. */

import type { System } from '../../../../core/plugin/index.ts';
import {
  type Configuration,
  describeException,
  JavaException,
  type Remote,
  resultOrException,
  socketAddressText,
} from '../../../hadoop-common/api.ts';
import type { DFSClient } from '../../client/dfs-client.ts';
import type { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { isLogical, nonHaProxy } from '../../client/namenode-proxies.ts';
import { nameNodeRpcAddresses } from '../../nameservices.ts';
import type { ClientProtocol } from '../../protocols/client-protocol.ts';

export interface AdminContext {
  readonly sys: System;
  readonly conf: Configuration;
  readonly fs: DistributedFileSystem;
  readonly client: DFSClient;
}

export interface NameNodeProxy {
  /** `m1/192.168.0.2:9000` */
  readonly name: string;
  readonly proxy: Remote<ClientProtocol>;
}

export interface AdminCommand {
  readonly arity: readonly [min: number, max: number];
  /** The text after `Usage: hdfs dfsadmin `, if it differs from the synopsis in the help. */
  readonly usage?: string;
  run(context: AdminContext, args: readonly string[]): Promise<number | undefined> | Promise<void>;
}

/** `HAUtil.getProxiesForAllNameNodesInNameservice`; undefined for a single NameNode. */
export function allNameNodes({ sys, conf, client }: AdminContext): NameNodeProxy[] | undefined {
  const { authority, rpc } = client;
  if (!isLogical(conf, authority)) return undefined;
  return nameNodeRpcAddresses(conf, authority).map((address) => ({
    name: socketAddressText(sys, address),
    proxy: nonHaProxy(rpc, address),
  }));
}

/** Calls every NameNode of the nameservice. Failures are collected, and thrown after the last call. */
export async function onAllNameNodes<T>(
  context: AdminContext,
  action: string,
  call: (proxy: Remote<ClientProtocol>) => Promise<T>,
  succeeded = (_result: T) => `${action} successful`,
): Promise<void> {
  const { sys, client } = context;
  const nameNodes = allNameNodes(context);
  if (!nameNodes) return sys.print(succeeded(await call(client.namenode)));

  const failures: JavaException[] = [];
  for (const { name, proxy } of nameNodes) {
    const result = await resultOrException(() => call(proxy));
    const hasFailed = result instanceof JavaException;
    sys.print(`${hasFailed ? `${action} failed` : succeeded(result)} for ${name}`);
    if (hasFailed) failures.push(result);
  }
  throwAll(failures);
}

/** `MultipleIOException.createIOException`: a single failure is thrown as it is. */
export function throwAll(failures: readonly JavaException[]): void {
  const [first, ...others] = failures;
  if (!first) return;
  if (others.length === 0) throw first;
  // Hadoop prints a remote stack trace here. Only its leading newline is reproduced.
  const texts = failures.map(
    (failure) => `${describeException(failure)}${failure.remote ? '\n' : ''}`,
  );
  throw new JavaException(
    'org.apache.hadoop.io.MultipleIOException',
    `${failures.length} exceptions [${texts.join(', ')}]`,
  );
}
