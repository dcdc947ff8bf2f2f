/**
 * The calls that a JournalNode serves. Calls on one journal run one at a time. A writer's call is
 * accepted only if the journal is formatted, and the writer's epoch is the promised one or newer.
 */

import { ioError } from '../../../core/stdlib/java/index.ts';
import type { RpcCall, RpcImplementation } from '../../hadoop-common/api.ts';
import { isMutantOn } from '../mutants.ts';
import type {
  InterQJournalProtocol,
  JournalRef,
  QJournalProtocol,
  RequestInfo,
} from '../protocol.ts';
import type { Journal } from './journal.ts';
import { discardSegments, readJournaledEdits, readManifest } from './journal-reader.ts';
import { acceptRecovery, prepareRecovery } from './journal-recovery.ts';
import { appendBatch, endSegment, startSegment } from './open-segment.ts';

export function journalMethods(
  of: (ref: JournalRef) => Promise<Journal>,
  httpPort: number,
): RpcImplementation<QJournalProtocol> & RpcImplementation<InterQJournalProtocol> {
  const formatted = async <R>(ref: JournalRef, run: (journal: Journal) => R | Promise<R>) => {
    const journal = await of(ref);
    return journal.exclusive(() => {
      journal.checkFormatted();
      return run(journal);
    });
  };

  const gated =
    <P extends RequestInfo, R>(
      run: (journal: Journal, params: P, client: string) => R | Promise<R>,
    ) =>
    (params: P, { address }: RpcCall) =>
      formatted(params, async (journal) => {
        const isLax = 'records' in params && isMutantOn(journal.host.sys, 'accept-old-epoch');
        await journal.epochs.admit(params, address, isLax);
        return run(journal, params, address);
      });

  const manifest: RpcImplementation<QJournalProtocol>['getEditLogManifest'] = async (params) => {
    const journal = await of(params);
    return { ...(await readManifest(journal, params.sinceTxId, params.inProgressOk)), httpPort };
  };

  return {
    isFormatted: async (ref) => (await of(ref)).storage.isFormatted,
    format: async (params) => (await of(params)).format(params.nsInfo, params.force),
    getJournalState: (ref) =>
      formatted(ref, ({ epochs }) => {
        if (epochs.damage) throw epochs.damage;
        return { lastPromisedEpoch: epochs.promised, httpPort };
      }),
    getJournalCTime: (ref) => formatted(ref, ({ storage }) => storage.identity!.cTime),
    newEpoch: (params, { address }) =>
      formatted(params, async (journal) => {
        const { epochs, host, segments, storage, suffix } = journal;
        storage.checkConsistentNamespace(params.nsInfo);

        if (params.epoch <= epochs.promised) {
          throw ioError(
            `Proposed epoch ${params.epoch} <= last promise ${epochs.promised}${suffix}`,
          );
        }

        await epochs.promise(params.epoch, address);
        if (!isMutantOn(host.sys, 'accept-old-epoch')) journal.setOpen(undefined);
        const newest = await segments.newest();
        return newest ? { lastSegmentTxId: newest.firstTxId } : {};
      }),
    async heartbeat(params, { address }) {
      const journal = await of(params);
      await journal.exclusive(() => journal.epochs.admit(params, address));
      return null;
    },
    startLogSegment: gated(startSegment),
    journal: gated(appendBatch),
    finalizeLogSegment: gated(endSegment),
    purgeLogsOlderThan: gated(({ storage }, { minTxIdToKeep }) => {
      storage.purgeOlderThan(minTxIdToKeep);
      return null;
    }),
    prepareRecovery: gated((journal, { segmentTxId }) => {
      journal.setOpen(undefined);
      return prepareRecovery(journal, segmentTxId);
    }),
    acceptRecovery: gated(async (journal, { stateToAccept, epoch, fromUrl }) => {
      journal.setOpen(undefined);
      await acceptRecovery(
        journal,
        { segmentState: stateToAccept, acceptedInEpoch: epoch },
        fromUrl,
      );
      return null;
    }),
    getEditLogManifest: manifest,
    getEditLogManifestFromJournal: manifest,
    getJournaledEdits: async (params) => readJournaledEdits(await of(params), params),
    async discardSegments(params) {
      await discardSegments(await of(params), params.startTxId);
      return null;
    },
  };
}
