/** A server that prepares writes and expires sessions: the leader or a standalone server. */

import { Code } from '../protocol/codes.ts';
import { encodeUtf8 } from '../protocol/jute.ts';
import { Op } from '../protocol/opcodes.ts';
import type { ConnectedClient } from './connected-client.ts';
import { startContainerCleanup } from './container-cleanup.ts';
import { traceContents } from './contents.ts';
import { WritePreparer } from './prep.ts';
import type { QuorumCheck } from './prep-reconfig.ts';
import { Request, THIS_SERVER } from './request.ts';
import { ZooKeeperServer } from './server.ts';
import type { ServerContext } from './server-context.ts';

export abstract class PrimaryServer extends ZooKeeperServer {
  protected readonly prep: WritePreparer;
  private readonly stopSweeping: () => void;

  /** The first write gets `zxid + 1`. `isQuorumSynced` is called before a membership is proposed. */
  constructor(
    parts: ServerContext,
    mode: 'leader' | 'standalone',
    serverId: number,
    zxid: bigint,
    isQuorumSynced?: QuorumCheck,
  ) {
    super(parts, mode, serverId);
    this.prep = new WritePreparer(parts, this.sessions, isQuorumSynced, zxid);
    this.stopSweeping = startContainerCleanup(parts, (path) =>
      this.accept(new Request(0n, 0, Op.deleteContainer, encodeUtf8(path))),
    );
  }

  /** Receives each request after validation. The subclass must log and commit the writes. */
  protected abstract prepared(request: Request): void;

  protected accept(request: Request): void {
    if (request.isLocal) return this.queue.enqueue(request);
    this.prep.prepare(request);
    traceContents(this.sys, request, this.config.enforceQuota);
    this.prepared(request);
    this.prep.recordRequest();
  }

  protected revalidate(connection: ConnectedClient): void {
    const valid = this.sessions.touch(connection.session, connection.timeoutMs);
    if (valid) this.sessions.setOwner(connection.session, THIS_SERVER);
    this.sessionReady(connection, valid, false);
  }

  protected override applied(request: Request): void {
    if (request.header !== undefined) this.prep.pending.applied(request.header.zxid);
  }

  /** Implements the fault `expire-session`. Does nothing if the session is not tracked. */
  expireNow(session: bigint): void {
    const timeoutMs = this.db.sessions.get(session);
    if (timeoutMs === undefined) return;
    if (this.sessions.check(session, THIS_SERVER) === Code.sessionExpired) return;
    this.sessions.setClosing(session);
    this.expire(session, timeoutMs);
  }

  override stop(): void {
    super.stop();
    this.stopSweeping();
  }
}
