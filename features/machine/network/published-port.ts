/** A port on this machine's loopback interface, which a keeper relays to a host (../keeper/relay.ts). */

import { createSocket, type Socket as DatagramSocket } from 'node:dgram';
import { createServer, type Server } from 'node:net';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { KeeperLink } from '../keeper/link.ts';
import type { RelayTarget } from '../keeper/network-protocol.ts';
import { bindOnLoopback, isPortInUse, listenOnLoopback, randomPorts } from './loopback.ts';

/** How many random ports to try, if any will do. */
const MAX_ATTEMPTS = 1_000;

export interface PortRequest extends Omit<RelayTarget, 'address'> {
  readonly host: string;
  /** It gets the first one that is free. If there are none, it gets any. */
  readonly localPorts: readonly number[];
}

/** As `--forward` names it: `db:5432`, or `dns:53/udp`. */
export function targetOf({ host, port, protocol }: PortRequest): string {
  return `${host}:${port}${protocol === 'udp' ? '/udp' : ''}`;
}

export class PublishedPort {
  /** 0 until it has been opened. */
  localPort = 0;
  /** Undefined while the port is closed. */
  private address: string | undefined;

  /** @param id unique among the ports of the keeper */
  constructor(
    readonly request: PortRequest,
    private readonly keeper: KeeperLink,
    private readonly id: number,
  ) {}

  /**
   * Relays to this address from now on. Without one, the port refuses.
   * @throws QuorateError serve/cannot-publish
   */
  async routeTo(address: string | undefined): Promise<void> {
    const { keeper, id, request } = this;
    if (address === this.address) return;
    if (this.address !== undefined) await keeper.call({ verb: 'end-relay', id });
    this.address = address;
    if (address === undefined) return;

    const socket = await this.bind();
    const { protocol, port } = request;
    await keeper.call({ verb: 'relay', id, target: { protocol, address, port } }, socket);
    // This closes only our copy of the socket.
    socket.close();
  }

  private async bind(): Promise<Server | DatagramSocket> {
    const { protocol } = this.request;
    const name = targetOf(this.request);

    let lastError: QuorateError | undefined;
    for (const localPort of this.candidates) {
      try {
        const socket = await openSocket(protocol, localPort, name);
        this.localPort = localPort;
        return socket;
      } catch (error) {
        if (!(error instanceof QuorateError)) throw error;
        const why = isPortInUse(error) ? 'it is already in use' : String(error.parameters.why);
        lastError = new QuorateError('serve/cannot-publish', { name, port: localPort, why });
      }
    }
    throw lastError;
  }

  private get candidates(): Iterable<number> {
    const { localPorts } = this.request;
    if (this.localPort !== 0) return [this.localPort];
    return localPorts.length > 0 ? localPorts : randomPorts().take(MAX_ATTEMPTS);
  }
}

async function openSocket(
  protocol: RelayTarget['protocol'],
  port: number,
  name: string,
): Promise<Server | DatagramSocket> {
  if (protocol === 'tcp') {
    // A client that comes before the keeper has the socket is too early for the member too.
    const server = createServer((client) => client.on('error', () => {}).resetAndDestroy());
    await listenOnLoopback(server, port, name);
    return server;
  }

  const socket = createSocket('udp4');
  await bindOnLoopback(socket, port, name).catch((error) => {
    socket.close();
    throw error;
  });
  return socket;
}
