/** Answers the run's requests for sockets in the keeper's network. The sockets are handed over, so no data is relayed. */

import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { DelayLine } from './delay-line.ts';
import { serveNames } from './name-server.ts';
import type { NetworkAnswer, NetworkCall } from './network-protocol.ts';
import { findOwner, type ProcessesById } from './socket-owner.ts';

const delayLine = new DelayLine();

export async function answerNetworkCall(
  { call, request }: NetworkCall,
  processes: ProcessesById,
): Promise<void> {
  const answer = (fields: Partial<NetworkAnswer>, handle?: Server | Socket) =>
    new Promise<void>((resolve) => {
      process.send!({ kind: 'network', call, ...fields }, handle, {}, () => resolve());
    });

  try {
    switch (request.verb) {
      case 'ping':
        return await answer({});
      case 'serve-names':
        await serveNames(request.recordsFile);
        return await answer({});
      case 'listen': {
        const server = createServer((socket) => socket.destroy()).listen(request.port, '0.0.0.0');
        await once(server, 'listening');
        await answer({}, server);
        // This closes only the keeper's copy of the socket. The run's copy keeps listening.
        return void server.close();
      }
      case 'connect':
        return await answer({}, await connectToFirst(request.addresses, request.port));
      case 'find-owner':
        return await answer({ owner: findOwner(processes, request.localPort, request.remotePort) });
      case 'delay':
        await delayLine.setDelays(request.delays);
        return await answer({});
    }
  } catch (error) {
    await answer({ error: (error as Error).message });
  }
}

async function connectToFirst(
  addresses: readonly string[],
  port: number,
): Promise<Socket | undefined> {
  for (const host of addresses) {
    // Paused, or a server's greeting could be read here and be lost.
    const socket = connect({ host, port, noDelay: true }).pause();
    try {
      await once(socket, 'connect');
      return socket;
    } catch {
      // The next address may accept.
    }
  }

  return undefined;
}
