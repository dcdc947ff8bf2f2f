/** The principals that may fetch edits and images with Kerberos, according to the files of the host that serves them. */

import type { System } from '../../../core/plugin/index.ts';
import {
  type Configuration,
  parseAddress,
  principalOfPeer,
  readList,
} from '../../hadoop-common/api.ts';

/** Whether it is the principal of a configured NameNode or of the SecondaryNameNode (`DFSUtil.getAllNnPrincipals`). */
export function isNameNodePrincipal(sys: System, conf: Configuration, principal: string): boolean {
  const list = (key: string) => readList(conf.get(key) ?? '');

  const matches = (principalKey: string, addressKey: string, ...ids: readonly string[]) => {
    const address = mostSpecific(conf, addressKey, ids) ?? '0.0.0.0';
    const template = mostSpecific(conf, principalKey, ids) ?? '';
    return (
      principalOfPeer(sys, template, parseAddress(address.trim(), 0).host, principal) === principal
    );
  };

  const nameNodes = list('dfs.nameservices').flatMap((service) => {
    const ids = list(`dfs.ha.namenodes.${service}`);
    return ids.length > 0 ? ids.map((id) => [service, id]) : [[service]];
  });

  return (
    nameNodes.some((ids) =>
      matches('dfs.namenode.kerberos.principal', 'dfs.namenode.rpc-address', ...ids),
    ) || matches('dfs.secondary.namenode.kerberos.principal', 'dfs.namenode.secondary.http-address')
  );
}

function mostSpecific(
  conf: Configuration,
  key: string,
  ids: readonly string[],
): string | undefined {
  const value = conf.get([key, ...ids].join('.'));
  return value ?? (ids.length > 0 ? mostSpecific(conf, key, ids.slice(0, -1)) : undefined);
}
