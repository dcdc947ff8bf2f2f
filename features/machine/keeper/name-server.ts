/** Docker's embedded DNS server, for the containers of one host. */

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type Answer, decode, encode, RECURSION_AVAILABLE, RECURSION_DESIRED } from 'dns-packet';
import { type AddressesByName, NAME_SERVER_ADDRESS } from './network-protocol.ts';

const TTL_SECONDS = 600;
const NO_SUCH_NAME = 3;

/** @param recordsFile has the `AddressesByName` as JSON, and may be replaced at any time */
export async function serveNames(recordsFile: string, ownPort: number): Promise<void> {
  // A container's undeclared name server may bind the same port on all addresses.
  const socket = createSocket({ type: 'udp4', reuseAddr: true }, (query, { port, address }) => {
    const response = respond(query, JSON.parse(readFileSync(recordsFile, 'utf8')));
    if (response) socket.send(response, port, address, () => {});
  });
  await once(socket.bind(ownPort, NAME_SERVER_ADDRESS), 'listening');
}

/** Undefined for a datagram that is no query. */
export function respond(query: Buffer, records: AddressesByName): Buffer | undefined {
  try {
    const { id, questions = [] } = decode(query);
    const { name, type } = questions[0]!;
    const key = name.toLowerCase();
    const addresses = Object.hasOwn(records, key) ? records[key]! : undefined;

    const answers = shuffled(type === 'A' ? (addresses ?? []) : []).map(
      (data): Answer => ({ type: 'A', name, ttl: TTL_SECONDS, data }),
    );
    const flags = RECURSION_DESIRED | RECURSION_AVAILABLE | (addresses ? 0 : NO_SUCH_NAME);
    return encode({ type: 'response', id, flags, questions, answers });
  } catch {
    return undefined;
  }
}

/** Most clients take the first address, so this spreads them over the replicas. */
function shuffled(addresses: readonly string[]): string[] {
  return addresses
    .map((address) => ({ address, rank: Math.random() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ address }) => address);
}
