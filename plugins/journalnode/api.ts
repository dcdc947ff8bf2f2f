/** The API of `journalnode`: edit log files, and access to a quorum of journals. */

export { JOURNAL_BUGS } from './bugs.ts';
export { JOURNALNODE_RPC_PORT, journalServersIn } from './client/journal-uri.ts';
export { QuorumJournalManager } from './client/quorum-journal-manager.ts';
export * from './edits/edit-log-file.ts';
export * from './edits/edit-log-header.ts';
export * from './edits/edit-record-codec.ts';
export { digestOf } from './edits/edits-digest.ts';
export type * from './edits/journal-manager.ts';
export { chainStreams } from './edits/redundant-input-stream.ts';
export * from './edits/segment-name.ts';
export * from './edits/segment-scan.ts';
export { SegmentWriter } from './edits/segment-writer.ts';
export { journalKeys } from './keys.ts';
export { loggedSync } from './logged-sync.ts';
export * from './protocol.ts';
export { acceptsEdits, hasJournal, journalPeers, journalsInReach } from './quorum.ts';
export { checkDownload, transferOptions } from './server/journal-files.ts';
export { isNameNodePrincipal } from './server/namenode-principals.ts';
export { writeAtomically } from './server/persistent-long-file.ts';
export * from './storage-files.ts';
export type { JournalEvents } from './trace.ts';
