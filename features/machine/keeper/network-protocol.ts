/** What a run asks of a keeper that lives in a host's own network, where the run cannot open sockets itself. */

/** Applies to packets from these addresses that have one of these ports at either end. No ports means all packets. */
export interface PacketDelay {
  readonly sources: readonly string[];
  readonly ports: readonly number[];
  readonly delayMs: number;
  readonly jitterMs: number;
}

/** The loopback UDP ports at the two ends of the tunnel for delayed packets. They are above the ephemeral range. */
export const TUNNEL_PORTS = { kernel: 65_534, keeper: 65_535 };
/** The broadcast address of loopback. The kernel delivers a tunnel's packets for an ordinary local address to no socket. */
export const KEEPER_TUNNEL_ADDRESS = '127.255.255.255';

export const NAME_SERVER_ADDRESS = '127.0.0.11';
/** As in Docker, a redirection frees port 53 for a container that has a name server of its own. */
export const NAME_SERVER_PORTS = { usual: 53, redirected: 65_533 };

/** The names are in lower case. */
export type AddressesByName = Readonly<Record<string, readonly string[]>>;

export interface RelayTarget {
  readonly protocol: 'tcp' | 'udp';
  readonly address: string;
  readonly port: number;
}

/** A program that the user runs beside a member. */
export interface Execution {
  readonly args: readonly string[];
  /** A Unix socket that listens. It gets the program's output, and provides what is typed. */
  readonly socketPath: string;
  /** Without it, the program reads from /dev/null. */
  readonly terminal?: TerminalSettings | undefined;
}

export interface TerminalSettings {
  /** The value of TERM. */
  readonly type: string;
  readonly rows: number;
  readonly columns: number;
}

export type NetworkRequest =
  | { readonly verb: 'ping' }
  | { readonly verb: 'serve-names'; readonly recordsFile: string; readonly port: number }
  /** Answered with a server. */
  | { readonly verb: 'listen'; readonly port: number }
  /** Answered with a socket, unless every address refuses. */
  | { readonly verb: 'connect'; readonly addresses: readonly string[]; readonly port: number }
  /** Answered with the id of the process that has this TCP connection. */
  | { readonly verb: 'find-owner'; readonly localPort: number; readonly remotePort: number }
  | { readonly verb: 'delay'; readonly delays: readonly PacketDelay[] }
  /** Comes with a socket that listens in the machine's network. */
  | { readonly verb: 'relay'; readonly id: number; readonly target: RelayTarget }
  | { readonly verb: 'end-relay'; readonly id: number }
  /** Answered with the exit status, unless the member has ended. */
  | { readonly verb: 'execute'; readonly memberId: number; readonly execution: Execution };

/** Calls are numbered and answered in any order, since connecting to a paused process can take long. */
export interface NetworkCall {
  readonly kind: 'network';
  readonly call: number;
  readonly request: NetworkRequest;
}

export interface NetworkAnswer {
  readonly kind: 'network';
  readonly call: number;
  readonly owner?: number | undefined;
  readonly status?: number | undefined;
  readonly error?: string;
}
