/** The listening ports of a host, and the events that explain refused and accepted connections. */

import type { EventRef } from '../../kernel/trace.ts';
import type { Process } from '../process/process.ts';
import type { Connection, Listener } from '../system.ts';

export interface ListeningSocket {
  readonly owner: Process;
  readonly accept: (connection: Connection) => void;
  /** Undefined for all addresses of the host. */
  readonly address: string | undefined;
  readonly backlog: number;
  readonly onForeignClient: (() => void) | undefined;
  /** Number of established connections that the process has not accepted yet. */
  waiting: number;
  readonly openedUs: number;
  /** By the client's lane. */
  readonly lastAcceptedUs: Map<number, number>;
}

export type ListenerRecord = {
  readonly program: string;
  readonly address: string | null;
  readonly port: number;
  readonly openedUs: number;
  readonly lastAccepted: [lane: number, timeUs: number][];
};

/** A refused connection from the host in `lane`, with its destination. */
export type Refusal = {
  readonly lane: number;
  readonly address: string;
  readonly port: number;
  readonly timeUs: number;
};

/** For failure reports: the open ports, and the last refusal for each client host and port. */
export type PortRecords = { readonly listeners: ListenerRecord[]; readonly refusals: Refusal[] };

interface PortHistory {
  readonly openedBy: EventRef | undefined;
  closedBy: EventRef | undefined;
  /** The lanes of the hosts whose connections were refused since the port was closed. */
  readonly refused: Set<number>;
}

export class Listeners {
  private readonly byPort = new Map<number, ListeningSocket>();
  private readonly histories = new Map<number, PortHistory>();
  private readonly lastRefusals = new Map<string, Refusal>();

  /** @param cause returns the event that opens or closes a port */
  constructor(
    private readonly changed: () => void,
    private readonly cause: () => EventRef | undefined,
  ) {}

  get ports(): number[] {
    return [...this.byPort.keys()];
  }

  get(port: number): ListeningSocket | undefined {
    return this.byPort.get(port);
  }

  add(port: number, listening: ListeningSocket): Listener {
    this.byPort.set(port, listening);
    const refused = this.histories.get(port)?.refused ?? new Set();
    this.histories.set(port, { openedBy: this.cause(), closedBy: undefined, refused });
    this.changed();
    const close = () => {
      if (this.byPort.get(port) === listening) this.remove([port]);
    };
    return { port, close };
  }

  get portsEverOpen(): number[] {
    return [...this.histories.keys()];
  }

  hasBeenOpen(port: number): boolean {
    return this.histories.has(port);
  }

  /** Returns the event that closed a port, or undefined if the port is open or was never opened. */
  closedBy(port: number): EventRef | undefined {
    return this.histories.get(port)?.closedBy;
  }

  get records(): PortRecords {
    const listeners = [...this.byPort].map(([port, socket]) => ({
      program: socket.owner.program.name,
      address: socket.address ?? null,
      port,
      openedUs: socket.openedUs,
      lastAccepted: [...socket.lastAcceptedUs],
    }));
    return { listeners, refusals: [...this.lastRefusals.values()] };
  }

  recordRefusal(refusal: Refusal): void {
    const { lane, port } = refusal;
    this.lastRefusals.set(`${lane}:${port}`, refusal);
    if (this.closedBy(port)) this.histories.get(port)!.refused.add(lane);
  }

  /** Returns the event that reopened a port, once, if the host in `lane` had been refused while the port was closed. */
  reopenedBy(port: number, lane: number): EventRef | undefined {
    const history = this.histories.get(port);
    return history?.refused.delete(lane) ? history.openedBy : undefined;
  }

  release(owner: Process): void {
    this.remove(this.ports.filter((port) => this.byPort.get(port)!.owner === owner));
  }

  clear(): void {
    this.remove(this.ports);
  }

  private remove(ports: readonly number[]): void {
    for (const port of ports) {
      this.byPort.delete(port);
      this.histories.get(port)!.closedBy = this.cause();
    }
    if (ports.length > 0) this.changed();
  }
}
