/** Listens on loopback ports, which only local programs can reach. */

import type { AddressInfo, Server } from 'node:net';
import { getSystemErrorMap } from 'node:util';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';

export const LOOPBACK = '127.0.0.1';

/**
 * Starts listening and returns the bound port. Port 0 picks a free port. `what` names the server in errors.
 * @throws QuorateError serve/port-in-use, serve/port-refused
 */
export function listenOnLoopback(server: Server, port: number, what: string): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', (error) => reject(listenError(error, port, what)));
    server.listen(port, LOOPBACK, () => resolve((server.address() as AddressInfo).port));
  });
}

function listenError(error: NodeJS.ErrnoException, port: number, what: string): Error {
  if (error.code === 'EADDRINUSE') return new QuorateError('serve/port-in-use', { port, what });
  const systemError = error.errno === undefined ? undefined : getSystemErrorMap().get(error.errno);
  return systemError
    ? new QuorateError('serve/port-refused', { port, what, why: systemError[1] })
    : error;
}
