/**
 * Joins the calls, states, events, steps and faults of a run into the entries of a sequence diagram.
 *
 * A lifeline is a process's column. An entry is anything that happens at a point in time, and rows.ts turns entries
 * into rows. A `quorum` bundle is the same call to several servers.
 */

import { messageAt, type Text } from '../../../core/base/errors/message.ts';
import { unique } from '../../../core/base/util/lists.ts';
import type { CallWithValues, LocatedEvent } from '../../../core/result/call-log.ts';
import type { RunChart, StateSpan } from '../../../core/result/chart.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { SourceLine } from '../../../core/simulator/host/system.ts';
import type { EventRef } from '../../../core/simulator/kernel/trace.ts';
import type { RunCalls } from '../../engine/protocol.ts';
import type { StepBar } from '../chart/scene.ts';
import { type Lifeline, Lifelines } from './lifelines.ts';

export interface CallEntry extends CallWithValues {
  readonly kind: 'call';
  readonly timeMs: number;
  readonly caller: Lifeline;
  readonly callee: Lifeline;
  /** Set for a periodic call that succeeded promptly. */
  readonly isRoutine?: boolean;
  readonly bundle?: Bundle | undefined;
  /** Set if the entry stands for these calls of its bundle. Its other fields are those of the first. */
  readonly members?: readonly CallEntry[];
}

/** Calls that have the same bundle object share a row. An `outage` holds the failures of a periodic call. */
export interface Bundle {
  readonly kind: 'quorum' | 'outage';
}

export type StepSpan = Pick<StepResult, 'path' | 'startMs' | 'endMs'>;

export interface StateEntry {
  readonly kind: 'state';
  readonly timeMs: number;
  readonly on: Lifeline;
  readonly span: StateSpan;
  readonly event: EventRef;
  readonly place: SourceLine | undefined;
}

export interface NoteEntry {
  readonly kind: 'event' | 'console';
  readonly timeMs: number;
  readonly on: Lifeline;
  readonly text: Text;
  readonly event?: EventRef;
  readonly place?: SourceLine | undefined;
}

/** Something that the scenario did, drawn across all lifelines. */
export interface BannerEntry {
  readonly kind: 'step' | 'fault' | 'healed' | 'failure';
  readonly timeMs: number;
  readonly text: Text;
  readonly place?: SourceLine;
  readonly step?: StepSpan | undefined;
}

export type DiagramEntry = CallEntry | StateEntry | NoteEntry | BannerEntry;

export interface DiagramEntries {
  readonly lifelines: readonly Lifeline[];
  readonly calls: readonly CallEntry[];
  readonly states: readonly StateEntry[];
  readonly notes: readonly NoteEntry[];
  readonly banners: readonly BannerEntry[];
  readonly endMs: number;
}

export interface DiagramInput extends RunCalls {
  readonly chart: RunChart;
  readonly steps: readonly StepBar[];
  readonly failure?: Failure | undefined;
}

export function collectEntries(input: DiagramInput): DiagramEntries {
  const { log, events, chart } = input;
  const lifelines = new Lifelines(chart);
  for (const { from, to, startMs, endMs } of log.calls) {
    lifelines.note(from, startMs, endMs);
    lifelines.note(to, startMs);
  }
  for (const entry of [...events, ...log.console]) lifelines.note(entry, entry.timeMs);
  lifelines.assign();

  const calls = log.calls.map((call): CallEntry => {
    const [caller, callee] = [lifelines.of(call.from), lifelines.of(call.to)];
    return { kind: 'call', timeMs: call.startMs, caller, callee, ...call };
  });
  const findPlace = placeFinder(log.events);
  const notes = notesOf(input, lifelines, findPlace);
  const ordered = lifelines.inOrder();
  const states = ordered.flatMap((line) => statesOf(line, findPlace));
  return {
    lifelines: ordered,
    calls,
    states,
    notes,
    banners: bannersOf(input),
    endMs: chart.endMs,
  };
}

export function lifelinesOf(entry: DiagramEntry): Lifeline[] {
  if (entry.kind !== 'call') return 'on' in entry ? [entry.on] : [];
  return entry.members ? unique(entry.members.flatMap(lifelinesOf)) : [entry.caller, entry.callee];
}

export function membersOf(entry: DiagramEntry): readonly CallEntry[] {
  return entry.kind === 'call' ? (entry.members ?? [entry]) : [];
}

export function isAnswered(call: CallEntry): boolean {
  return membersOf(call).every(({ outcome }) => outcome === 'answered');
}

/** Finds the line of the user's code that emitted an event. */
type PlaceFinder = (host: string, event: EventRef) => SourceLine | undefined;

function placeFinder(located: readonly LocatedEvent[]): PlaceFinder {
  const places = new Map(
    located.map(({ host, sequence, place }) => [`${host} ${sequence}`, place]),
  );
  return (host, { sequence }) => places.get(`${host} ${sequence}`);
}

function statesOf(lifeline: Lifeline, findPlace: PlaceFinder): StateEntry[] {
  return lifeline.spans.map((span) => {
    const { fromMs, event } = span;
    return {
      kind: 'state',
      timeMs: fromMs,
      on: lifeline,
      span,
      event,
      place: findPlace(lifeline.host, event),
    };
  });
}

function notesOf(
  { log, events }: RunCalls,
  lifelines: Lifelines,
  findPlace: PlaceFinder,
): NoteEntry[] {
  const observed = events.map((entry): NoteEntry => {
    const { timeMs, host, event } = entry;
    const place = findPlace(host, event);
    const text = messageAt(entry, 'sentence') ?? '';
    return { kind: 'event', timeMs, on: lifelines.of(entry), text, event, place };
  });

  const printed = log.console.map((entry): NoteEntry => {
    const { timeMs, text, place } = entry;
    return { kind: 'console', timeMs, on: lifelines.of(entry), text, place };
  });
  return [...observed, ...printed];
}

function bannersOf({ chart, steps, failure }: DiagramInput): BannerEntry[] {
  const banners = steps
    .filter(({ isFault }) => !isFault)
    .map(
      (bar): BannerEntry => ({
        kind: 'step',
        timeMs: bar.fromMs,
        text: bar.typed || bar.title,
        step: spanOf(bar),
      }),
    );

  for (const fault of chart.faults) {
    const { fromMs, toMs } = fault;
    const text = messageAt(fault, 'title') ?? '';
    const bar = steps.findLast(
      (step) => step.isFault && step.fromMs <= fromMs && fromMs <= step.toMs,
    );
    banners.push({ kind: 'fault', timeMs: fromMs, text, step: bar && spanOf(bar) });
    if (toMs > fromMs && toMs < chart.endMs) banners.push({ kind: 'healed', timeMs: toMs, text });
  }

  if (failure) {
    const text = messageAt(failure, 'message') ?? '';
    banners.push({ kind: 'failure', timeMs: failure.atMs, text, place: failure.at });
  }
  return banners;
}

function spanOf({ path, fromMs, toMs }: StepBar): StepSpan {
  return { path, startMs: fromMs, endMs: toMs };
}
