/** Gets and cancels delegation tokens, as `DFSClient` does. */

import {
  formatTokenIdentifier,
  parseAddress,
  type Token,
  tokenFor,
} from '../../hadoop-common/api.ts';
import type { DFSClient } from './dfs-client.ts';

const LOGGER = 'hdfs.DFSClient';

/** Undefined without Kerberos. @throws JavaException */
export async function getDelegationToken(
  client: DFSClient,
  renewer: string,
): Promise<Token | undefined> {
  const identifier = await client.namenode.getDelegationToken({ renewer });
  if (!identifier) return undefined;
  const service = serviceOf(client);
  client.log.info(LOGGER, `Created ${formatTokenIdentifier(identifier)} on ${service}`);
  return tokenFor(identifier, service);
}

/** @throws JavaException */
export async function cancelToken({ log, namenode }: DFSClient, token: Token): Promise<void> {
  log.info(LOGGER, `Cancelling ${formatTokenIdentifier(token.identifier)} on ${token.service}`);
  await namenode.cancelDelegationToken({ identifier: token.identifier });
}

/** The token's service field: `ha-hdfs:hdfs-cluster`, or the NameNode's address without HA. */
function serviceOf({ authority, sys }: DFSClient): string {
  if (!authority.includes(':')) return `ha-hdfs:${authority}`;
  const { host, port } = parseAddress(authority);
  return `${sys.net.resolve(host)}:${port}`;
}
