/** Finds the origin of each event: the event being handled, or a condition such as a cut link. */

import type { EventRef, TraceRecord } from '../../../kernel/trace.ts';
import { KIND } from '../../../machine/kinds.ts';
import type { Alterations } from '../view/alterations.ts';
import { WORKLOAD_KIND } from '../workloads/operations.ts';
import type { Disturbances } from './disturbances.ts';

export const STEP = 'timeline/step';

/** Events that always count as a disturbance. */
const BREAKS = new Set<string>([KIND.poweredOff, KIND.stopped, KIND.fired, 'timeline/fault']);

/**
 * In microseconds. A heartbeat or a poll carries the last event of its loop as its cause for ever, so
 * what comes later than this after its cause is no reaction to it.
 */
const LONGEST_REACTION = 5_000_000;

interface Node {
  readonly record: TraceRecord;
  readonly origin: Node | undefined;
  /** What kept the event from going as planned: the silence of a peer, a closed port, a full disk. */
  readonly obstacle: Node | undefined;
  /** It is a reaction to its origin. */
  readonly reacts: boolean;
  /** It is a disturbance, or has one among its origins. */
  readonly isBroken: boolean;
}

export class Origins {
  /** By lane and sequence. */
  private readonly nodes: Map<number, Node>[] = [];
  /** By path. */
  private readonly steps = new Map<unknown, TraceRecord>();

  constructor(
    trace: readonly TraceRecord[],
    private readonly disturbances: Disturbances,
    private readonly alterations: Alterations,
    failed: (record: TraceRecord) => boolean,
  ) {
    // Origins always precede their events in the trace.
    for (const record of trace) {
      const { kind, data, lane, sequence } = record;
      if (kind === STEP) this.steps.set(data.path, record);
      const course = this.nodeOf(record.cause);
      const obstacle = this.nodeOf(this.metBy(record));
      const isPrompt = course !== undefined && followsAtOnce(record, course.record);
      // Of the two, the later one, or the only one with a disturbance.
      const isMet =
        obstacle !== undefined &&
        (!isPrompt ||
          kind === KIND.fired ||
          obstacle.record.time >= course.record.time ||
          (obstacle.isBroken && !course.isBroken));
      const origin = isMet ? obstacle : course;
      const isBroken = BREAKS.has(kind) || failed(record) || origin?.isBroken === true;
      // An operation of a workload often begins where the last one ended.
      const reacts = (isMet || isPrompt) && kind !== WORKLOAD_KIND.begun;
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

  /** The same, as far as each event is a reaction to the next. */
  reactions(about: EventRef | undefined): TraceRecord[] {
    const chain: TraceRecord[] = [];
    for (let node = this.nodeOf(about); node; node = node.reacts ? node.origin : undefined)
      chain.push(node.record);
    return chain;
  }

  /** The event that this one is a reaction to. */
  trigger(about: EventRef): TraceRecord | undefined {
    const node = this.nodeOf(about);
    return node?.reacts ? node.origin?.record : undefined;
  }

  obstacleOf(about: EventRef): TraceRecord | undefined {
    return this.nodeOf(about)?.obstacle?.record;
  }

  stepOfFault(id: string): TraceRecord | undefined {
    return this.steps.get(this.alterations.struck.get(id)?.path);
  }

  private metBy(record: TraceRecord): EventRef | undefined {
    if (record.kind === KIND.fired) return this.stepOfFault(String(record.data.id));
    const silence = record.awaits.length > 0 ? this.disturbances.behind(record) : undefined;
    return silence ?? record.cause?.reason;
  }

  private nodeOf(ref: EventRef | undefined): Node | undefined {
    return ref && this.nodes[ref.lane]?.get(ref.sequence);
  }
}

/** A time-out follows the event that armed it by its length. */
function followsAtOnce({ time, kind, data }: TraceRecord, cause: TraceRecord): boolean {
  const waited = kind === KIND.timeout ? Number(data.ms) * 1_000 : 0;
  return time - cause.time <= waited + LONGEST_REACTION;
}
