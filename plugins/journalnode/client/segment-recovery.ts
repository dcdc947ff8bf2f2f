/**
 * How a new writer recovers the old writer's last edit log segment: one round of Paxos. This file is the proposer, and
 * `../server/journal-recovery.ts` is the acceptor.
 *
 * A writer that dies leaves copies of different lengths on the JournalNodes. Recovery must keep every edit that was
 * acknowledged, and all finalized copies must agree, even if recovery itself is interrupted and repeated. An edit that
 * reached only a minority was never acknowledged, and may be kept or dropped.
 *
 * First, `recoverUnfinalizedSegments` has a majority promise a new epoch. From then on `WriterEpochs.admit` rejects the
 * old writer, which could otherwise commit edits beyond the end that recovery chooses. `recoverSegment` then asks a
 * majority to describe their copies, has a majority accept the best copy, and finalizes it. Only a majority is sure to
 * include a JournalNode with the last acknowledged edit; the first one to reply may have missed it.
 *
 * `chooseRecoverySource` prefers a finalized copy, then the newest epoch, and only then the longest copy. Suppose that
 * the writer of epoch 1 gets edits 1-5 to j1 alone, and both die. The writer of epoch 2 finds nothing on j2 and j3, and
 * commits its own edits 1-2 there. If the next recovery hears from j1 and j2, choosing the longest copy would replace
 * two acknowledged edits with five that were never acknowledged.
 *
 * A copy's epoch is the newer of its writer's epoch and the epoch in which a recovery accepted it, which
 * `acceptRecovery` records on disk. Suppose that j1 and j2 accept a short copy, and only j1 finalizes it. The next
 * recovery hears from j2, and from j3, whose copy is longer. The record on j2 makes the short copy win again. Without
 * it, the same segment would be finalized with two different lengths.
 *
 * test/plugins/journalnode/mutants.long.test.ts runs these examples with and without their guards.
 */

import { journalKeys } from '../keys.ts';
import { isMutantOn } from '../mutants.ts';
import type { PrepareRecoveryResponse as Copy } from '../protocol.ts';
import { assertionError } from '../server/journal-exceptions.ts';
import { formatRecoveryState, formatSegmentState } from '../server/paxos-record.ts';
import { QJM_LOGGER } from './journal-link.ts';
import type { Quorum } from './quorum.ts';

/** @throws JavaException */
export async function recoverSegment(quorum: Quorum, segmentTxId: number): Promise<void> {
  const { log, ref, sys } = quorum.writer;
  const say = (text: string) => log.info(QJM_LOGGER, text);
  say(`Beginning recovery of unclosed segment starting at txid ${segmentTxId}`);
  const replies = await quorum.ofMajority(
    {
      name: `prepareRecovery(${segmentTxId})`,
      limit: journalKeys['dfs.qjournal.prepare-recovery.timeout.ms'],
      ask: (link) =>
        link.inOrder(async (node) => {
          if (!link.httpPort) await link.withPort(node.getJournalState(ref));
          return await node.prepareRecovery(link.sign({ segmentTxId }));
        }),
    },
    isMutantOn(sys, 'recover-from-minority') ? 1 : undefined,
  );
  const listed = replies.map(([link, copy]) => `${link}: ${formatRecoveryState(copy)}`).join('\n');
  say(`Recovery prepare phase complete. Responses:\n${listed}`);
  const copies = replies.map(([, copy]) => copy);
  const best = chooseRecoverySource(copies, isMutantOn(sys, 'prefer-longer-log'));
  if (!best?.segmentState) return say(`None of the responders had a log to recover: ${listed}`);

  const [source] = replies[copies.indexOf(best)]!;
  const { segmentState: stateToAccept } = best;
  const chosen = formatSegmentState(stateToAccept);
  const kind =
    best.acceptedInEpoch === undefined
      ? 'longest log'
      : `already-accepted recovery for segment starting at txid ${segmentTxId}`;
  say(`Using ${kind}: ${source}=${formatRecoveryState(best)}`);
  const [witness, seen] =
    replies.find(([, copy]) => (copy.lastCommittedTxId ?? 0) > stateToAccept.endTxId) ?? [];
  if (seen) {
    throw assertionError(
      `Decided to synchronize log to ${chosen} but logger ${witness} had seen txid ${seen.lastCommittedTxId} committed`,
    );
  }
  const fromUrl = source.segmentUrl(segmentTxId);
  await quorum.ofMajority({
    name: `acceptRecovery(${chosen})`,
    limit: journalKeys['dfs.qjournal.accept-recovery.timeout.ms'],
    ask: (link) =>
      link.inOrder((node) => node.acceptRecovery(link.sign({ stateToAccept, fromUrl }))),
  });
  await finalizeSegment(quorum, stateToAccept.startTxId, stateToAccept.endTxId);
}

/** @throws JavaException */
export async function finalizeSegment(quorum: Quorum, first: number, last: number): Promise<void> {
  await quorum.ofMajority({
    name: `finalizeLogSegment(${first}-${last})`,
    limit: journalKeys['dfs.qjournal.finalize-segment.timeout.ms'],
    ask: (link) => link.finalize(first, last),
  });
}

/** Returns the best copy (the first on a tie), or undefined if no JournalNode has one. @throws JavaException */
export function chooseRecoverySource(
  replies: readonly Copy[],
  isLengthFirst = false,
): Copy | undefined {
  const length = ({ segmentState }: Copy) => segmentState!.endTxId;
  const epoch = (copy: Copy) => Math.max(copy.acceptedInEpoch ?? 0, copy.lastWriterEpoch);

  let left = replies.filter(({ segmentState }) => segmentState);
  const [final, ...others] = left.filter(({ segmentState }) => !segmentState!.isInProgress);
  if (final) {
    const odd = others.find((copy) => length(copy) !== length(final));
    if (!odd) return final;
    const both = `${formatRecoveryState(odd)} vs ${formatRecoveryState(final)}`;
    throw assertionError(`finalized segs with different lengths: ${both}`);
  }

  for (const merit of isLengthFirst ? [length, epoch] : [epoch, length]) {
    const top = Math.max(...left.map(merit));
    left = left.filter((copy) => merit(copy) === top);
  }
  return left[0];
}
