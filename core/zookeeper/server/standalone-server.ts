/** A standalone server (`ZooKeeperServer` in `ZooKeeperServerMain`). */

import { assert } from '../../simulator/kernel/assert.ts';
import { LogWriter } from './log-writer.ts';
import { PrimaryServer } from './primary-server.ts';
import type { Request } from './request.ts';
import type { ServerContext } from './server-context.ts';

/** The server id in the session ids of a standalone server. */
const SERVER_ID = 1;

export class StandaloneServer extends PrimaryServer {
  private readonly log: LogWriter;
  /** Requests that are being written to the transaction log, in commit order. */
  private readonly pending: Request[] = [];

  constructor(parts: ServerContext) {
    super(parts, 'standalone', SERVER_ID, parts.db.lastZxid);
    const { sys, db, config, logger } = parts;
    this.log = new LogWriter(sys, db, config, logger, (entry) => {
      const request = this.pending.shift();
      assert(request?.entry === entry, 'the request that is committed is the one that was logged');
      this.queue.commit(request);
    });
  }

  protected prepared(request: Request): void {
    if (request.connection !== undefined) this.queue.enqueue(request);
    if (request.entry === undefined) return this.log.recordRead();
    this.pending.push(request);
    this.log.append(request.entry);
  }
}
