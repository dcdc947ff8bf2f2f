/** The hosts on the network, and the properties of the links between them. */

export interface PeerHost {
  readonly lane: number;
  readonly name: string;
  readonly address: string;
  readonly site?: string | undefined;
  /** True for an external, non-simulated program that connects to the cluster. Its name needs no `/etc/hosts` entry. */
  readonly isOutside?: boolean;
}

/** Sending site -> receiving site -> one-way latency in microseconds. */
export type SiteLatencies = Readonly<Record<string, Readonly<Record<string, number>>>>;

export interface NetworkOptions {
  readonly seed: number;
  readonly hosts: readonly PeerHost[];
  /** Each alias that several hosts have, in lower case -> the names of these hosts. */
  readonly sharedNames?: ReadonlyMap<string, readonly string[]>;
  /** Lanes that are notified of the hosts' listening ports, so that they can refuse connections. */
  readonly portObservers?: readonly PeerHost[];
  /** One-way latency between different hosts, microseconds. */
  readonly latency: number;
  readonly siteLatencies?: SiteLatencies;
  readonly jitter: number;
  readonly bytesPerSecond: number;
  readonly unreachable: 'silent' | 'neighbour';
}
