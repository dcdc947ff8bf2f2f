/** `KerberosInfo`: the keys that name the principals of both sides of each RPC protocol, and the checks of them. */

import type { System } from '../../../core/plugin/index.ts';
import type { Configuration } from '../conf/configuration.ts';
import { globPattern } from '../glob-pattern.ts';
import { addressOf } from '../ipc/net-utils.ts';
import { principalOnHost } from './auth-to-local.ts';

const NAMENODE = 'dfs.namenode.kerberos.principal';
const DATANODE = 'dfs.datanode.kerberos.principal';
const JOURNALNODE = 'dfs.journalnode.kerberos.principal';
const RESOURCEMANAGER = 'yarn.resourcemanager.principal';
const MASTER = 'hbase.master.kerberos.principal';
const REGIONSERVER = 'hbase.regionserver.kerberos.principal';
/** Tools copy the principal of their target to this key, so only its pattern counts for them. */
const SERVICE_USER = 'hadoop.security.service.user.name.key';

/** By the last part of a protocol's name. Protocols that only tokens may use are not listed. */
const KEYS: Readonly<Record<string, { readonly server: string; readonly client?: string }>> = {
  ClientProtocol: { server: NAMENODE },
  NamenodeProtocol: { server: NAMENODE },
  DatanodeProtocol: { server: NAMENODE, client: DATANODE },
  DatanodeLifelineProtocol: { server: NAMENODE, client: DATANODE },
  ClientDatanodeProtocol: { server: DATANODE },
  InterDatanodeProtocol: { server: DATANODE, client: DATANODE },
  QJournalProtocol: { server: JOURNALNODE, client: NAMENODE },
  InterQJournalProtocol: { server: JOURNALNODE, client: JOURNALNODE },
  ApplicationClientProtocolPB: { server: RESOURCEMANAGER },
  ResourceManagerAdministrationProtocolPB: { server: RESOURCEMANAGER },
  ResourceTrackerPB: { server: RESOURCEMANAGER, client: 'yarn.nodemanager.principal' },
  HSClientProtocolPB: { server: 'mapreduce.jobhistory.principal' },
  MasterService: { server: MASTER },
  RegionServerStatusService: { server: MASTER },
  ClientService: { server: REGIONSERVER },
  AdminService: { server: REGIONSERVER },
  // The real call belongs to `AdminService`.
  ExecuteProcedures: { server: REGIONSERVER },
};

const keysOf = (protocol: string) => KEYS[protocol.slice(protocol.lastIndexOf('.') + 1)];

/** What a client's files say about the principal of a server. */
export interface ExpectedServer {
  /** Such as `nn/_HOST@LAB`; empty if the key is not set. */
  readonly template: string;
  /** A glob that replaces the comparison with `template`. */
  readonly pattern?: string | undefined;
  /** True for HBase, whose servers do not tell their principal. The client asks the KDC for its own guess. */
  readonly isGuessed?: boolean;
}

/** @param serviceKey for protocols that several daemons serve: the key of the principal of this one */
export function expectedServer(
  conf: Configuration,
  protocol: string,
  serviceKey?: string,
): ExpectedServer | undefined {
  const key = serviceKey ?? keysOf(protocol)?.server;
  if (key === undefined) return undefined;

  const template = conf.get(key) ?? '';
  if (key === MASTER || key === REGIONSERVER) {
    const isSecure = conf.get('hbase.security.authentication')?.toLowerCase() === 'kerberos';
    return isSecure ? { template, isGuessed: true } : undefined;
  }

  const pattern = conf.get(`${serviceKey ? SERVICE_USER : key}.pattern`);
  return { template, pattern: pattern ?? (key === NAMENODE && !serviceKey ? '*' : undefined) };
}

/** Why a client rejects a server that calls itself `found`. @param name the expected principal on that host */
export function serverRejection(found: string, name: string, pattern?: string): string | undefined {
  const invalid = `Server has invalid Kerberos principal: ${found}`;
  if (pattern) {
    if (globPattern(pattern).test(found)) return undefined;
    return `${invalid}, doesn't match the pattern: ${pattern}`;
  }
  if (name === '') return "Failed to specify server's Kerberos principal name";
  if (!name.includes('/'))
    return `Kerberos principal name does NOT have the expected hostname part: ${name}`;
  return found === name ? undefined : `${invalid}, expecting: ${name}`;
}

/** The template of the only principal that may use a protocol, which `hadoop.security.authorization` enforces. */
export function expectedClient(conf: Configuration, protocol: string): string | undefined {
  const key = keysOf(protocol)?.client;
  const isEnforced = conf.get('hadoop.security.authorization')?.trim().toLowerCase() === 'true';
  return key !== undefined && isEnforced ? conf.get(key) : undefined;
}

const LOCAL = ['localhost', '127.0.0.1', '0.0.0.0'];

/**
 * Fills `_HOST` in for a peer that calls itself `found`. Hadoop uses the canonical name of `host`, which may be an
 * alias or an address; here any name of that address counts.
 */
export function principalOfPeer(
  sys: System,
  template: string,
  host: string,
  found: string,
): string {
  const [, told = '', realm = ''] = /^[^/@]*\/?([^@]*)(@.*)?$/.exec(found) ?? [];
  const written = LOCAL.includes(host) ? sys.host.name : host;
  const address = told === written.toLowerCase() ? undefined : addressOf(sys, written);
  const isAlias = address !== undefined && address === addressOf(sys, told);
  // A daemon logs in with the default realm if its principal has none.
  const complete = template.endsWith('/_HOST') ? template + realm : template;
  return principalOnHost(complete, isAlias ? told : written);
}
