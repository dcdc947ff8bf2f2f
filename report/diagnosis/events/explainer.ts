/**
 * Describes events and their causes in sentences, with the configuration key of each time-out.
 *
 * A link is one event as a report shows it. Lane 0 is the timeline, whose host is given as ''. A step path that starts
 * with '0' belongs to the cluster's setup. An operation's `why` is its error message, or '' if it has none.
 */

import {
  concat,
  createMessage,
  english,
  type Fact,
  msg,
  render,
  type Text,
} from '../../../core/base/errors/message.ts';
import { mapValues, omit } from '../../../core/base/util/records.ts';
import type { EventDefinition } from '../../../core/plugin/declarations/define.ts';
import { areBuiltIn } from '../../../core/plugin/loading/reserved.ts';
import type {
  ChainLink,
  ChartEvent,
  EventQuery,
  ProcessEvent,
} from '../../../core/result/chart.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { isSetupPath } from '../../../core/scenario/step-path.ts';
import { translatableTitle } from '../../../core/scenario/step-title.ts';
import { EVENT_KIND, UNSYNCED_PREFIX } from '../../../core/simulator/host/kinds.ts';
import { timeoutDescription } from '../../../core/simulator/host/records/timeout.ts';
import { FAILED_EVENT } from '../../../core/simulator/kernel/failure.ts';
import { formatSeconds } from '../../../core/simulator/kernel/time.ts';
import type { EventRef, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { hexId } from '../../../core/stdlib/java/index.ts';
import {
  type ConfLookupContext,
  confKeyInMessage,
  findConfKey,
  messageSignature,
  shortenMessage,
} from '../../../core/timeline/workloads/error-messages.ts';
import { WORKLOAD_KIND } from '../../../core/timeline/workloads/operations.ts';
import { condenseCauseChain, type RankedLink } from '../causes/condense.ts';
import { countRepeats, type Repeats } from './repeats.ts';
import { TraceIndex, type TraceIndexSources } from './trace-index.ts';

const TIMELINE_LANE = 0;
const MAX_LAST_EVENTS = 8;
/** `lastEvents` chooses among this many times as many events as it returns. */
const RECENT_FACTOR = 5;
/** Event kinds that are omitted from explanations, because they are too frequent or low-level. */
const NOISE = new Set<string>([
  EVENT_KIND.output,
  EVENT_KIND.answered,
  EVENT_KIND.lineEnded,
  EVENT_KIND.fired,
  // Omitted because the step event that injects the fault already describes it.
  'timeline/fault',
  'timeline/resolved',
  'timeline/passed',
  'workload/begun',
]);

const MAX_FILES = 2;
/** The maximum number of events per part, if a chain has several long parts. */
const MAX_PART_LENGTH = 7;

export interface ExplainerSources extends TraceIndexSources {
  readonly cluster: TraceIndexSources['cluster'] & Pick<ClusterModel, 'programs'>;
  /** Host names by lane. */
  readonly names: readonly string[];
}

/** A segment of a causal chain. Each event is caused by the next event in the list. */
export interface ChainPart {
  readonly events: readonly TraceRecord[];
  /** Text shown instead of the first event's description, giving the state at the failure: `is still looking`. */
  readonly words?: Text;
  /** The number of leading events that were retried. They are shown with a count. */
  readonly repeats?: number;
}

export function eventsOf(parts: readonly ChainPart[] = []): TraceRecord[] {
  return parts.flatMap(({ events }) => events);
}

export class Explainer {
  readonly traceIndex: TraceIndex;

  constructor(private readonly sources: ExplainerSources) {
    this.traceIndex = new TraceIndex(sources);
  }

  /** Returns an event's causes, nearest first. `allProcesses` also includes the starts and exits of shell commands. */
  causes(about: EventRef | undefined, allProcesses = false): CauseLink[] {
    return this.chain(about, allProcesses).map(({ event: _, ...link }) => link);
  }

  /** Like `causes`, with the event of each link. */
  chain(about: EventRef | undefined, allProcesses = false): ChainLink[] {
    const ancestors = this.traceIndex.origins.chain(about);
    // Drop the workload's earlier operations: they precede the failed operation but did not cause it.
    const isEarlierOperation = ({ kind }: TraceRecord, at: number) =>
      at > 0 && kind === WORKLOAD_KIND.ended && ancestors[0]!.kind === kind;
    const records = ancestors.filter(
      (record, at) => this.isWorthShowing(record, allProcesses) && !isEarlierOperation(record, at),
    );
    return condenseCauseChain(
      records.map((record, at) => this.rankedLink(record, { isFirst: at === 0 })),
    );
  }

  /** Joins parts into one chain. `endMs`: the time of the failure. */
  joinParts(parts: readonly ChainPart[], endMs: number): CauseLink[] {
    const longParts = parts.filter(({ events }) => events.length > MAX_PART_LENGTH);
    const maxLength = longParts.length > 1 ? MAX_PART_LENGTH : undefined;

    return parts.flatMap((part, position) => {
      const links = condenseCauseChain(this.linksOfPart(part, endMs), maxLength);
      if (position === 0 || !links[0]) return links;

      // No event proves that this part led to the previous one.
      return links.with(0, { ...links[0], isInferred: true });
    });
  }

  private linksOfPart({ events, words, repeats = 0 }: ChainPart, endMs: number): RankedLink[] {
    return events.flatMap((record, position) => {
      const isFirst = position === 0;
      if (isFirst && words) return { link: { ...this.link(record, words), timeMs: endMs } };
      if (!this.isWorthShowing(record)) return [];

      const isRepeated = position < repeats;
      const ranked = this.rankedLink(record, { isFirst: isFirst || isRepeated, isRepeated });
      return { ...ranked, link: { ...omit(ranked.link, ['event']), ...this.marksOf(record) } };
    });
  }

  private marksOf(record: TraceRecord): Pick<CauseLink, 'isImportant' | 'blockedBy'> {
    const { origins } = this.traceIndex;
    const step =
      record.kind === EVENT_KIND.timeout && origins.stepBehind(origins.obstacleOf(record));
    return {
      ...(this.traceIndex.importanceOf(record) === 'high' && { isImportant: true }),
      ...(step && { blockedBy: step.data.path }),
    };
  }

  lastEvents(
    lanes: ReadonlySet<number>,
    maxEvents = MAX_LAST_EVENTS,
    hasBearing = (_: TraceRecord) => true,
  ): CauseLink[] {
    const { trace } = this.sources;
    const candidates = trace.filter(
      (record) =>
        lanes.has(record.lane) &&
        record.kind !== EVENT_KIND.booted &&
        this.isWorthShowing(record) &&
        (this.isFromUserCode(record) || hasBearing(record)),
    );

    // Prefer events from the user's code, which the many events of built-in plugins would otherwise crowd out.
    const recent = candidates.slice(-RECENT_FACTOR * maxEvents);
    const ranked = recent.toSorted(
      (a, b) => Number(this.isFromUserCode(a)) - Number(this.isFromUserCode(b)),
    );
    const kept = new Set(ranked.slice(-maxEvents));
    return recent.filter((record) => kept.has(record)).map((record) => this.link(record));
  }

  /** Describes the events in a period, sampled down to what a chart can show. */
  events({ host, role, fromMs, toMs, most }: EventQuery): ChartEvent[] {
    const lane = host === '' ? TIMELINE_LANE : this.sources.names.indexOf(host);
    const inPeriod = this.sources.trace.filter((record) => {
      const timeMs = record.time / 1_000;
      if (record.lane !== lane || timeMs < fromMs || timeMs > toMs) return false;
      const isRepeated = record.kind === EVENT_KIND.state && !this.traceIndex.changes.has(record);
      if (isRepeated || !this.isWorthShowing(record)) return false;
      return role === undefined || this.traceIndex.programOf(record) === role;
    });
    const changes = inPeriod.filter((record) => this.traceIndex.changes.has(record));
    const otherEvents = inPeriod.filter((record) => !this.traceIndex.changes.has(record));
    const sampledChanges = sampleEvenly(changes, most);
    const kept = new Set([
      ...sampledChanges,
      ...sampleEvenly(otherEvents, most - sampledChanges.length),
    ]);
    return inPeriod.filter((record) => kept.has(record)).map((record) => this.chartEvent(record));
  }

  /** Describes the latest events that explain calls: those of users' plugins, timeouts, exits and other important ones. */
  processEvents(maxEvents: number): ProcessEvent[] {
    const { traceIndex } = this;
    const explainsCalls = (record: TraceRecord) => {
      const { kind } = record;
      if (traceIndex.programOf(record) === '' || !this.isWorthShowing(record)) return false;
      if (traceIndex.changes.has(record) || kind === EVENT_KIND.state)
        return kind === EVENT_KIND.exited;
      const isOfUser = this.isUsersPlugin(this.sources.registry.events.get(kind)?.plugin);
      return isOfUser || kind === EVENT_KIND.timeout || traceIndex.importanceOf(record) === 'high';
    };
    const latest = this.sources.trace.filter(explainsCalls).slice(-maxEvents);
    return latest.map((record) => ({ ...this.chartEvent(record), pid: record.pid }));
  }

  private hostNameOf(lane: number): string {
    return lane === TIMELINE_LANE ? '' : this.sources.names[lane]!;
  }

  private chartEvent(record: TraceRecord): ChartEvent {
    const { lane, sequence, time } = record;
    return {
      event: { lane, sequence },
      timeMs: time / 1_000,
      host: this.hostNameOf(lane),
      role: this.traceIndex.programOf(record),
      ...render({ sentence: this.sentence(record) }),
    };
  }

  /** Returns the last state change of a daemon on these lanes. Exits of commands do not count. */
  lastChange(lanes: ReadonlySet<number>): EventRef | undefined {
    return this.sources.trace.findLast(
      (record) => lanes.has(record.lane) && this.traceIndex.changes.has(record),
    );
  }

  linkTo(record: TraceRecord): CauseLink {
    const words = describeUnfinished(record);
    return words ? this.link(record, words) : this.rankedLink(record, { isFirst: true }).link;
  }

  /** A link to something that a host has recorded beside the trace. */
  linkOnHost(lane: number, timeUs: number, sentence: Text): CauseLink {
    const host = this.sources.names[lane]!;
    return { timeMs: timeUs / 1_000, host, process: '', ...render({ sentence }), key: undefined };
  }

  /** Whether to show an event. Excludes `NOISE` and, unless `allProcesses`, the starts and exits of shell commands. */
  private isWorthShowing(record: TraceRecord, allProcesses = false): boolean {
    const { kind } = record;
    if (NOISE.has(kind)) return false;
    const isProcess = kind === EVENT_KIND.started || kind === EVENT_KIND.exited;
    return (
      !isProcess || allProcesses || this.traceIndex.isDaemon(record) || this.isGivingUp(record)
    );
  }

  /** Whether the event is the exit of a workload that has failed by itself. */
  private isGivingUp({ kind, data }: TraceRecord): boolean {
    const hasFailed = kind === EVENT_KIND.exited && data.signal === '' && data.code !== 0;
    return hasFailed && this.sources.registry.workloads.has(data.program);
  }

  /** Builds a chain link. Adds a repeat count if `isRepeated`, or if `isFirst` and the event is a failed operation. */
  private rankedLink(record: TraceRecord, { isFirst = false, isRepeated = false }) {
    const link = this.link(record);
    const isRefusal = isFirst && record.kind === WORKLOAD_KIND.ended && record.data.why !== '';
    if (isRefusal) Object.assign(link, this.countSameErrors(record));
    else if (isRepeated) Object.assign(link, this.countSameEvents(record));
    return {
      link: { ...link, event: { lane: record.lane, sequence: record.sequence } },
      importance: this.traceIndex.importanceOf(record),
      isUsers: this.isFromUserCode(record),
    };
  }

  /** Whether the event comes from a user's plugin or program, as opposed to a built-in plugin. */
  private isFromUserCode(record: TraceRecord): boolean {
    return this.isUsersPlugin(this.traceIndex.pluginOf(record));
  }

  isUsersRole(role: string): boolean {
    return this.isUsersPlugin(this.sources.registry.roles.get(role)?.plugin);
  }

  private isUsersPlugin(plugin: string | undefined): boolean {
    const definition = this.sources.registry.plugins.find(({ name }) => name === plugin);
    // A plugin that defines `roleOf` runs the user's scripts, so its events count as user code.
    return definition?.roleOf !== undefined || (plugin !== undefined && !areBuiltIn([plugin]));
  }

  /** Counts the workload's operations with the same error, and finds the configuration key in the message. */
  private countSameErrors(record: TraceRecord): Repeats & Pick<CauseLink, 'key'> {
    const { kind, data } = record;
    const signature = messageSignature(String(data.why));
    const sameErrors = this.sources.trace.filter(
      (record) =>
        record.kind === kind &&
        record.data.workload === data.workload &&
        messageSignature(String(record.data.why)) === signature,
    );
    const repeats = countRepeats(sameErrors.map((other) => english(this.sentence(other))));
    return { times: 1, ...repeats, key: confKeyInMessage(String(data.why), record, this.sources) };
  }

  private countSameEvents(record: TraceRecord): Pick<CauseLink, 'times'> {
    const actor = this.traceIndex.actorOf(record);
    const sentence = english(this.sentence(record));
    const isSame = (other: TraceRecord) =>
      other.kind === record.kind &&
      this.traceIndex.isEventOf(other, actor) &&
      english(this.sentence(other)) === sentence;
    const times = this.sources.trace.filter(isSame).length;
    return times > 1 ? { times } : {};
  }

  /** For an event that reports a count of operations, such as lost writes: a clause that names the first of them. */
  private firstCounted(record: TraceRecord): Text {
    const end = this.traceIndex.countedBy(record);
    if (!end) return '';
    const how = end.data.end === 'acknowledged' ? 'acknowledged' : 'ended';
    return msg`[first] ; the first is \`${this.traceIndex.beginOf(end)?.data.what}\`, ${how} at ${formatSeconds(end.time)}`;
  }

  private link(record: TraceRecord, sentence = this.sentence(record)): CauseLink {
    const { time, lane, kind, data } = record;
    const at = kind === 'timeline/step' ? this.sources.stepAt(data.path)?.at : undefined;
    // Keep only peer names. `awaits` also holds notes for reports, which are the entries that contain a space.
    const awaits = record.awaits.filter((candidate) => !candidate.includes(' '));
    // Omit the synthetic location, such as `(plugin hdfs)`, of a built-in setup step.
    const place = at?.file.startsWith('(') ? undefined : at;

    return {
      timeMs: time / 1_000,
      host: this.hostNameOf(lane),
      process: this.traceIndex.programOf(record),
      ...render({ sentence }),
      key: describeTimeoutKey(record, this.sources),
      ...(awaits.length > 0 && { awaits }),
      place: place && { file: place.file, line: place.line },
    };
  }

  private sentence(record: TraceRecord): Text {
    const { kind, data } = record;
    if (kind === FAILED_EVENT) return msg`[ends-run] ends the run`;
    // Events from real hosts have no fields, so quote the log line that the event was derived from.
    if (typeof data.logLine === 'string') return msg`[logs] logs: ${data.logLine}`;

    const definition = this.sources.registry.events.get(kind)?.definition;
    if (definition) return this.eventSentence(record, definition);
    if (kind === 'timeline/step') {
      const step = this.sources.stepAt(data.path);
      const title = step ? translatableTitle(step) : String(data.title);
      return isSetupPath(String(data.path)) ? msg`[start] start: ${title}` : title;
    }
    if (kind === 'timeline/healed') return msg`[fault-ends] the fault \`${data.fault}\` ends`;
    return kind === 'timeline/failed' ? data.message : kind;
  }

  private eventSentence(record: TraceRecord, definition: EventDefinition): Text {
    const { kind, data } = record;
    const { cluster } = this.sources;
    const shown = shownFields(record, cluster);
    const fields = { ...data, ...mapValues(shown, english) };
    const facts = { ...factsOf(data), ...definition.facts?.(data as never, cluster), ...shown };
    const what = this.traceIndex.beginOf(record)?.data.what;
    if (what !== undefined) {
      const sentence = definition.sentence({ ...fields, what } as never, cluster);
      return createMessage(kind, { ...facts, id: `\`${what}\`` }, sentence);
    }
    const event = createMessage(kind, facts, definition.sentence(fields as never, cluster));
    const lostFiles = this.isDiskReadAfter(record) ? describeLostFiles(record) : '';
    return concat`${event}${lostFiles}${this.firstCounted(record)}`;
  }

  /** What a power failure has discarded explains nothing while the host stays off. */
  private isDiskReadAfter({ kind, lane, time }: TraceRecord): boolean {
    const isBoot = (record: TraceRecord) =>
      record.kind === EVENT_KIND.booted && record.lane === lane && record.time > time;
    return kind === EVENT_KIND.poweredOff && this.sources.trace.some(isBoot);
  }
}

/** The fields of an event that a report shows differently from the trace. */
function shownFields(
  record: TraceRecord,
  { programs }: ExplainerSources['cluster'],
): Record<string, Text> {
  const { kind, data } = record;
  const awaited = kind === EVENT_KIND.timeout && timeoutDescription(record);
  if (awaited) return { label: awaited, awaited };

  // Only the errors of simulated software are known to begin with what matters.
  const isSimulated = !programs?.some(({ command }) => command);
  return kind === WORKLOAD_KIND.ended && isSimulated
    ? { why: shortenMessage(String(data.why)) }
    : {};
}

/** Formats an event's fields for display: ids in hexadecimal, and lists separated by spaces. */
function factsOf(data: TraceRecord['data']): Record<string, Fact> {
  const facts: Record<string, Fact> = {};
  for (const [name, value] of Object.entries(data)) {
    facts[name] = typeof value === 'bigint' ? hexId(value) : [value].flat().join(' ');
    if (Array.isArray(value)) facts[`${name}Count`] = value.length;
  }
  return facts;
}

/** The files that lost data in a power loss, the most recently changed first. */
export function filesLostInPowerLoss({ awaits }: TraceRecord): string[] {
  const names = awaits.filter((candidate) => candidate.startsWith(UNSYNCED_PREFIX));
  return names.map((name) => name.slice(UNSYNCED_PREFIX.length));
}

function describeLostFiles(record: TraceRecord): Text {
  const files = filesLostInPowerLoss(record);
  if (files.length === 0) return '';
  const more =
    files.length > MAX_FILES ? msg`[more-files]  and ${files.length - MAX_FILES} more` : '';
  return msg`[unsynced-data] , which discards unsynced data in ${files.slice(0, MAX_FILES).join(', ')}${more}`;
}

/** Describes an unfinished operation or workload, given its start event. */
export function describeUnfinished({ kind, data }: TraceRecord): Text | undefined {
  if (kind === WORKLOAD_KIND.started)
    return msg`[still-prepares-checks] workload \`${data.workload}\` is still preparing or verifying its data`;
  return kind === WORKLOAD_KIND.begun
    ? msg`[waits] \`${data.what}\` in workload \`${data.workload}\` is still waiting`
    : undefined;
}

function sampleEvenly<T>(items: readonly T[], maxItems: number): readonly T[] {
  if (items.length <= maxItems) return items;
  return Array.from({ length: Math.max(0, maxItems) }, (_, at) => {
    return items[Math.floor((at * items.length) / maxItems)]!;
  });
}

/** Formats the key of a time-out with its value: `syncLimit * tickTime = 10000 ms`. */
function describeTimeoutKey(record: TraceRecord, sources: ConfLookupContext): string | undefined {
  const { key } = record.data;
  if (typeof key !== 'string' || key === '') return undefined;
  if (record.data.ms === undefined) return key;
  const ms = Math.round(Number(record.data.ms));
  // The time-out may differ from the key's value: HDFS, for example, adds time for each DataNode in a pipeline.
  const value = Number(findConfKey([key], record, sources)?.value);
  const isDerived = ms > 0 && value > 0 && value !== ms && value * 1_000 !== ms;
  return isDerived ? `${ms} ms, from ${key}` : `${key} = ${ms} ms`;
}
