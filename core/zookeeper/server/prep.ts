/**
 * Validates writes and turns them into transactions, on the leader or a standalone server. A
 * rejected write becomes an error transaction with its own zxid.
 */

import { msg } from '../../base/errors/message.ts';
import { reportQuotaBugs } from '../known-bugs.ts';
import { mutant } from '../mutants.ts';
import { Code } from '../protocol/codes.ts';
import { JuteError, JuteReader, JuteWriter } from '../protocol/jute.ts';
import { isReadOperation, type MultiOperation, MultiRequest } from '../protocol/multi.ts';
import { CreateMode, OP_NAMES, Op } from '../protocol/opcodes.ts';
import { type SingleTxn, type Txn, type TxnHeader, writeTxnEntry } from '../protocol/txn.ts';
import { DIGEST_VERSION } from '../tree/digest.ts';
import { noteIfNewer } from '../unmodelled-differences.ts';
import { noteNewerMultiAnswers } from './multi-notes.ts';
import { Draft, PendingTree } from './pending-tree.ts';
import { PrepContext } from './prep-context.ts';
import { prepareOperation, readOperation } from './prep-operations.ts';
import { prepareReconfig, type QuorumCheck } from './prep-reconfig.ts';
import { type QuotaCheck, quotaCheck } from './quota-check.ts';
import { KeeperError, type Request } from './request.ts';
import { logRefusal, logUnreadable } from './request-log.ts';
import type { ServerContext } from './server-context.ts';
import type { Sessions } from './sessions.ts';

/** The opcodes that produce a transaction. Every other opcode is treated as a read. */
const WRITES: ReadonlySet<number> = new Set([
  Op.create,
  Op.create2,
  Op.createContainer,
  Op.createTTL,
  Op.delete,
  Op.deleteContainer,
  Op.setData,
  Op.setACL,
  Op.reconfig,
  Op.multi,
  Op.createSession,
  Op.closeSession,
]);

export function isWrite(type: number): boolean {
  return WRITES.has(type);
}

export class WritePreparer {
  readonly pending: PendingTree;
  private readonly quotas: QuotaCheck | undefined;
  private readonly output = new JuteWriter(1024);
  private readonly tree = () => this.parts.db.tree;

  constructor(
    private readonly parts: ServerContext,
    private readonly sessions: Sessions,
    /** Undefined for a standalone server. */
    private readonly isQuorumSynced: QuorumCheck | undefined,
    /** The last assigned zxid. */
    public zxid: bigint,
  ) {
    const { config, metrics } = parts;
    this.pending = new PendingTree(this.tree, metrics);
    metrics.prep_processor_queue_size.add(0);
    this.quotas = config.enforceQuota ? quotaCheck(parts) : undefined;
  }

  /** Sets the header, transaction and entry of a write. For a read, checks the session. */
  prepare(request: Request): void {
    if (!isWrite(request.type)) {
      request.error = this.sessions.check(request.session, request.owner);
      return;
    }

    this.zxid++;
    const ignoresPending =
      mutant(this.parts.sys, 'decide-on-applied') && request.type !== Op.closeSession;
    const base = ignoresPending ? new PendingTree(this.tree, this.parts.metrics) : this.pending;
    const draft = new Draft(base, this.zxid);
    const time = this.parts.sys.clock.wall();
    const { session, cxid, type } = request;
    const header = { clientId: session, cxid, zxid: this.zxid, time, type };
    const context = new PrepContext(this.parts, this.sessions, this.quotas, request, header, draft);

    try {
      const txn = this.transaction(request, context);
      base.keep(draft);
      reportQuotaBugs(this.parts.sys, txn);
      this.finish(request, header, txn);
    } catch (error) {
      request.error = errorCodeOf(error);
      const txn: Txn = { type: Op.error, err: request.error };
      this.finish(request, { ...header, type: Op.error }, txn);
      if (error instanceof KeeperError) logRefusal(this.parts.logger, request, error);
      else {
        logUnreadable(this.parts.logger, 'PrepRequestProcessor', request, header, error);
        this.noteMalformed(type);
      }
    }
  }

  private noteMalformed(type: number): void {
    if (type !== Op.multi && type !== Op.reconfig) return;

    const name = type === Op.multi ? 'multi' : 'reconfig';
    this.parts.sys.caveat({
      notModelled: msg`[malformed-request] A malformed ${name}`,
      what: msg`[malformed-unanswered] it gets an error here, while a real leader can leave the session waiting`,
    });
  }

  /** Records the metrics for one request. The simulator has no prep queue, so the queue metrics show no waiting. */
  recordRequest(): void {
    const { metrics } = this.parts;
    metrics.prep_processor_request_queued.add();
    metrics.prep_processor_queue_time_ms.add(0);
    metrics.prep_processor_queue_size.add(0);
    metrics.prep_process_time.add(0);
    metrics.proposal_process_time.add(0);
  }

  private transaction(request: Request, context: PrepContext): Txn {
    switch (request.type) {
      case Op.multi:
        return this.multi(request, context);
      case Op.createSession: {
        const timeoutMs = new JuteReader(request.body).int();
        this.sessions.track(request.session, timeoutMs);
        this.sessions.setOwner(request.session, request.owner);
        return { type: Op.createSession, timeoutMs };
      }
      case Op.closeSession:
        return this.closeSession(request.session, context);
      case Op.reconfig:
        return prepareReconfig(context, this.isQuorumSynced, request.body);
      default:
        return prepareOperation(context, readOperation(request.type, request.body));
    }
  }

  /** Prepares a multi. All operations share one zxid, and the first failure undoes the earlier operations. */
  private multi(request: Request, context: PrepContext): Txn {
    const operations = MultiRequest.read(new JuteReader(request.body));
    if (operations.some(isReadOperation)) throw new JuteError('a multi holds a read');
    for (const { type } of operations) noteIfNewer(this.parts.sys, OP_NAMES.get(type)!);
    noteNewerMultiAnswers(this.parts.sys, operations);

    const txns: SingleTxn[] = [];
    let failed = false;
    for (const operation of operations) {
      if (failed) {
        txns.push({ type: Op.error, err: Code.runtimeInconsistency });
        continue;
      }

      try {
        txns.push(prepareOperation(context, normalizeMultiOp(operation)));
      } catch (error) {
        if (!(error instanceof KeeperError)) throw error;
        if (mutant(this.parts.sys, 'multi-skips-refused')) continue;
        failed = true;
        txns.push({ type: Op.error, err: error.code });
        request.header = context.header;
        logRefusal(this.parts.logger, request, error);
        context.draft.clear();
      }
    }
    return { type: Op.multi, txns };
  }

  /** Prepares a closeSession, which deletes the session's ephemeral nodes, including any whose create is pending. */
  private closeSession(session: bigint, context: PrepContext): Txn {
    const list = this.pending.ephemeralsOf(session).list();
    for (const path of list) context.draft.delete(path);
    this.sessions.setClosing(session);
    this.parts.metrics.close_session_prep_time.add(0);
    return { type: Op.closeSession, paths: list };
  }

  private finish(request: Request, header: TxnHeader, txn: Txn): void {
    const digest =
      txn.type === Op.error
        ? undefined
        : { version: DIGEST_VERSION, treeDigest: this.pending.digest };
    const omitsPaths = txn.type === Op.closeSession && !this.parts.config.listsEphemerals;
    writeTxnEntry(this.output, { header, txn: omitsPaths ? { ...txn, paths: [] } : txn, digest });
    request.header = header;
    request.txn = txn;
    request.digest = digest;
    request.entry = { zxid: header.zxid, bytes: this.output.takePooled() };
  }
}

/**
 * Corrects the opcode of a create inside a multi, where the create flags determine the node type.
 * @throws JuteError if the flags ask for a TTL and the request has none
 */
function normalizeMultiOp(operation: MultiOperation): MultiOperation {
  if (!('flags' in operation.request)) return operation;
  const { request } = operation;
  const { flags } = request;
  if (flags === CreateMode.container) return { type: Op.createContainer, request };
  const isTtl =
    flags === CreateMode.persistentWithTtl || flags === CreateMode.persistentSequentialWithTtl;
  if (!isTtl) return { type: Op.create, request };
  if (operation.type === Op.createTTL) return operation;
  throw new JuteError('a time to live is needed');
}

/** Maps an exception to the error code for the client. A decoding failure becomes MarshallingError. */
export function errorCodeOf(error: unknown): number {
  if (error instanceof KeeperError) return error.code;
  if (error instanceof JuteError) return Code.marshallingError;
  throw error;
}
