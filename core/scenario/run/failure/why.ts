/** Builds the chain of causes of an event, with the configuration key behind each timeout. */

import { FAILED } from '../../../kernel/failure.ts';
import type { EventRef, TraceRecord } from '../../../kernel/trace.ts';
import { KIND } from '../../../machine/kinds.ts';
import type { Span } from '../../../plugin/source.ts';
import type { ChainLink, ChartEvent, EventQuery } from '../../chart.ts';
import type { CauseLink } from '../../result.ts';
import { WORKLOAD_KIND } from '../workloads/operations.ts';
import { inShort, keyNamedIn, likeness } from './answers.ts';
import { condense, type Told } from './condense.ts';
import { type DisturbanceSources, Disturbances } from './disturbances.ts';
import { Origins } from './origins.ts';

const MOST_LAST_EVENTS = 8;
/** Too frequent and low-level to be useful in an explanation. */
const NOISE = new Set<string>([
  KIND.output,
  KIND.answered,
  KIND.lineEnded,
  KIND.fired,
  // Already described by its step.
  'timeline/fault',
  'timeline/resolved',
  'timeline/passed',
  'workload/begun',
]);

/** Events that change the state of a daemon. */
const CHANGES = new Set<string>([
  KIND.state,
  KIND.started,
  KIND.exited,
  KIND.stopped,
  KIND.continued,
]);

/** Exit codes from this value on represent signals. */
const FIRST_SIGNAL = 128;
const LAST_SIGNAL = FIRST_SIGNAL + 64;

export interface ExplainerSources extends Omit<DisturbanceSources, 'programOf'> {
  /** Host names by lane. */
  readonly names: readonly string[];
  placeOf(path: string): Span | undefined;
}

export class Explainer {
  private readonly sources: ExplainerSources;
  private readonly programs = new Map<string, string>();
  private readonly services: ReadonlySet<string>;
  private readonly disturbances: Disturbances;
  private readonly origins: Origins;
  /** Events that changed the state of a daemon. Repeated reports of the same state are omitted. */
  private readonly changes: ReadonlySet<TraceRecord>;

  constructor(sources: ExplainerSources) {
    this.sources = sources;
    const { plugins } = sources.registry;
    this.services = new Set(plugins.flatMap(({ services = [] }) => services));
    for (const record of sources.trace) {
      if (record.kind === KIND.started) {
        this.programs.set(`${record.lane}/${record.pid}`, String(record.data.program));
      }
    }
    const programOf = (record: TraceRecord) => this.programOf(record);
    this.disturbances = new Disturbances({ ...sources, programOf });
    this.origins = new Origins(sources.trace, this.disturbances, (one) => this.isDaemon(one));
    const states = new Map<string, unknown>();
    const changes = sources.trace.filter((record) => {
      if (!CHANGES.has(record.kind) || !this.isDaemon(record)) return false;
      const process = `${record.lane}/${record.pid}`;
      const before = states.get(process);
      states.set(process, record.data.state);
      return record.kind !== KIND.state || record.data.state !== before;
    });
    this.changes = new Set(changes);
  }

  /** Nearest first. `allProcesses`: includes commands, for defects in code. */
  causes(about: EventRef | undefined, allProcesses = false): CauseLink[] {
    return this.chain(about, allProcesses).map(({ event: _, ...link }) => link);
  }

  /** The same, with the event of each link. */
  chain(about: EventRef | undefined, allProcesses = false): ChainLink[] {
    const all = this.origins.chain(about);
    // An operation of a workload often begins where the last one ended.
    const isCourse = ({ kind }: TraceRecord, at: number) =>
      at > 0 && kind === WORKLOAD_KIND.ended && all[0]!.kind === kind;
    const records = all.filter(
      (record, at) => this.tells(record, allProcesses) && !isCourse(record, at),
    );
    return condense(records.map((record) => this.told(record)));
  }

  /** The event and all that led to it, nearest first. */
  originsOf(about: EventRef | undefined): readonly TraceRecord[] {
    return this.origins.chain(about);
  }

  /** The program that holds what a time-out waited for, such as a session. */
  holderOf({ awaits: [held = ''] }: TraceRecord): string | undefined {
    const record = this.disturbances.holderOf(held);
    return record && this.programOf(record);
  }

  /** Whether the causes of an event include a disturbance. */
  isExplained(about: EventRef): boolean {
    return this.origins.isBroken(about);
  }

  /** Returns a daemon in the causes that ended by itself, without an earlier disturbance. */
  endedByItself(about: EventRef): { readonly lane: number; readonly program: string } | undefined {
    const chain = this.origins.chain(about);
    const at = chain.findLastIndex(
      (record) => record.kind === KIND.exited && this.isDaemon(record),
    );
    const end = chain[at];
    const code = Number(end?.data.code);
    if (!end || code === 0 || (code >= FIRST_SIGNAL && code <= LAST_SIGNAL)) return undefined;
    const before = chain[at + 1];
    if (before && this.origins.isBroken(before)) return undefined;
    return { lane: end.lane, program: this.programOf(end) };
  }

  lastEvents(lanes: ReadonlySet<number>, most = MOST_LAST_EVENTS): CauseLink[] {
    const { trace } = this.sources;
    const meant = trace.filter(
      (record) => lanes.has(record.lane) && record.kind !== KIND.booted && this.tells(record),
    );
    return meant.slice(-most).map((record) => this.link(record));
  }

  /** Events in words, as many as a chart can show. */
  events({ host, role, fromMs, toMs, most }: EventQuery): ChartEvent[] {
    const lane = host === '' ? 0 : this.sources.names.indexOf(host);
    const found = this.sources.trace.filter((record) => {
      const timeMs = record.time / 1_000;
      if (record.lane !== lane || timeMs < fromMs || timeMs > toMs) return false;
      const isRepeated = record.kind === KIND.state && !this.changes.has(record);
      if (isRepeated || !this.tells(record)) return false;
      return role === undefined || this.programOf(record) === role;
    });
    const changes = found.filter((record) => this.changes.has(record));
    const others = found.filter((record) => !this.changes.has(record));
    const first = spread(changes, most);
    const kept = new Set([...first, ...spread(others, most - first.length)]);
    return found
      .filter((record) => kept.has(record))
      .map((record) => ({
        event: { lane, sequence: record.sequence },
        timeMs: record.time / 1_000,
        host,
        role: this.programOf(record),
        sentence: this.sentence(record),
      }));
  }

  /** Returns the last change of a daemon on these lanes. Ends of commands do not count. */
  lastChange(lanes: ReadonlySet<number>): EventRef | undefined {
    const { trace } = this.sources;
    const found = trace.findLast((one) => lanes.has(one.lane) && this.changes.has(one));
    return found && { lane: found.lane, sequence: found.sequence };
  }

  isCommandEnd(ref: EventRef): boolean {
    return this.origins.find(ref)?.kind === KIND.lineEnded;
  }

  isOperationEnd(ref: EventRef): boolean {
    return this.origins.find(ref)?.kind === WORKLOAD_KIND.ended;
  }

  /** The end of an operation of a workload that gave a reason. */
  saidBy(ref: EventRef): CauseLink | undefined {
    const record = this.origins.find(ref);
    return record && this.isOperationEnd(ref) && record.data.why !== ''
      ? this.linkTo(ref)
      : undefined;
  }

  linkTo(ref: EventRef): CauseLink | undefined {
    const record = this.origins.find(ref);
    return record && this.told(record).link;
  }

  /** Returns the latest fault that is still active at the end. */
  lastFault(): EventRef | undefined {
    const record = this.disturbances.lastFault;
    return record && { lane: record.lane, sequence: record.sequence };
  }

  /** Whether an event is useful to the user. Internal processes and repetitions are not. */
  private tells(record: TraceRecord, allProcesses = false): boolean {
    const { kind } = record;
    if (NOISE.has(kind)) return false;
    const isProcess = kind === KIND.started || kind === KIND.exited;
    return !isProcess || allProcesses || this.isDaemon(record);
  }

  /** Services that every host runs from boot do not count as daemons. */
  private isDaemon(record: TraceRecord): boolean {
    const program = this.programOf(record);
    return this.sources.registry.roles.has(program) && !this.services.has(program);
  }

  programOf({ lane, pid }: TraceRecord): string {
    return this.programs.get(`${lane}/${pid}`) ?? '';
  }

  private told(record: TraceRecord): Told<ChainLink> {
    const { teaches } = this.sources.registry.events.get(record.kind)?.definition ?? {};
    const { lane, sequence } = record;
    return {
      link: { ...this.link(record), ...this.answer(record), event: { lane, sequence } },
      teaches,
    };
  }

  /** How many operations of a workload ended with this message, and the key that it names. */
  private answer(record: TraceRecord): Pick<CauseLink, 'times' | 'key'> | undefined {
    const { kind, data } = record;
    if (kind !== WORKLOAD_KIND.ended || data.why === '') return undefined;
    const like = likeness(String(data.why));
    const same = this.sources.trace.filter(
      (one) =>
        one.kind === kind &&
        one.data.workload === data.workload &&
        likeness(String(one.data.why)) === like,
    );
    return { times: same.length, key: keyNamedIn(String(data.why), record, this.sources) };
  }

  private link(record: TraceRecord): CauseLink {
    const { time, lane, kind, data } = record;
    const at = kind === 'timeline/step' ? this.sources.placeOf(String(data.path)) : undefined;
    // The steps of a stage have no location in a file.
    const place = at?.file.startsWith('(') ? undefined : at;
    return {
      timeMs: time / 1_000,
      host: lane === 0 ? '' : this.sources.names[lane]!,
      process: this.programOf(record),
      sentence: this.sentence(record),
      key: keyOf(record),
      ...(record.awaits.length > 0 && { awaits: record.awaits }),
      place: place && { file: place.file, line: place.line },
    };
  }

  private sentence({ kind, data }: TraceRecord): string {
    if (kind === FAILED) return 'ends the run';
    // An event of a real host lacks fields, but has the line that showed it.
    if (typeof data.logLine === 'string') return `logs: ${data.logLine}`;
    const definition = this.sources.registry.events.get(kind)?.definition;
    const told = kind === WORKLOAD_KIND.ended ? { ...data, why: inShort(String(data.why)) } : data;
    if (definition) return definition.sentence(told as never, this.sources.cluster);
    if (kind === 'timeline/step') {
      return String(data.path).startsWith('0') ? `start: ${data.title}` : String(data.title);
    }
    if (kind === 'timeline/healed') return `the fault \`${data.fault}\` ends`;
    if (kind === 'timeline/failed') return String(data.message);
    return kind;
  }
}

/** At most so many items, evenly from the whole list. */
function spread<T>(items: readonly T[], most: number): readonly T[] {
  if (items.length <= most) return items;
  return Array.from({ length: Math.max(0, most) }, (_, at) => {
    return items[Math.floor((at * items.length) / most)]!;
  });
}

function keyIn(data: TraceRecord['data']): string | undefined {
  return typeof data.key === 'string' && data.key !== '' ? data.key : undefined;
}

/** `syncLimit * tickTime = 10000 ms`. */
function keyOf({ data }: TraceRecord): string | undefined {
  const key = keyIn(data);
  return key === undefined || data.ms === undefined
    ? key
    : `${key} = ${Math.round(Number(data.ms))} ms`;
}
