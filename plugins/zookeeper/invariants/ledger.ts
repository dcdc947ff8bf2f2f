/**
 * Stores what an invariant knows about each transaction, with bounded memory. A transaction is
 * dropped once all known servers have it applied and on disk, but the newest are always kept, for
 * servers that join late or lose their disk.
 */

import type { InvariantDefinition, TraceEvent } from '../../../core/plugin/index.ts';
import type { EventOf, EventWith, Handlers } from '../trace.ts';
import { type Fail, ServerIds, zxidOf } from './history.ts';

/** Number of transactions that are stored and dropped together. */
const PAGE = 1_024;
/** Number of pages that are always kept. */
const RECENT = 4;

export class Ledger<T> {
  private readonly pages = new Map<number, T[]>();
  private droppedBelow = 0;

  /** @param floor returns the last zxid that every server has applied and written to disk */
  constructor(private readonly floor: () => number) {}

  /** Undefined for a transaction that was not stored or is already dropped. */
  get(zxid: number): T | undefined {
    return this.pages.get(Math.floor(zxid / PAGE))?.[zxid % PAGE];
  }

  /** Whether the entry was dropped because every server has the transaction. */
  isDropped(zxid: number): boolean {
    return zxid < this.droppedBelow;
  }

  set(zxid: number, what: T): void {
    if (this.isDropped(zxid)) return;
    const number = Math.floor(zxid / PAGE);
    let page = this.pages.get(number);
    if (page === undefined) {
      page = [];
      this.pages.set(number, page);
      this.dropOldPages();
    }
    page[zxid % PAGE] = what;
  }

  private dropOldPages(): void {
    const floor = this.floor();
    for (const number of this.pages.keys()) {
      const end = (number + 1) * PAGE;
      if (this.pages.size <= RECENT || end > floor) return;
      this.pages.delete(number);
      this.droppedBelow = Math.max(this.droppedBelow, end);
    }
  }
}

/** Tracks how far each known server has applied and logged. */
class Progress {
  private readonly servers = new ServerIds();
  private readonly logged = new Map<number, number>();
  private readonly applied = new Map<number, number>();

  /** The last zxid that every known server has applied and written to disk. */
  readonly floor = (): number => {
    let floor = Number.POSITIVE_INFINITY;
    for (const [server, applied] of this.applied) {
      floor = Math.min(floor, applied, this.logged.get(server) ?? 0);
    }
    return floor;
  };

  setLogged(event: TraceEvent, zxid: number): void {
    this.logged.set(this.servers.keyOf(event), zxid);
  }

  setApplied(event: TraceEvent, zxid: number): void {
    this.applied.set(this.servers.keyOf(event), zxid);
  }

  setEnd(event: TraceEvent, zxid: number): void {
    this.setLogged(event, zxid);
    this.setApplied(event, zxid);
  }

  /** Records where a restarted server's log ends. The tail of the log may still be truncated later. */
  recordRestart(event: EventOf<'recovered'>, zxid: number): void {
    this.servers.recordId(event);
    this.setLogged(event, zxid);
    const applied = this.applied.get(this.servers.keyOf(event));
    this.setApplied(event, Math.min(zxid, applied ?? zxid));
  }
}

const isApplied = (progress: Progress, event: EventWith<'zxid'>) =>
  progress.setApplied(event, zxidOf(event));

const PROGRESS: Handlers<Progress> = {
  recovered: (progress, event) => progress.recordRestart(event, zxidOf(event)),
  truncated: (progress, event) => progress.setEnd(event, zxidOf(event)),
  'snapshot-installed': isApplied,
  established: isApplied,
  delivered: isApplied,
  logged: (progress, event) => progress.setLogged(event, zxidOf(event)),
};

type Handler<S> = (state: S, event: TraceEvent, fail: Fail) => void;
/** Handlers as the runtime calls them, by a kind that is known only then. */
type HandlersByKind<S> = Readonly<Record<string, Handler<S> | undefined>>;

/** Creates a ledger that drops the transactions that all servers have. */
export type LedgerFactory = <T>() => Ledger<T>;

export interface StateWithProgress<S> {
  readonly progress: Progress;
  readonly own: S;
}

/** Defines an invariant that uses a {@link Ledger} for transactions. `start` creates ledgers. */
export function defineWithLedger<S>(invariant: {
  readonly summary: string;
  readonly start: (open: LedgerFactory) => S;
  /** Prepares the new state with which `accept-loss` has replaced the old one. */
  readonly afterLoss?: (state: NoInfer<S>, hosts: readonly string[]) => void;
  readonly on: Handlers<NoInfer<S>>;
}): InvariantDefinition<StateWithProgress<S>> {
  const { summary, start, on } = invariant;
  const kinds = [...new Set([...Object.keys(PROGRESS), ...Object.keys(on)])];

  const handler = (kind: string): Handler<StateWithProgress<S>> => {
    const first = (PROGRESS as HandlersByKind<Progress>)[kind];
    const then = (on as HandlersByKind<S>)[kind];
    return ({ progress, own }, event, fail) => {
      first?.(progress, event, fail);
      then?.(own, event, fail);
    };
  };

  return {
    summary,
    start: () => {
      const progress = new Progress();
      return { progress, own: start(() => new Ledger(progress.floor)) };
    },
    afterLoss: ({ own }, hosts) => invariant.afterLoss?.(own, hosts),
    on: Object.fromEntries(kinds.map((kind) => [kind, handler(kind)])),
  };
}
