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

type JournalLookup = (ref: JournalRef) => Promise<Journal>;
type JournalMethods = RpcImplementation<QJournalProtocol> &
  RpcImplementation<InterQJournalProtocol>;
type Params<M extends keyof QJournalProtocol> = Parameters<QJournalProtocol[M]>[0];

export function journalMethods(journalOf: JournalLookup, httpPort: number): JournalMethods {
  return {
    ...storageMethods(journalOf, httpPort),
    ...writerMethods(journalOf),
    ...readerMethods(journalOf, httpPort),
  };
}

function storageMethods(journalOf: JournalLookup, httpPort: number) {
  return {
    isFormatted: async (ref) => (await journalOf(ref)).storage.isFormatted,
    format: async (params) => (await journalOf(params)).format(params.nsInfo, params.force),
    getJournalState: (ref) =>
      withFormatted(journalOf, ref, ({ epochs }) => {
        if (epochs.damage) throw epochs.damage;
        return { lastPromisedEpoch: epochs.promised, httpPort };
      }),
    getJournalCTime: (ref) =>
      withFormatted(journalOf, ref, ({ storage }) => storage.identity!.cTime),
    async discardSegments(params) {
      await discardSegments(await journalOf(params), params.startTxId);
      return null;
    },
  } satisfies Partial<JournalMethods>;
}

function writerMethods(journalOf: JournalLookup) {
  /** Makes a method that checks the writer's epoch before it runs. */
  const gated =
    <P extends RequestInfo, R>(
      run: (journal: Journal, params: P, client: string) => R | Promise<R>,
    ) =>
    (params: P, { address }: RpcCall) =>
      withFormatted(journalOf, params, async (journal) => {
        const isLax = 'records' in params && isMutantOn(journal.host.sys, 'accept-old-epoch');
        await journal.epochs.admit(params, address, isLax);
        return run(journal, params, address);
      });

  return {
    newEpoch: (params, { address }) =>
      withFormatted(journalOf, params, (journal) => newEpoch(journal, params, address)),
    async heartbeat(params, { address }) {
      const journal = await journalOf(params);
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
  } satisfies Partial<JournalMethods>;
}

function readerMethods(journalOf: JournalLookup, httpPort: number) {
  const manifest = async (params: Params<'getEditLogManifest'>) => {
    const journal = await journalOf(params);
    return { ...(await readManifest(journal, params.sinceTxId, params.inProgressOk)), httpPort };
  };

  return {
    getEditLogManifest: manifest,
    getEditLogManifestFromJournal: manifest,
    getJournaledEdits: async (params) => readJournaledEdits(await journalOf(params), params),
  } satisfies Partial<JournalMethods>;
}

/** Runs a call in its turn. @throws JavaException if the journal is not formatted */
async function withFormatted<R>(
  journalOf: JournalLookup,
  ref: JournalRef,
  run: (journal: Journal) => R | Promise<R>,
) {
  const journal = await journalOf(ref);
  return journal.exclusive(() => {
    journal.checkFormatted();
    return run(journal);
  });
}

/** Promises a new writer to reject all writers with a lower epoch. */
async function newEpoch(journal: Journal, { nsInfo, epoch }: Params<'newEpoch'>, client: string) {
  const { epochs, host, segments, storage, suffix } = journal;
  storage.checkConsistentNamespace(nsInfo);
  if (epoch <= epochs.promised) {
    throw ioError(`Proposed epoch ${epoch} <= last promise ${epochs.promised}${suffix}`);
  }

  await epochs.promise(epoch, client);
  if (!isMutantOn(host.sys, 'accept-old-epoch')) journal.setOpen(undefined);

  const newest = await segments.newest();
  return newest ? { lastSegmentTxId: newest.firstTxId } : {};
}
