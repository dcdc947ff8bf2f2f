/** The exit codes of a ZooKeeper server process. */
export const Exit = {
  unexpectedError: 1,
  invalidInvocation: 2,
  adminServerFailed: 4,
  snapshotFailed: 10,
  /** Only before 3.4.9. */
  logFailed: 11,
  unmatchedCommit: 12,
  truncationFailed: 13,
  electionPortInUse: 14,
} as const;
