/** The warnings with which the Java client says why it lost a connection or a session. */

import type { System } from '../../simulator/host/system.ts';
import { hexId } from '../../stdlib/java/index.ts';
import { javaAddress } from '../server/logger.ts';
import type { ServerAddress } from './host-list.ts';

/** A log callback. Its arguments are the simple name of the logging Java class, the message, and the exception text. */
export type ClientLogger = Record<
  'warn' | 'error',
  (place: string, message: string, cause?: string) => void
>;

const PLACE = 'ClientCnxn';
const NESTED = 'org.apache.zookeeper.ClientCnxn$';

export class ClientLog {
  constructor(
    private readonly sys: System,
    private readonly logger: ClientLogger | undefined,
    private readonly session: { readonly id: bigint },
  ) {}

  /** @param exception undefined if the server has closed the connection */
  lost({ host, port }: ServerAddress, exception?: string): void {
    if (!this.logger) return;
    const id = hexId(this.session.id);
    const what = `Session ${id} for server ${javaAddress(this.sys, host, port)}, Closing socket connection.`;
    const next = 'Attempting reconnect except it is a SessionExpiredException.';
    const ended = `EndOfStreamException: Unable to read additional data from server sessionid ${id}, likely server has closed socket`;
    this.logger.warn(PLACE, `${what} ${next}`, exception ?? ended);
  }

  timedOut(server: ServerAddress, silentMs: number): void {
    const text = `Client session timed out, have not heard from server in ${Math.round(silentMs)}ms for session id ${hexId(this.session.id)}`;
    this.logger?.warn(PLACE, text);
    this.lost(server, `${NESTED}SessionTimeoutException: ${text}`);
  }

  expired(server: ServerAddress): void {
    const text = `Unable to reconnect to ZooKeeper service, session ${hexId(this.session.id)} has expired`;
    this.logger?.warn(PLACE, text);
    this.lost(server, `${NESTED}SessionExpiredException: ${text}`);
  }
}
