/** `FSImage.loadEdits` and `FSEditLogLoader`: apply transactions to a namesystem in order. */

import type { System } from '../../../../core/plugin/index.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import { JavaException, type Logger } from '../../../hadoop-common/api.ts';
import {
  digestOf,
  type EditLogInputStream,
  encodedLength,
  HEADER_LENGTH,
} from '../../../journalnode/api.ts';
import { traceOf } from '../../trace.ts';
import type { Namesystem } from '../namesystem/namesystem.ts';
import { replayOp } from '../namesystem/replay.ts';
import { decodeOp } from '../ops/edit-op.ts';

const LOGGER = 'namenode.FSImage';
/** `EditLogInputException`: the stream failed; the transactions before the error are applied. */
export const EDIT_LOG_INPUT_EXCEPTION =
  'org.apache.hadoop.hdfs.server.namenode.EditLogInputException';

/** Returns the number of applied transactions. @throws JavaException, such as `EditLogInputException` */
export async function loadEdits(
  sys: System,
  log: Logger,
  namesystem: Namesystem,
  streams: readonly EditLogInputStream[],
): Promise<number> {
  const before = namesystem.lastAppliedTxId;
  const start = sys.clock.monotonic();
  let size = 0;

  for (const stream of streams) {
    const expected = namesystem.lastAppliedTxId + 1;
    log.info(LOGGER, `Reading ${stream.name} expecting start txid #${expected}`);
    log.info(LOGGER, `Start loading edits file ${stream.name} maxTxnsToRead = 9223372036854775807`);

    const records = await recordsOf(stream, expected);
    const fresh = records.filter(({ txid }) => txid >= expected);
    for (const record of fresh) {
      const next = namesystem.lastAppliedTxId + 1;
      if (record.txid !== next) {
        throw ioError(
          `There appears to be a gap in the edit log.  We expected txid ${next}, but got txid ${record.txid}.`,
        );
      }

      const op = decodeOp(record);
      if (!op) throw ioError(`Read invalid opcode ${record.opcode}`);

      replayOp(namesystem, op);
      namesystem.lastAppliedTxId = record.txid;
      if (op.op === 'OP_ROLLING_UPGRADE_FINALIZE') await namesystem.context.rollbackImage.release();
    }
    size += encodedLength(records);

    if (fresh.length > 0) {
      const last = namesystem.lastAppliedTxId;
      const digest = digestOf(fresh);
      const { namespaceId } = namesystem.context.namespaceInfo();
      traceOf(sys).observe('edits-applied', { first: expected, last, digest, namespaceId });
    }

    if (!stream.isInProgress && namesystem.lastAppliedTxId < stream.lastTxId)
      throw replayError(HEADER_LENGTH + encodedLength(records), namesystem.lastAppliedTxId + 1);
  }

  const loaded = namesystem.lastAppliedTxId - before;
  if (streams.length > 0) {
    const elapsed = sys.clock.monotonic() - start;
    log.info(
      LOGGER,
      `Loaded ${streams.length} edits file(s) (the last named ${streams.at(-1)!.name}) of total size ${size}.0, total edits ${loaded}.0, total load time ${elapsed.toFixed(1)} ms`,
    );
  }
  return loaded;
}

async function recordsOf(
  stream: EditLogInputStream,
  expectedTxId: number,
): ReturnType<EditLogInputStream['read']> {
  try {
    return await stream.read();
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    throw replayError(0, expectedTxId, `\nCaused by: ${error.text}`);
  }
}

function replayError(offset: number, expectedTxId: number, cause = ''): JavaException {
  const text = `Error replaying edit log at offset ${offset}.  Expected transaction ID was ${expectedTxId}`;
  return new JavaException(EDIT_LOG_INPUT_EXCEPTION, text + cause);
}
