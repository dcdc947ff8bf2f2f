/** Answers the run's requests for sockets in the keeper's network. Only published ports are relayed: other sockets are handed over. */

import type { SendHandle } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { DelayLine } from './delay-line.ts';
import { serveNames } from './name-server.ts';
import type { Execution, NetworkAnswer, NetworkCall } from './network-protocol.ts';
import { Relay } from './relay.ts';
import { findOwner, type ProcessesById } from './socket-owner.ts';

const delayLine = new DelayLine();
const relay = new Relay();

interface KeeperState {
  readonly processes: ProcessesById;
  /** Returns the program's exit status, or undefined if the member has ended. */
  execute(memberId: number, execution: Execution): Promise<number | undefined>;
}

export async function answerNetworkCall(
  { call, request }: NetworkCall,
  socket: SendHandle,
  { processes, execute }: KeeperState,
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
        await serveNames(request.recordsFile, request.port);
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
      case 'relay':
        await relay.open(request.id, request.target, socket);
        return await answer({});
      case 'end-relay':
        relay.close(request.id);
        return await answer({});
      case 'execute':
        return await answer({ status: await execute(request.memberId, request.execution) });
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
