/**
 * Serves read-only clients while there is no leader (`ReadOnlyZooKeeperServer`). A client gets a
 * new session only where local sessions are enabled.
 */

import { Code } from '../protocol/codes.ts';
import { Op } from '../protocol/opcodes.ts';
import type { ConnectedClient } from '../server/connected-client.ts';
import { isWrite } from '../server/prep.ts';
import type { Request } from '../server/request.ts';
import { ZooKeeperServer } from '../server/server.ts';
import type { PeerContext } from './role.ts';

export class ReadOnlyServer extends ZooKeeperServer {
  constructor(parts: PeerContext) {
    super(parts, 'read-only', parts.sid);
  }

  protected accept(request: Request): void {
    const needsLeader = !request.isLocal && (isWrite(request.type) || request.type === Op.sync);
    if (needsLeader) return this.refuse(request);
    this.queue.enqueue(request);
  }

  /** Refuses to resume a global session, since it may have expired elsewhere in the ensemble. */
  protected revalidate(connection: ConnectedClient): void {
    const { session, timeoutMs } = connection;
    if (this.db.sessions.has(session)) return connection.close();
    this.sessionReady(connection, this.sessions.touch(session, timeoutMs), false);
  }

  private refuse({ connection, cxid }: Request): void {
    if (connection === undefined || connection.closed) return;
    this.inProcess--;
    connection.outstanding--;
    connection.reply(cxid, this.db.lastZxid, Code.notReadOnly);
  }
}
