/** `qjournal://m1:8485;m2:8485;m3:8485/mycluster`: the JournalNodes and the journal id. */

import { illegalArgument, ioError } from '../../../core/stdlib/java/index.ts';
import { type NetAddress, parseAddress } from '../../hadoop-common/api.ts';

/** `DFS_JOURNALNODE_RPC_PORT_DEFAULT` */
export const JOURNALNODE_RPC_PORT = 8485;

export interface JournalUri {
  readonly addresses: readonly NetAddress[];
  readonly journalId: string;
}

/** @throws JavaException */
export function parseJournalUri(text: string): JournalUri {
  const [, authority = '', path = ''] = /^qjournal:\/\/([^/]*)(.*)$/.exec(text.trim()) ?? [];
  if (authority === '') throw ioError(`URI has no authority: ${text}`);
  if (path === '')
    throw illegalArgument(`Bad URI '${text}': must identify journal in path component`);
  const journalId = path.slice(1);
  checkJournalId(journalId);
  const parts = authority.split(';').filter((part) => part.trim() !== '');
  return { addresses: parts.map((part) => parseAddress(part, JOURNALNODE_RPC_PORT)), journalId };
}

/** @throws JavaException */
export function checkJournalId(journalId: string): void {
  if (journalId !== '' && !journalId.includes('/') && !journalId.startsWith('.')) return;
  throw illegalArgument(`bad journal id: ${journalId}`);
}
