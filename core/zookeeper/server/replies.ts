/**
 * Sends the replies to clients: the result for a write, the current data for a read, and only a
 * header for a failed request.
 */

import { Code } from '../protocol/codes.ts';
import { encodeUtf8, JuteWriter } from '../protocol/jute.ts';
import { MultiResponse, type MultiResult } from '../protocol/multi.ts';
import { Op, Xid } from '../protocol/opcodes.ts';
import { Stat } from '../protocol/records.ts';
import type { TxnResult } from '../tree/data-tree.ts';
import type { ConnectedClient } from './connected-client.ts';
import { errorCodeOf } from './prep.ts';
import { ErrorWithBody, ReadReply } from './reads.ts';
import { KeeperError, type Request } from './request.ts';
import { logUnreadable } from './request-log.ts';
import { ResponseCache } from './response-cache.ts';
import type { ServerContext } from './server-context.ts';

export class Replies {
  /** A buffer that is reused for the bodies of read replies. */
  private readonly body = new JuteWriter(1024);
  private readonly caches: { readonly data: ResponseCache; readonly children: ResponseCache };

  constructor(private readonly parts: ServerContext) {
    const { metrics } = parts;
    this.caches = {
      data: new ResponseCache(
        metrics.response_packet_cache_hits,
        metrics.response_packet_cache_misses,
      ),
      children: new ResponseCache(
        metrics.response_packet_get_children_cache_hits,
        metrics.response_packet_get_children_cache_misses,
      ),
    };
  }

  /** Sends the reply. After the reply to closeSession, closes the connection. */
  send(client: ConnectedClient, request: Request, result: TxnResult | undefined): void {
    const { type, cxid, isLocal } = request;
    const code = replyCode(request, result);
    const xid = type === Op.ping ? Xid.ping : cxid;
    if (code === Code.ok && result === undefined && !isLocal) {
      return this.sendRead(client, request, xid);
    }
    client.respond(xid, this.parts.db.lastZxid, code, (output) => {
      if (code === Code.ok && result !== undefined) this.writeResult(output, type, result);
    });
    if (code === Code.ok && type === Op.closeSession) client.close();
  }

  private sendRead(client: ConnectedClient, request: Request, xid: number): void {
    const { body, parts } = this;
    body.clear();

    let code: number = Code.ok;
    try {
      new ReadReply(body, parts, this.caches, client, request).write();
    } catch (error) {
      code = errorCodeOf(error);
      if (!(error instanceof KeeperError)) {
        logUnreadable(parts.logger, 'FinalRequestProcessor', request, undefined, error);
      }
      if (!(error instanceof ErrorWithBody)) body.clear();
    }
    client.respond(xid, parts.db.lastZxid, code, (output) => output.raw(body.written()));
  }

  private writeResult(output: JuteWriter, type: number, result: TxnResult): void {
    switch (type) {
      case Op.create:
        return output.string(result.path ?? null);
      case Op.create2:
      case Op.createContainer:
      case Op.createTTL:
        output.string(result.path ?? null);
        return Stat.write(output, result.stat as Stat);
      case Op.reconfig:
        output.buffer(encodeUtf8(this.parts.membership?.current.text ?? ''));
        return Stat.write(output, result.stat as Stat);
      case Op.setData:
      case Op.setACL:
        return Stat.write(output, result.stat as Stat);
      case Op.multi:
        return MultiResponse.write(output, (result.results ?? []).map(multiResult));
    }
  }
}

/** Whether the request failed because its session moved to another server. Such a request gets no reply. */
export function isSessionMoved(request: Request, result: TxnResult | undefined): boolean {
  return replyCode(request, result) === Code.sessionMoved;
}

function replyCode(request: Request, result: TxnResult | undefined): number {
  if (result === undefined) return request.error;
  if (result.type === Op.error && request.upgradeError !== Code.ok) return request.upgradeError;
  // A SessionMoved error in one operation of a multi applies to the whole connection.
  const isMoved = result.results?.some(({ err }) => err === Code.sessionMoved) ?? false;
  return isMoved ? Code.sessionMoved : result.err;
}

function multiResult(result: TxnResult): MultiResult {
  const { path = '', stat } = result;
  switch (result.type) {
    case Op.create:
      return result.err === Code.ok ? { type: Op.create, path } : failure(result.err);
    case Op.create2:
    case Op.createContainer:
    case Op.createTTL:
      return { type: Op.create2, path, stat: stat as Stat };
    case Op.delete:
    case Op.check:
      return { type: result.type };
    case Op.setData:
      return { type: Op.setData, stat: stat as Stat };
    default:
      return failure(result.err);
  }
}

function failure(code: number): MultiResult {
  return { type: Op.error, code };
}
