/** `hdfs namenode -initializeSharedEdits`: formats the journals and copies the latest edits. */

import { type DaemonProcess, ioException } from '../../../hadoop-common/api.ts';
import {
  type EditLogInputStream,
  type JournalManager,
  LAYOUT_VERSION,
} from '../../../journalnode/api.ts';
import { sharedJournal } from '../edit-log/journals.ts';
import { createNameNodeParts, NAMENODE_LOGGER } from '../server/assemble.ts';
import { confirmFormat } from '../storage/confirm-format.ts';
import type { NodeConf } from './node-conf.ts';
import type { StartupOption } from './startup-option.ts';

/** Returns the exit code. */
export async function initializeSharedEdits(
  daemon: DaemonProcess,
  node: NodeConf,
  option: StartupOption & { readonly name: 'initializeSharedEdits' },
): Promise<number> {
  const { core } = createNameNodeParts(daemon, node, { reads: 'local' });
  const { sys, log, rpc, image, namesystem } = core;

  if (node.sharedEdits === undefined) {
    const name = node.nameserviceId ?? 'null';
    const namenode = node.nameNodeId === undefined ? '' : ` namenode ${node.nameNodeId}`;
    const text = `No shared edits directory configured for namespace ${name}${namenode}`;
    log.error(NAMENODE_LOGGER, text);
    return 1;
  }

  try {
    await image.storage.open();
    image.editLog.openForRead();
    await image.load(namesystem, { toAtLeastTxId: 0 });

    const info = image.storage.namespaceInfo;
    const shared = sharedJournal({ sys, log, rpc, node, namespaceInfo: () => info })!;
    if (!(await confirmFormat(sys, [shared], option))) return 1;

    await shared.format(info, option.force);
    await shared.recoverUnfinalizedSegments();
    // This finalizes the last local segment, which a stopped NameNode leaves open.
    await image.editLog.openForWrite();

    const streams = await image.editLog.selectFinalized(
      image.storage.mostRecentCheckpoint.txid + 1,
    );

    for (const stream of streams) {
      log.info(NAMENODE_LOGGER, `Beginning to copy stream ${stream.name} to shared edits`);
      await copySegment(stream, shared);
    }
    return 0;
  } catch (error) {
    log.error(NAMENODE_LOGGER, 'Could not initialize shared edits dir', ioException(error));
    return 1;
  } finally {
    image.storage.unlock();
  }
}

async function copySegment(from: EditLogInputStream, to: JournalManager): Promise<void> {
  const records = await from.read();
  const output = await to.startLogSegment(from.firstTxId, LAYOUT_VERSION);
  await output.append(records);
  await to.finalizeLogSegment(from.firstTxId, from.lastTxId);
}
