/**
 * Name resolution and routing. There is no DNS: names come from the host's current `/etc/hosts`.
 * Matching ignores case, and the first matching line wins.
 */

import type { PeerHost } from './peers.ts';

const LOOPBACK = '127.0.0.1';
export const ANY_ADDRESS = '0.0.0.0';

export interface HostsFile {
  readonly changes: number;
  read(): Uint8Array;
}

interface HostsTable {
  readonly text: string;
  readonly addresses: ReadonlyMap<string, string>;
}

/** Caches the last parsed file, because most hosts have the same `/etc/hosts`. */
let lastParsed: HostsTable = { text: '', addresses: new Map() };

export class HostNames {
  private readonly peers: PeerIndex;
  /** Hosts whose address has changed, indexed by lane and by every new address. */
  private readonly moved = {
    byLane: new Map<number, PeerHost>(),
    byAddress: new Map<string, PeerHost>(),
  };
  private file: HostsFile | undefined;
  private changes = -1;
  private updates = 0;
  private addresses: ReadonlyMap<string, string> = new Map();

  /** @param hostsFile returns `/etc/hosts`; if that file is missing, every host name resolves */
  constructor(
    public self: PeerHost,
    peers: readonly PeerHost[],
    private readonly hostsFile: () => HostsFile | undefined = () => undefined,
  ) {
    this.peers = indexPeers(peers);
  }

  /** A number that stays the same for as long as all names resolve to the same hosts. */
  get version(): number {
    this.refresh();
    return this.updates;
  }

  hostInLane(lane: number): PeerHost | undefined {
    return this.moved.byLane.get(lane) ?? this.peers.byLane.get(lane);
  }

  /** Changes a host's address. Packets to the old address still reach the host, which ignores them. */
  move(host: string, address: string): void {
    const peer = { ...this.peers.byName.get(host.toLowerCase())!, address };
    this.updates++;
    this.moved.byLane.set(peer.lane, peer);
    this.moved.byAddress.set(address, peer);
    if (peer.lane === this.self.lane) this.self = peer;
  }

  /** Whether `address`, the destination of a packet routed to this host, is one that the host no longer has. */
  isFormer(address: string): boolean {
    return (
      this.moved.byLane.has(this.self.lane) && (this.hostAt(address) ?? this.self) !== this.self
    );
  }

  /** Returns the address of a name. An address resolves to itself. */
  lookUp(name: string): string | undefined {
    if (isAddress(name)) return name;
    const wanted = name.toLowerCase().replace(/\.$/, '');
    this.refresh();
    const listed = this.addresses.get(wanted) ?? (wanted === 'localhost' ? LOOPBACK : undefined);
    if (listed !== undefined) return listed;
    const peer = this.peers.byName.get(wanted);
    return peer && (this.file === undefined || peer.isOutside)
      ? this.hostInLane(peer.lane)!.address
      : undefined;
  }

  /** Reads `/etc/hosts` again if it has changed. */
  private refresh(): void {
    const file = this.hostsFile();
    if (file === this.file && (file?.changes ?? -1) === this.changes) return;
    this.updates++;
    const text = file ? new TextDecoder().decode(file.read()) : '';
    if (text !== lastParsed.text) lastParsed = { text, addresses: readHosts(text) };
    this.file = file;
    this.changes = file?.changes ?? -1;
    this.addresses = lastParsed.addresses;
  }

  /** Returns the host that receives packets sent to this address. All of 127.0.0.0/8 is the local host. */
  hostAt(address: string): PeerHost | undefined {
    if (address === LOOPBACK || address === ANY_ADDRESS || address === this.self.address)
      return this.self;
    const peer = this.moved.byAddress.get(address) ?? this.peers.byAddress.get(address);
    return peer ?? (address.startsWith('127.') ? this.self : undefined);
  }
}

interface PeerIndex {
  readonly byLane: ReadonlyMap<number, PeerHost>;
  readonly byName: ReadonlyMap<string, PeerHost>;
  readonly byAddress: ReadonlyMap<string, PeerHost>;
}

const indexes = new WeakMap<readonly PeerHost[], PeerIndex>();

function indexPeers(peers: readonly PeerHost[]): PeerIndex {
  const index = indexes.get(peers) ?? {
    byLane: new Map(peers.map((peer) => [peer.lane, peer])),
    byName: indexBy(peers, ({ name }) => name.toLowerCase()),
    byAddress: indexBy(peers, ({ address }) => address),
  };
  indexes.set(peers, index);
  return index;
}

/** Indexes peers by a key. If keys collide, the first peer wins. */
function indexBy(peers: readonly PeerHost[], keyOf: (peer: PeerHost) => string) {
  return new Map(peers.toReversed().map((peer) => [keyOf(peer), peer]));
}

/** Whether a listener bound to `bound` receives packets sent to `address`. */
export function acceptsAddress(bound: string | undefined, address: string): boolean {
  return (
    bound === undefined || bound === ANY_ADDRESS || address === ANY_ADDRESS || bound === address
  );
}

function isAddress(text: string): boolean {
  return /^\d{1,3}(\.\d{1,3}){3}$/.test(text);
}

function readHosts(text: string): Map<string, string> {
  const table = new Map<string, string>();
  for (const line of text.split('\n')) {
    const [address, ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (address === undefined || !isAddress(address)) continue;
    for (const name of names) {
      const key = name.toLowerCase();
      if (!table.has(key)) table.set(key, address);
    }
  }
  return table;
}
