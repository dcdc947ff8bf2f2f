/** A request as it passes through a server, and the error with which it can fail. */

import { keeperErrorMessage } from '../protocol/codes.ts';
import { encode, NO_BYTES } from '../protocol/jute.ts';
import { Op } from '../protocol/opcodes.ts';
import { int } from '../protocol/record.ts';
import type { Id } from '../protocol/records.ts';
import { readTxnEntry, type Txn, type TxnDigest, type TxnHeader } from '../protocol/txn.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import type { ConnectedClient } from './connected-client.ts';

/** The owner of a session at the leader: the server itself, or a learner's handler. */
export type SessionOwner = object;

/** The owner of the sessions whose clients are connected to this server. */
export const THIS_SERVER: SessionOwner = Object.freeze({});

export class Request {
  owner: SessionOwner = THIS_SERVER;
  /** Arrival time on the monotonic clock in ms, for latency statistics. */
  createdMs = 0;
  /** Monotonic time in ms at which the request was queued for processing or for commit. */
  queuedMs = 0;
  header: TxnHeader | undefined;
  txn: Txn | undefined;
  /** Digest of the tree after this transaction, for detecting inconsistent replicas. */
  digest: TxnDigest | undefined;
  /** Header, transaction and digest, as logged and proposed. */
  entry: TxnLogEntry | undefined;
  /** The error `Code` if the request failed before or during preparation, otherwise 0. */
  error = 0;
  /** True if the request creates or closes a local session, which needs no transaction. */
  isLocal = false;
  /** The error `Code` if an ephemeral create could not upgrade its local session to a global session. */
  upgradeError = 0;

  constructor(
    readonly session: bigint,
    readonly cxid: number,
    readonly type: number,
    /** The serialized request, without its header. */
    readonly body: Uint8Array = NO_BYTES,
    /** Authenticated ids of the client. */
    readonly ids: readonly Id[] = [],
    /** Undefined if the client is connected to another server or has disconnected. */
    readonly connection?: ConnectedClient,
  ) {}

  /** @param connection the client's connection, if the client is connected to this server */
  static ofNewSession(session: bigint, timeoutMs: number, connection?: ConnectedClient): Request {
    const body = encode(int, timeoutMs);
    return new Request(session, 0, Op.createSession, body, connection?.ids, connection);
  }

  static fromEntry(entry: TxnLogEntry): Request {
    const { header, txn, digest } = readTxnEntry(entry.bytes);
    const request = new Request(header.clientId, header.cxid, header.type);
    request.header = header;
    request.txn = txn;
    request.digest = digest;
    request.entry = entry;
    return request;
  }

  /** Copies the transaction and the error code from the prepared copy of this request. */
  adopt(prepared: Request): void {
    this.header = prepared.header;
    this.txn = prepared.txn;
    this.digest = prepared.digest;
    this.entry = prepared.entry;
    this.error = prepared.error;
  }
}

/** The error of an operation (`KeeperException`). */
export class KeeperError extends Error {
  constructor(
    /** One of the `Code` constants. */
    readonly code: number,
    readonly path?: string,
  ) {
    // It becomes a reply, as for each lost race of two writers, so nobody reads its stack.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(keeperErrorMessage(code, path));
    Error.stackTraceLimit = stackTraceLimit;
    this.name = 'KeeperError';
  }
}
