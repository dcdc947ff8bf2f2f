/** Validates a reconfig and computes its membership. The order of checks decides the error. */

import { javaLong } from '../../stdlib/java/index.ts';
import { Code } from '../protocol/codes.ts';
import { encodeUtf8, JuteReader } from '../protocol/jute.ts';
import { Op, Perm } from '../protocol/opcodes.ts';
import { ReconfigRequest } from '../protocol/requests.ts';
import type { SetDataTxn } from '../protocol/txn.ts';
import { type QuorumVerifier, quorumVerifier, verifierFromText } from '../quorum-verifier.ts';
import { ConfigError } from '../zoo-cfg/config-error.ts';
import type { ServerSpec } from '../zoo-cfg/quorum-config.ts';
import { allowsSeveralAddresses, parseServerLine } from '../zoo-cfg/server-line.ts';
import type { PrepContext } from './prep-context.ts';
import { KeeperError } from './request.ts';

const CONFIG_NODE = '/zookeeper/config';

/** Whether a quorum of the given membership is in sync with the leader. */
export type QuorumCheck = (verifier: QuorumVerifier) => boolean;

/** @throws KeeperError with the error for the client; JuteError for an invalid request */
export function prepareReconfig(
  context: PrepContext,
  isQuorumSynced: QuorumCheck | undefined,
  body: Uint8Array,
): SetDataTxn {
  const { membership, config } = context.parts;
  const { reconfigEnabled, standaloneEnabled } = config;
  const request = ReconfigRequest.read(new JuteReader(body));
  if (!reconfigEnabled) throw new KeeperError(Code.reconfigDisabled);

  context.checkSession();
  if (membership === undefined) throw new KeeperError(Code.unimplemented);

  const { lastSeen, current } = membership;
  if (lastSeen.version !== current.version) throw new KeeperError(Code.reconfigInProgress);

  const { curConfigId } = request;
  if (curConfigId !== -1n && curConfigId !== lastSeen.version) {
    throw new KeeperError(Code.badVersion);
  }

  const { zxid, time } = context.header;
  const allowsSeveral = allowsSeveralAddresses(config.jvmProperties);
  const verifier = nextMembership(request, lastSeen, standaloneEnabled, allowsSeveral).withVersion(
    zxid,
  );
  if (verifier.voters.length < (standaloneEnabled ? 2 : 1)) {
    throw new KeeperError(Code.badArguments);
  }
  if (!isQuorumSynced?.(verifier)) throw new KeeperError(Code.newConfigNoQuorum);

  context.requirePermission(context.requireNode(CONFIG_NODE).acl, Perm.write);
  const data = encodeUtf8(verifier.text);
  context.draft.change(CONFIG_NODE, { data, stat: { version: -1, mtime: time, mzxid: zxid } });
  return { type: Op.reconfig, path: CONFIG_NODE, data, version: -1 };
}

function nextMembership(
  request: ReconfigRequest,
  lastSeen: QuorumVerifier,
  standaloneEnabled: boolean,
  allowsSeveral: boolean,
): QuorumVerifier {
  const { newMembers, joiningServers, leavingServers } = request;
  try {
    if (newMembers !== null) {
      return verifierFromText(newMembers.replaceAll(',', '\n'), standaloneEnabled, allowsSeveral);
    }
    if (lastSeen.isHierarchical) throw new KeeperError(Code.badArguments);
    return incremental(
      lastSeen,
      splitList(joiningServers, ','),
      splitList(leavingServers, ','),
      allowsSeveral,
    );
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    // The real server reports a ConfigException as BadArguments, but a wrapped exception as MarshallingError.
    throw new KeeperError(error.wrapped ? Code.marshallingError : Code.badArguments);
  }
}

function incremental(
  lastSeen: QuorumVerifier,
  joining: readonly string[],
  leaving: readonly string[],
  allowsSeveral: boolean,
): QuorumVerifier {
  const servers = new Map(lastSeen.servers.map((server) => [server.sid, server]));
  for (const text of leaving) servers.delete(sidOf(text));

  for (const joiner of joining) {
    const [key, value, ...more] = splitList(joiner, '=');
    if (key === undefined || value === undefined || more.length > 0) {
      throw new KeeperError(Code.badArguments);
    }

    const server = parseServerLine(
      sidOf(key.slice(key.lastIndexOf('.') + 1)),
      value,
      allowsSeveral,
    );
    if (server.clientPort === undefined) throw new KeeperError(Code.badArguments);

    servers.delete(server.sid);
    if ([...servers.values()].some((other) => sharesAddress(server, other)))
      throw new KeeperError(Code.badArguments);

    servers.set(server.sid, server);
  }

  return quorumVerifier({ servers: [...servers.values()].sort((a, b) => a.sid - b.sid) });
}

/** Splits a list, trims its items and drops empty ones. */
function splitList(text: string | null, separator: string): string[] {
  return (text ?? '')
    .split(separator)
    .map((part) => part.trim())
    .filter((part) => part !== '');
}

/** Parses a server id. An invalid number is a marshalling error, as in the real server. */
function sidOf(text: string): number {
  const sid = javaLong(text);
  if (sid === undefined) throw new KeeperError(Code.marshallingError);
  return sid;
}

/** Whether two servers share an address. Wildcard and loopback addresses do not count. */
function sharesAddress(a: ServerSpec, b: ServerSpec): boolean {
  const taken = new Set(addressesOf(b));
  return addressesOf(a).some((address) => taken.has(address));
}

function addressesOf({ host, quorumPort, electionPort, clientAddress, clientPort }: ServerSpec) {
  const client = clientAddress ?? '0.0.0.0';
  const endpoints: [string, number | undefined][] = [
    [host, quorumPort],
    [host, electionPort],
    [client, clientPort],
  ];
  return endpoints
    .filter(([name, port]) => port !== undefined && !/^(0\.0\.0\.0|::|localhost$|127\.)/.test(name))
    .map(([name, port]) => `${name}:${port}`);
}
