/** `qjournal://m1:8485;m2:8485;m3:8485/mycluster`: the JournalNodes and the journal id. */

import {
  illegalArgument,
  ioError,
  isLegalAuthority,
  splitUri,
} from '../../../core/stdlib/java/index.ts';
import { type NetAddress, parseAddress } from '../../hadoop-common/api.ts';

/** `DFS_JOURNALNODE_RPC_PORT_DEFAULT` */
export const JOURNALNODE_RPC_PORT = 8485;

export interface JournalUri {
  readonly addresses: readonly NetAddress[];
  readonly journalId: string;
}

/** @throws JavaException */
export function parseJournalUri(text: string): JournalUri {
  const { scheme, authority, rest: path } = splitUri(text.trim());
  if (scheme !== 'qjournal' || !authority) throw ioError(`URI has no authority: ${text}`);
  // The real NameNode logs this and takes the text for a local path, so its edits never reach a JournalNode.
  if (!isLegalAuthority(authority))
    throw ioError(`Syntax error in URI ${text}. Please check hdfs configuration.`);
  if (path === '')
    throw illegalArgument(`Bad URI '${text}': must identify journal in path component`);
  const journalId = path.slice(1);
  checkJournalId(journalId);
  const addresses = journalServersIn(text).map((part) => parseAddress(part, JOURNALNODE_RPC_PORT));
  return { addresses, journalId };
}

/** The `host:port` parts of a `qjournal://` URI, unchecked. None for any other text. */
export function journalServersIn(uri: string | undefined): string[] {
  const { scheme, authority = '' } = splitUri(uri?.trim() ?? '');
  const parts = scheme === 'qjournal' ? authority.split(';') : [];
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

/** @throws JavaException */
export function checkJournalId(journalId: string): void {
  if (journalId !== '' && !journalId.includes('/') && !journalId.startsWith('.')) return;
  throw illegalArgument(`bad journal id: ${journalId}`);
}
