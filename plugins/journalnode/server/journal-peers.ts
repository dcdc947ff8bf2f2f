/** The other JournalNodes of a journal, according to `dfs.namenode.shared.edits.dir`. */

import type { System } from '../../../core/plugin/index.ts';
import { type Configuration, ioException, type NetAddress } from '../../hadoop-common/api.ts';
import { parseJournalUri } from '../client/journal-uri.ts';

const KEY = 'dfs.namenode.shared.edits.dir';
const NO_URI = 'Could not construct Shared Edits Uri';

export interface JournalPeers {
  readonly peers: readonly NetAddress[];
  /** Log messages that explain why no peers were found. */
  readonly errors: readonly string[];
}

export function journalPeers(
  sys: System,
  conf: Configuration,
  nameserviceId: string | null,
  ownPort: number,
): JournalPeers {
  const uris = configuredUris(conf, nameserviceId);
  const [uri] = uris;

  if (uris.length > 1) {
    const conflict = `The conf property ${KEY} not set properly, it has been configured with different journalnode values [${uris.join(', ')}] for a single nameserviceId${nameserviceId}`;
    return { peers: [], errors: [conflict, NO_URI] };
  }
  if (!uri) return { peers: [], errors: [NO_URI] };

  const isSelf = ({ host, port }: NetAddress) =>
    port === ownPort && sys.net.resolve(host) === sys.host.address;
  try {
    return { peers: parseJournalUri(uri).addresses.filter((peer) => !isSelf(peer)), errors: [] };
  } catch (error) {
    // `ioException` rethrows errors that are bugs of the simulation.
    ioException(error);
    return { peers: [], errors: [`Could not parse JournalNode addresses: ${uri}`] };
  }
}

/** The distinct shared edits URIs at the most general key level that is set: cluster, nameservice, then NameNode. */
function configuredUris(conf: Configuration, nameserviceId: string | null) {
  const levels = [[KEY]];
  if (nameserviceId !== null) {
    const ids = (conf.get(`dfs.ha.namenodes.${nameserviceId}`) ?? '').split(',');
    const key = `${KEY}.${nameserviceId}`;
    levels.push(
      [key],
      ids.map((id) => `${key}.${id.trim()}`),
    );
  }
  const values = levels.map((keys) => [...new Set(keys.map((key) => conf.get(key)))]);
  return values.find((level) => level.some(Boolean)) ?? [];
}
