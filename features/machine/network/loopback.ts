/** Listens on loopback ports, which only local programs can reach. */

import { randomInt } from 'node:crypto';
import type { Socket as DatagramSocket } from 'node:dgram';
import type { AddressInfo, Server } from 'node:net';
import { getSystemErrorMap } from 'node:util';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';

export const LOOPBACK = '127.0.0.1';
/** Ports from 32768 on are avoided, since the system may give them to any socket while their owner is down. */
const PORT_RANGE = { min: 20_000, max: 32_768 };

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

/** Like {@link listenOnLoopback}, for UDP. */
export function bindOnLoopback(socket: DatagramSocket, port: number, what: string): Promise<void> {
  return new Promise((resolve, reject) => {
    socket.on('error', (error) => reject(listenError(error, port, what)));
    socket.bind(port, LOOPBACK, resolve);
  });
}

export function isPortInUse(error: unknown): boolean {
  return error instanceof QuorateError && error.code === 'serve/port-in-use';
}

/** Yields ports without end, in a random order. */
export function* randomPorts(): Generator<number, never> {
  for (;;) yield randomInt(PORT_RANGE.min, PORT_RANGE.max);
}

function listenError(error: NodeJS.ErrnoException, port: number, what: string): Error {
  if (error.code === 'EADDRINUSE') return new QuorateError('serve/port-in-use', { port, what });
  const systemError = error.errno === undefined ? undefined : getSystemErrorMap().get(error.errno);
  return systemError
    ? new QuorateError('serve/port-refused', { port, what, why: systemError[1] })
    : error;
}
