/**
 * A JournalNode's part in the recovery of a segment: the acceptor of Paxos.
 *
 * Accepting a copy of the segment stores a vote (`paxos/<txid>`) and, if needed, downloads it. A download gets its
 * final name only after the vote is on disk; after a crash between the two, the next `prepareRecovery`
 * renames it. A vote takes precedence over the file until the segment is finalized.
 * Finalized or committed edits are never replaced.
 */

import { illegalArgument, illegalState } from '../../../core/stdlib/java/index.ts';
import { digestOf } from '../edits/edits-digest.ts';
import { scanSegment } from '../edits/segment-scan.ts';
import { isMutantOn } from '../mutants.ts';
import type { PrepareRecoveryResponse, SegmentState } from '../protocol.ts';
import { traceOf } from '../trace.ts';
import type { Journal } from './journal.ts';
import { assertionError } from './journal-exceptions.ts';
import { LOGGER } from './loggers.ts';
import {
  decodePaxosRecord,
  encodePaxosRecord,
  formatRecoveryState,
  formatSegmentState,
  type PaxosRecord as Vote,
} from './paxos-record.ts';
import { writeAtomically } from './persistent-long-file.ts';

/** @throws JavaException, SystemError */
export async function prepareRecovery(
  journal: Journal,
  first: number,
): Promise<PrepareRecoveryResponse> {
  const { epochs, host, storage } = journal;
  const vote = voteOn(journal, first);
  const leftover = vote && storage.syncLogPath(first, vote.acceptedInEpoch);
  if (leftover && host.sys.disk.exists(leftover)) {
    const place = storage.inProgressPath(first);
    journal.say(
      `Rolling forward previously half-completed synchronization: ${leftover} -> ${place}`,
    );
    await host.sys.disk.rename(leftover, place);
  }

  const segmentState = await journal.segments.describe(first);
  const onDisk = segmentState && { segmentState };
  const copy = {
    ...(segmentState?.isInProgress === false ? onDisk : (vote ?? onDisk)),
    lastWriterEpoch: epochs.lastWriter,
    ...(epochs.committedTxId >= 0 && { lastCommittedTxId: epochs.committedTxId }),
  };
  journal.say(`Prepared recovery for segment ${first}: ${formatRecoveryState(copy)}`);
  return copy;
}

/** @throws JavaException, SystemError */
export async function acceptRecovery(journal: Journal, vote: Vote, url: string): Promise<void> {
  const { host, id, storage } = journal;
  const { sys } = host;
  const { segmentState: chosen, acceptedInEpoch: epoch } = vote;
  const { startTxId: first, endTxId: last } = chosen;
  checkVote(journal, vote);

  const own = await journal.segments.describe(first);
  const temporary = storage.syncLogPath(first, epoch);
  const place =
    own?.isInProgress === false
      ? storage.finalizedPath(first, last)
      : storage.inProgressPath(first);
  const steps = {
    async download() {
      prepareReplacement(journal, own, chosen);
      host.log.info(LOGGER.journal, `Synchronizing log ${formatSegmentState(chosen)} from ${url}`);
      await host.download(url, temporary);
    },
    async vote() {
      if (isMutantOn(sys, 'accept-without-record')) return;
      await writeAtomically(sys, storage.paxosPath(first), encodePaxosRecord(vote));
    },
    rename: () => sys.disk.rename(temporary, place),
  };

  let order = [steps.download, steps.vote, steps.rename];
  if (own?.endTxId === last) {
    journal.say(
      `Skipping download of log ${formatSegmentState(chosen)}: already have up-to-date logs`,
    );
    order = [steps.vote];
  } else if (isMutantOn(sys, 'hdfs-3955')) order = [steps.download, steps.rename, steps.vote];

  for (const step of order) await step();
  journal.say(`Accepted recovery for segment ${first}: ${formatRecoveryState(vote)}`);
  const digest = digestOf(scanSegment(sys.disk.read(place)).records);
  traceOf(sys).observe('recovery-accepted', { journal: id, epoch, first, last, digest });
}

/** @throws JavaException if the proposed segment is empty, or a vote from a later epoch is already stored */
function checkVote(journal: Journal, vote: Vote): void {
  const { startTxId: first, endTxId: last } = vote.segmentState;
  if (last < Math.max(first, 1)) {
    const text = `bad recovery state for segment ${first}: ${formatSegmentState(vote.segmentState)}`;
    throw illegalArgument(text + journal.suffix);
  }
  const earlier = voteOn(journal, first) ?? vote;
  if (earlier.acceptedInEpoch <= vote.acceptedInEpoch) return;
  throw assertionError(
    `Bad paxos transition, out-of-order epochs.\nOld: ${formatRecoveryState(earlier)}\nNew: ${formatRecoveryState(vote)}\nJournalId: ${journal.id}\n`,
  );
}

/** Checks that the local copy may be replaced, and updates the highest txid. @throws JavaException */
function prepareReplacement(
  journal: Journal,
  own: SegmentState | undefined,
  chosen: SegmentState,
): void {
  const { highestWrittenTxId: highest, suffix } = journal;
  const { committedTxId: committed } = journal.epochs;
  const [mine, theirs] = [own && formatSegmentState(own), formatSegmentState(chosen)];
  const lack = mine ? `old segment ${mine} is not the right length` : 'no current segment in place';
  journal.say(`Synchronizing log ${theirs}: ${lack}`);

  const objections = [
    own &&
      chosen.endTxId < committed &&
      committed <= own.endTxId &&
      `Cannot replace segment ${mine} with new segment ${theirs}: would discard already-committed txn ${committed}`,
    own?.isInProgress === false &&
      'Should never be asked to synchronize a different log on top of an already-finalized segment',
  ];
  const objection = objections.find(Boolean);
  if (objection) throw assertionError(objection + suffix);

  const isTheEnd = own
    ? own.startTxId <= highest && highest <= own.endTxId
    : highest < chosen.endTxId;
  if (isTheEnd) journal.highestWrittenTxId = chosen.endTxId;
}

/** Reads the stored recovery vote for the segment starting at `first`. @throws JavaException if it is corrupt */
function voteOn({ host, storage, suffix }: Journal, first: number): Vote | undefined {
  const path = storage.paxosPath(first);
  if (!host.sys.disk.exists(path)) return undefined;
  const vote = decodePaxosRecord(host.sys.disk.read(path));
  if (vote?.segmentState.startTxId === first) return vote;
  const text = `Bad persisted data for segment ${first}: ${vote ? formatRecoveryState(vote) : null}`;
  throw illegalState(text + suffix);
}
