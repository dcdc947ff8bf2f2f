/** Logger names of a JournalNode, shortened as by `%c{2}`. */

export const LOGGER = {
  journal: 'server.Journal',
  files: 'namenode.FileJournalManager',
  node: 'server.JournalNode',
  syncer: 'server.JournalNodeSyncer',
} as const;
