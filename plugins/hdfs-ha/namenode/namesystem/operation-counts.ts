/** `NameNodeMetrics`: counts the calls of clients since the start of this NameNode. */

/** Method -> its metric, for methods that are counted on arrival, whatever their result. */
const ARRIVED: Readonly<Record<string, string>> = {
  allowSnapshot: 'AllowSnapshotOps',
  createSnapshot: 'CreateSnapshotOps',
  deleteSnapshot: 'DeleteSnapshotOps',
  disallowSnapshot: 'DisallowSnapshotOps',
  getAdditionalDatanode: 'GetAdditionalDatanodeOps',
  getBlockLocations: 'GetBlockLocations',
  getFileInfo: 'FileInfoOps',
  renameSnapshot: 'RenameSnapshotOps',
  truncate: 'FilesTruncated',
};

/** Method -> its metric, for methods that are counted only if they changed or found something. */
const DONE: Readonly<Record<string, string>> = {
  addBlock: 'AddBlockOps',
  append: 'FilesAppended',
  create: 'CreateFileOps',
  delete: 'DeleteFileOps',
  getListing: 'GetListingOps',
  getSnapshotDiffReport: 'SnapshotDiffReportOps',
  getSnapshottableDirListing: 'ListSnapshottableDirOps',
  rename: 'FilesRenamed',
};

export class OperationCounts {
  readonly operations: Record<string, number> = Object.fromEntries(
    Object.values({ ...ARRIVED, ...DONE }).map((name) => [name, 0]),
  );
  blockReceivedAndDeleted = 0;
  /** The numbers of files and directories that were created, deleted and listed. */
  created = 0;
  deleted = 0;
  listed = 0;

  /** @param method the name of a `ClientProtocol` method */
  arrived(method: string): void {
    const name = ARRIVED[method];
    if (name) this.operations[name]! += 1;
  }

  done(method: string, answer: unknown): void {
    const name = DONE[method];
    if (name && answer !== false && answer !== null) this.operations[name]! += 1;
  }
}
