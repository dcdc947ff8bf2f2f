/** Exceptions by which a JournalNode rejects calls. */

import { JavaException } from '../../hadoop-common/api.ts';

export const QJOURNAL_EXCEPTIONS = {
  notFormatted: 'org.apache.hadoop.hdfs.qjournal.protocol.JournalNotFormattedException',
  outOfSync: 'org.apache.hadoop.hdfs.qjournal.protocol.JournalOutOfSyncException',
  newerTxnId: 'org.apache.hadoop.hdfs.qjournal.server.NewerTxnIdException',
} as const;

export function outOfSync(text: string): JavaException {
  return new JavaException(QJOURNAL_EXCEPTIONS.outOfSync, text);
}

export function assertionError(text: string): JavaException {
  return new JavaException('java.lang.AssertionError', text);
}
