/**
 * A NameNode's client for a journal replicated on JournalNodes. It becomes the only writer once a majority
 * has promised it a new epoch. Edits are durable when a majority has them. Formatting needs all JournalNodes.
 */

import type { System } from '../../../core/plugin/index.ts';
import { illegalState } from '../../../core/stdlib/java/index.ts';
import {
  addressOf,
  type Configuration,
  JAVA,
  JavaException,
  type Logger,
  loggerOf,
  type Remote,
  type RpcClient,
} from '../../hadoop-common/api.ts';
import { encodeRecords } from '../edits/edit-record-codec.ts';
import { digestOfEncoded } from '../edits/edits-digest.ts';
import type {
  EditLogInputStream,
  EditLogOutputStream,
  EditRecord,
  EditSelection,
  JournalManager,
} from '../edits/journal-manager.ts';
import { journalKeys } from '../keys.ts';
import { isMutantOn } from '../mutants.ts';
import type { NamespaceInfo, QJournalProtocol } from '../protocol.ts';
import { traceOf } from '../trace.ts';
import { publishJournalConditions } from './conditions.ts';
import { selectInputStreams } from './journal-input-streams.ts';
import { JournalLink, type JournalWriter, QJM_LOGGER } from './journal-link.ts';
import { parseJournalUri } from './journal-uri.ts';
import { Quorum } from './quorum.ts';
import { finalizeSegment, recoverSegment } from './segment-recovery.ts';

export interface QuorumJournalOptions {
  /** `qjournal://m1:8485;m2:8485;m3:8485/mycluster` */
  readonly uri: string;
  readonly nsInfo: NamespaceInfo;
  readonly nameserviceId: string | null;
  readonly log?: Logger;
}

/** Error messages for calls that need all JournalNodes: the first for a timeout, the second for a failure. */
const UNANIMOUS = {
  format: ['format() response', 'Could not format one or more JournalNodes'],
  hasSomeData: ['response from loggers', 'Unable to check if JNs are ready for formatting'],
} as const;

export class QuorumJournalManager implements JournalManager {
  readonly links: readonly JournalLink[];
  private readonly writer: JournalWriter;
  private readonly quorum: Quorum;
  private hasRecovered = false;

  /** @throws JavaException for an invalid URI, or one with a name that does not resolve */
  constructor(sys: System, conf: Configuration, rpc: RpcClient, options: QuorumJournalOptions) {
    const { uri, nsInfo, nameserviceId: nameServiceId, log = loggerOf(sys) } = options;
    const { addresses, journalId } = parseJournalUri(uri);
    const unknown = addresses.find(({ host }) => !addressOf(sys, host));
    if (unknown) throw new JavaException(JAVA.unknownHost, `${unknown.host}:${unknown.port}`);

    if (addresses.length % 2 === 0) {
      const text = `Quorum journal URI '${uri}' has an even number of Journal Nodes specified. This is not recommended!`;
      log.warn(QJM_LOGGER, text);
    }

    const ref = { journalId, nameServiceId };
    const state = { epoch: undefined, committedTxId: -1, isClosed: false };
    this.writer = {
      sys,
      conf,
      rpc,
      log,
      nsInfo,
      ref,
      onSyncChange: () => this.publishSync(),
      ...state,
    };
    this.links = addresses.map((address) => new JournalLink(this.writer, address));
    this.quorum = new Quorum(this.writer, this.links);
    publishJournalConditions(this.quorum);
  }

  toString(): string {
    return `QJM to [${this.links.join(', ')}]`;
  }

  get epoch(): number | undefined {
    return this.writer.epoch;
  }

  async format(nsInfo: NamespaceInfo, force: boolean): Promise<void> {
    await this.withAll('format', (node) => node.format({ ...this.writer.ref, nsInfo, force }));
  }

  async hasSomeData(): Promise<boolean> {
    const replies = await this.withAll('hasSomeData', (node) => node.isFormatted(this.writer.ref));
    return replies.some(([, isFormatted]) => isFormatted);
  }

  async recoverUnfinalizedSegments(): Promise<void> {
    const { quorum, writer } = this;
    const { log, nsInfo, ref, sys } = writer;
    if (this.hasRecovered) throw illegalState('already active writer');

    log.info(QJM_LOGGER, 'Starting recovery process for unclosed journal segments...');
    const states = await quorum.ofMajority({
      name: 'getJournalState()',
      limit: journalKeys['dfs.qjournal.get-journal-state.timeout.ms'],
      ask: (link) => link.inOrder((node) => link.withPort(node.getJournalState(ref))),
    });
    const epoch = 1 + Math.max(...states.map(([, state]) => state.lastPromisedEpoch));
    const promises = await quorum.ofMajority({
      name: `newEpoch(${epoch})`,
      limit: journalKeys['dfs.qjournal.new-epoch.timeout.ms'],
      ask: (link) => link.inOrder((node) => node.newEpoch({ ...ref, nsInfo, epoch })),
    });

    writer.epoch = epoch;
    const { namespaceId } = writer.nsInfo;
    traceOf(sys).observe('journalnode/writer-epoch', {
      journal: ref.journalId,
      epoch,
      namespaceId,
    });
    log.info(QJM_LOGGER, `Successfully started new epoch ${epoch}`);

    const lastSegments = promises.flatMap(([, reply]) => reply.lastSegmentTxId ?? []);
    if (lastSegments.length > 0) await recoverSegment(quorum, Math.max(...lastSegments));
    this.hasRecovered = true;
  }

  async startLogSegment(firstTxId: number, layoutVersion: number): Promise<EditLogOutputStream> {
    const { links, writer } = this;
    if (!this.hasRecovered) throw illegalState('must recover segments before starting a new one');

    await this.quorum.ofMajority({
      name: `startLogSegment(${firstTxId})`,
      limit: journalKeys['dfs.qjournal.start-segment.timeout.ms'],
      ask: (link) => link.start(firstTxId, layoutVersion),
    });
    const name = `QuorumOutputStream starting at txid ${firstTxId}`;

    return {
      name,
      report() {
        const each = links.map((link) => `${link} (${link.progress.report(!!link.outOfSync)})`);
        return `Writing segment beginning at txid ${firstTxId}. \n${each.join(', ')}`;
      },
      append: (records) => this.append(firstTxId, records),
      abort: () => writer.log.warn(QJM_LOGGER, `Aborting ${name}`),
    };
  }

  finalizeLogSegment(firstTxId: number, lastTxId: number): Promise<void> {
    return finalizeSegment(this.quorum, firstTxId, lastTxId);
  }

  selectInputStreams(selection: EditSelection): Promise<readonly EditLogInputStream[]> {
    return selectInputStreams(this.quorum, selection);
  }

  /** Does not wait for replies, because the next purge also deletes whatever this purge missed. */
  async purgeLogsOlderThan(minTxIdToKeep: number): Promise<void> {
    this.writer.log.info(QJM_LOGGER, `Purging remote journals older than txid ${minTxIdToKeep}`);
    for (const link of this.links) {
      void link.inOrder((node) => node.purgeLogsOlderThan(link.sign({ minTxIdToKeep })));
    }
  }

  async close(): Promise<void> {
    this.writer.isClosed = true;
  }

  private publishSync(): void {
    if (this.writer.isClosed) return;
    const outOfSync = this.links.filter((link) => link.outOfSync).map(({ peer }) => peer);
    this.writer.sys.publish({ outOfSync });
  }

  private async append(segment: number, edits: readonly EditRecord[]): Promise<void> {
    if (edits.length === 0) return;

    const { writer } = this;
    const { sys, ref, epoch = 0 } = writer;
    const [first, last] = [edits[0]!.txid, edits.at(-1)!.txid];
    const records = encodeRecords(edits);
    const digest = digestOfEncoded(records);
    const facts = { journal: ref.journalId, epoch, segment, first, last, digest };
    traceOf(sys).observe('journalnode/edits-sent', facts);

    const batch = { segmentTxId: segment, firstTxnId: first, numTxns: edits.length, records };
    await this.quorum.ofMajority(
      {
        name: 'sendEdits',
        limit: journalKeys['dfs.qjournal.write-txns.timeout.ms'],
        ask: (link) => link.append(batch),
      },
      isMutantOn(sys, 'quorum-of-one') ? 1 : undefined,
    );
    writer.committedTxId = Math.max(writer.committedTxId, last);
    for (const link of this.links)
      link.progress.commit(writer.committedTxId, sys.clock.monotonic());
    traceOf(sys).observe('journalnode/edits-durable', facts);
  }

  private withAll<R>(
    name: keyof typeof UNANIMOUS,
    call: (node: Remote<QJournalProtocol>) => Promise<R>,
  ) {
    const [awaited, refusal] = UNANIMOUS[name];
    const limit = journalKeys['dfs.qjm.operations.timeout'];
    const ask = (link: JournalLink) => link.inOrder(call);
    return this.quorum.ofAll({ name, limit, ask }, `Timed out waiting for ${awaited}`, refusal);
  }
}
