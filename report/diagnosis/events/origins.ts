/**
 * Finds each event's origin: the event that its process was handling, or a blocking condition such as a cut link.
 *
 * The `cause` is the event that the simulator recorded. The `obstacle` is the event that began a blocking condition.
 * The `origin` is whichever of the two explains the event better, and chains follow it. For example, a timeout's cause
 * may be an old request, while its obstacle and origin is the fault that silenced the peer.
 */

import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { limitMsOf } from '../../../core/simulator/host/records/timeout.ts';
import type { EventRef, RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { FaultState } from '../../../core/timeline/view/fault-state.ts';
import { WORKLOAD_KIND } from '../../../core/timeline/workloads/operations.ts';
import type { TimeoutCauseFinder } from './disturbances.ts';

export const STEP_KIND = 'timeline/step';

const DISTURBANCE_KINDS = new Set<string>([
  EVENT_KIND.poweredOff,
  EVENT_KIND.stopped,
  EVENT_KIND.fired,
  'timeline/fault',
]);

/**
 * The maximum delay between a cause and a direct reaction to it. Needed because a heartbeat or polling
 * loop keeps the same recorded cause indefinitely.
 */
const MAX_REACTION_US = 5_000_000;

interface Node {
  readonly record: TraceRecord;
  readonly origin: Node | undefined;
  /** The condition that made the event fail: a silent peer, a closed port, a full disk. */
  readonly obstacle: Node | undefined;
  /** Whether the event is a direct reaction to its origin: the origin is its obstacle, or a recent enough cause. */
  readonly reacts: boolean;
  /** Whether the event or any ancestor is a disturbance: a fault, a power loss, a pause or a daemon's non-zero exit. */
  readonly isBroken: boolean;
}

export class EventOrigins {
  /** The node of each event, indexed by lane and then by sequence number. */
  private readonly nodes: Map<number, Node>[] = [];
  /** The event of each step, by step path. */
  private readonly steps = new Map<string | undefined, RecordOf<'timeline/step'>>();

  constructor(
    trace: readonly TraceRecord[],
    private readonly disturbances: TimeoutCauseFinder,
    private readonly faultState: FaultState,
    isFailure: (record: TraceRecord) => boolean,
  ) {
    // One forward pass is enough, because an event's origin always precedes it in the trace.
    for (const record of trace) {
      const { kind, data, lane, sequence } = record;
      if (kind === STEP_KIND) this.steps.set(data.path, record);

      const cause = this.nodeOf(record.cause);
      const obstacle = this.nodeOf(this.findObstacle(record));
      const isPrompt = cause !== undefined && isPromptReaction(record, cause.record);
      // Prefer the obstacle as origin if the recorded cause is stale or older, or only the obstacle stems from a fault.
      const usesObstacle =
        obstacle !== undefined &&
        (!isPrompt ||
          kind === EVENT_KIND.fired ||
          obstacle.record.time >= cause.record.time ||
          (obstacle.isBroken && !cause.isBroken));
      const origin = usesObstacle ? obstacle : cause;
      const isBroken =
        DISTURBANCE_KINDS.has(kind) || isFailure(record) || origin?.isBroken === true;

      // Starting an operation is not a reaction, although its cause is often the previous operation's end.
      const reacts = (usesObstacle || isPrompt) && kind !== WORKLOAD_KIND.begun;
      this.nodes[lane] ??= new Map();
      this.nodes[lane].set(sequence, { record, origin, obstacle, reacts, isBroken });
    }
  }

  find(ref: EventRef | undefined): TraceRecord | undefined {
    return this.nodeOf(ref)?.record;
  }

  /** The event and all its origins, nearest first. */
  chain(about: EventRef | undefined): TraceRecord[] {
    const chain: TraceRecord[] = [];
    for (let node = this.nodeOf(about); node; node = node.origin) chain.push(node.record);
    return chain;
  }

  /** Like `chain`, but stops at the first event that is not a direct reaction to its origin. */
  reactions(about: EventRef | undefined): TraceRecord[] {
    const chain: TraceRecord[] = [];
    for (let node = this.nodeOf(about); node; node = node.reacts ? node.origin : undefined)
      chain.push(node.record);
    return chain;
  }

  /** Returns the event that `about` directly reacts to. */
  trigger(about: EventRef): TraceRecord | undefined {
    const node = this.nodeOf(about);
    return node?.reacts ? node.origin?.record : undefined;
  }

  obstacleOf(about: EventRef): TraceRecord | undefined {
    return this.nodeOf(about)?.obstacle?.record;
  }

  /** What follows from the end of a fault, such as the exit of a daemon that resumes too late, belongs to that fault. */
  stepBehind(event: EventRef | undefined): RecordOf<'timeline/step'> | undefined {
    const root = this.reactions(event).find(
      (record) => record.kind === STEP_KIND || record.kind === 'timeline/healed',
    );
    return root?.kind === 'timeline/healed' ? this.stepOfFault(root.data.id) : root;
  }

  stepEvent(path: string): RecordOf<'timeline/step'> | undefined {
    return this.steps.get(path);
  }

  stepOfFault(id: string): RecordOf<'timeline/step'> | undefined {
    return this.steps.get(this.faultState.injected.get(id)?.path);
  }

  /**
   * For a fault that fires, the obstacle is the step that injected it. For an event that waited for a peer, it is what
   * silenced that peer. Otherwise it is the reason that was recorded with the cause, if any.
   */
  private findObstacle(record: TraceRecord): EventRef | undefined {
    if (record.kind === EVENT_KIND.fired) return this.stepOfFault(record.data.id);
    const silence = record.awaits.length > 0 ? this.disturbances.causeOfTimeout(record) : undefined;
    return silence ?? record.cause?.reason;
  }

  private nodeOf(ref: EventRef | undefined): Node | undefined {
    return ref && this.nodes[ref.lane]?.get(ref.sequence);
  }
}

/** Whether an event follows its cause soon enough to be a reaction. A time-out is allowed its own duration extra. */
function isPromptReaction(record: TraceRecord, cause: TraceRecord): boolean {
  const waitedUs = record.kind === EVENT_KIND.timeout ? limitMsOf(record) * 1_000 : 0;
  return record.time - cause.time <= waitedUs + MAX_REACTION_US;
}
