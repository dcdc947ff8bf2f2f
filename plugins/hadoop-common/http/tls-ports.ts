/** Where the web servers of Hadoop's daemons listen for HTTPS. */

import type { System } from '../../../core/plugin/index.ts';
import type { Configuration } from '../conf/configuration.ts';
import { isHadoop2 } from '../scripts/hadoop-2.ts';

export interface TlsSettings {
  readonly addressKey: string;
  readonly port: number;
  /** The default of Hadoop 2, if it differs. */
  readonly formerPort?: number;
}

export const TLS_SETTINGS = {
  NameNode: { addressKey: 'dfs.namenode.https-address', port: 9871, formerPort: 50470 },
  SecondaryNameNode: {
    addressKey: 'dfs.namenode.secondary.https-address',
    port: 9869,
    formerPort: 50091,
  },
  DataNode: { addressKey: 'dfs.datanode.https.address', port: 9865, formerPort: 50475 },
  JournalNode: { addressKey: 'dfs.journalnode.https-address', port: 8481 },
  ResourceManager: { addressKey: 'yarn.resourcemanager.webapp.https.address', port: 8090 },
  NodeManager: { addressKey: 'yarn.nodemanager.webapp.https.address', port: 8044 },
  JobHistoryServer: { addressKey: 'mapreduce.jobhistory.webapp.https.address', port: 19890 },
} satisfies Record<string, TlsSettings>;

/** A daemon's settings for TLS, and where their values are. */
export interface TlsPolicy extends TlsSettings {
  readonly conf: Configuration;
  /** The property that says whether the server uses TLS. */
  readonly policyKey: string;
  /** The ids that may follow the address key, such as a nameservice and a NameNode. */
  readonly ids?: readonly (string | undefined)[];
}

export function policyOf({ conf, policyKey }: TlsPolicy): string {
  return conf.get(policyKey)?.trim().toUpperCase() ?? 'HTTP_ONLY';
}

/** From the most specific address key that has a port, or else the release's default. */
export function tlsAddressOf(
  sys: System,
  policy: TlsPolicy,
): { port: number; isLoopback: boolean } {
  const { conf, addressKey, port, formerPort = port } = policy;
  const ids = policy.ids?.filter((id) => id !== undefined) ?? [];

  for (let count = ids.length; count >= 0; count--) {
    const address = conf.get([addressKey, ...ids.slice(0, count)].join('.')) ?? '';
    const [, digits] = /:(\d+)\s*$/.exec(address) ?? [];
    if (digits) return { port: Number(digits), isLoopback: /^\s*(localhost|127\.)/.test(address) };
  }
  return { port: isHadoop2(sys) ? formerPort : port, isLoopback: false };
}
