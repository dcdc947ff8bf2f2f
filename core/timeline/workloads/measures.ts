/** Evaluates measures of a workload (`writer.p99`) or plugin (`zookeeper.without-leader`). */

import { msg, render } from '../../base/errors/message.ts';
import { uniqueBy } from '../../base/util/lists.ts';
import type { Period } from '../../plugin/declarations/workload.ts';
import { eventKind } from '../../plugin/loading/reserved.ts';
import type { Measurement } from '../../plugin/matchers/measurement.ts';
import { toMeasurement } from '../../plugin/matchers/measurement.ts';
import type { CheckedMeasure, MeasureResult, TakeoverResult } from '../../result/result.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { RunContext } from '../run-context.ts';
import type { BoundNames } from '../view/names.ts';
import { PROCESS_KINDS } from '../view/observed-cluster.ts';
import type { ReadTracker } from '../view/reads.ts';
import type { MeasureReading, MeasureWindow } from '../view/step-view.ts';
import { MIN_OUTAGE_US } from './subject.ts';
import { type PeriodFilter, readMeasureResults, type Workloads } from './workloads.ts';

/** The options that limit a check to a part of the run. The first one that is set applies, as in `periodsOf`. */
const PART_WORDS = ['since', 'during', 'outside'] as const;

interface Reading {
  readonly measure: string;
  readonly part: string | undefined;
  readonly measurement: Measurement;
}

export class Measures {
  private readonly lastChecked = new Map<string, Reading>();
  private readonly states = new Map<string, unknown>();
  /** The plugins that have started a daemon or measured an event. The measures of the others are left out. */
  private readonly activePlugins = new Set<string>();

  constructor(
    private readonly context: RunContext,
    private readonly workloads: Workloads,
  ) {
    this.listenForEvents();
    this.listenForDaemonChanges();
  }

  private listenForEvents(): void {
    const { registry, timeline, view } = this.context;
    for (const [name, { plugin, definition }] of registry.measures) {
      const state = definition.start();
      this.states.set(name, state);
      for (const [key, handler] of Object.entries(definition.on)) {
        const kind = eventKind(plugin, key);
        const isPluginEvent = kind.startsWith(`${plugin}/`);
        timeline.on(kind, (record) => {
          if (isPluginEvent) this.activePlugins.add(plugin);
          handler(state, view.event(record));
        });
      }
    }

    timeline.on(EVENT_KIND.started, ({ data }) => {
      const role = registry.roles.get(data.program);
      if (role) this.activePlugins.add(role.plugin);
    });
  }

  /** Calls each measure's `onChange` after a daemon's event, and after a change without an event, such as a fault. */
  private listenForDaemonChanges(): void {
    const { context } = this;
    const { registry, timeline, view } = context;
    const world = context.stepView(context, 'measures');
    const changeObservers = [...registry.measures]
      .filter(([, { definition }]) => definition.onChange)
      .map(([name, { definition }]) => ({
        definition,
        state: this.states.get(name),
        reads: definition.tracked ? view.tracker.reads() : undefined,
      }));

    let time = 0;
    const isDaemonEvent = ({ kind, data }: TraceRecord) =>
      PROCESS_KINDS.includes(kind) && registry.roles.has(String(data.program ?? data.role));
    timeline.subscribe((record) => {
      if (record && !isDaemonEvent(record)) return;
      // An event that was still on its way must not seem to precede a fault.
      time = Math.max(time, record?.time ?? timeline.now);
      for (const { definition, state, reads } of changeObservers) {
        if (!reads) definition.onChange!(state, world, time);
        else if (!reads.areCurrent) reads.track(() => definition.onChange!(state, world, time));
      }
    });
  }

  /** Reads a measure for a check. */
  check(measure: string, within: MeasureWindow, names: BoundNames): MeasureReading {
    const filter = periodsOf(within, names, this.context.view.tracker);
    const measurement = this.read(measure, filter, within.measuring);
    const word = PART_WORDS.find((candidate) => within[candidate] !== undefined);
    const part = word && `${word} ${within[word]}`;
    if (!within.isQuiet) this.lastChecked.set(`${measure} ${part}`, { measure, part, measurement });

    const { newFromUs } = within;
    const found =
      filter || newFromUs === undefined
        ? measurement
        : { ...measurement, isOld: () => this.isZeroSince(measure, newFromUs) };
    return { found, changesWithTime: this.changesWithTime(measure, filter) };
  }

  private isZeroSince(measure: string, fromUs: number): boolean {
    // Clients still get through while a command stops one server after another.
    const stoppedUs = this.context.faultState.disruptiveCommands.at(-1)?.endedUs ?? fromUs;
    const measurement = this.read(measure, periodSince(Math.max(fromUs, stoppedUs)));
    return 'missing' in measurement || measurement.value === 0;
  }

  private changesWithTime(name: string, filter: PeriodFilter | undefined): boolean {
    // A plugin's measure receives the current time, so it may depend on it. A period that is empty now may be about to
    // grow.
    if (this.context.registry.measures.has(name) || this.periodsIn(filter).length === 0)
      return true;
    return this.workloads.changesWithTime(...splitName(name));
  }

  private periodsIn(filter: PeriodFilter | undefined): readonly Period[] {
    const whole = { from: this.context.startedAt, to: this.context.timeline.now };
    return filter ? filter.periods(whole) : [whole];
  }

  get checked(): readonly CheckedMeasure[] {
    const readByChecks = [...this.lastChecked.values()].map(({ measure, part, measurement }) => {
      if (part === undefined) return { measure };
      const ofPart = readMeasureResults([measure], () => measurement)[measure];
      return { measure, part, ...(ofPart && { ofPart }) };
    });
    const limitedOverSeeds = this.context.scenario.seedLimits.map(({ measure }) => ({ measure }));
    return uniqueBy<CheckedMeasure>(
      [...readByChecks, ...limitedOverSeeds],
      ({ measure, part }) => `${measure} ${part}`,
    );
  }

  /**
   * Reads a plugin's measure if one has this name, or else a workload's. `measuring` decides how incomplete data
   * counts:
   *
   * - `once`: a single reading. An empty period or an absent value is `missing`.
   * - `so far`: a sample of a monitored check. A plugin's absent value counts as 0, and an ongoing outage with its
   *   current length, since later samples will see the rest.
   * - `last`: that check's final sample. An ongoing outage is now only a lower bound (`isOpen`), and a value that rests
   *   on no data is flagged (`isIdle`, `assumed`).
   */
  private read(
    name: string,
    filter?: PeriodFilter,
    measuring: MeasureWindow['measuring'] = 'once',
  ): Measurement {
    const { context } = this;
    const { now } = context.timeline;
    const periods = this.periodsIn(filter);
    const isMonitored = measuring !== 'once';
    const isLast = measuring === 'last';

    if (periods.length === 0 && !isMonitored) {
      const why = msg`[part-run-took] that part of the run took no time`;
      const isDuringFault = filter?.counted === 'touching';
      return render({
        missing: isDuringFault
          ? msg`[since-for-instant] ${why}; after an instantaneous fault such as \`kill\`, use \`since\``
          : why,
      });
    }

    const pluginMeasure = context.registry.measures.get(name)?.definition;
    if (!pluginMeasure) {
      const measurement = this.workloads.checked(...splitName(name), filter, isMonitored);
      if (!isMonitored || 'missing' in measurement) return measurement;
      // A running workload nearly always has an operation in flight, so a short wait does not count as an open outage.
      const isOpen = isLast && measurement.isOpen === true && measurement.value >= MIN_OUTAGE_US;
      return { ...measurement, isOpen, isIdle: isLast && measurement.isIdle === true };
    }

    const value = pluginMeasure.value(this.states.get(name), periods, now);
    const evidence = () => pluginMeasure.evidence?.(this.states.get(name), periods) ?? [];

    if (isMonitored)
      return {
        ...toMeasurement(value ?? 0, pluginMeasure.unit),
        ...(!isLast && { isOpen: false }),
        ...(isLast && value === undefined && { assumed: neverMeasured(name) }),
        evidence,
      };
    if (value === undefined)
      return render({ missing: msg`[nothing-measured] nothing was measured` });
    return { ...toMeasurement(value, pluginMeasure.unit), evidence };
  }

  get results(): Readonly<Record<string, MeasureResult>> {
    const { measures, roles } = this.context.registry;
    const pluginsWithRoles = new Set([...roles.values()].map(({ plugin }) => plugin));
    const isAbsent = (plugin: string) =>
      pluginsWithRoles.has(plugin) && !this.activePlugins.has(plugin);
    const names = [...measures].flatMap(([name, { plugin }]) => (isAbsent(plugin) ? [] : name));
    return readMeasureResults(names, (name) => this.read(name));
  }

  get takeovers(): readonly TakeoverResult[] {
    const { registry, startedAt } = this.context;
    return [...registry.measures].flatMap(([name, { definition }]) => {
      const { takeover } = definition;
      const last = takeover?.last(this.states.get(name));
      if (!takeover || !last || last.from < startedAt) return [];
      const { from, to, before, after } = last;
      return { of: takeover.of, before, after, fromMs: from / 1_000, toMs: to / 1_000 };
    });
  }
}

/** A metric counts as 0 until it has a value, so that `always` can watch it from the start. Some get one only if things go wrong. */
function neverMeasured(measure: string) {
  return {
    message: msg`[metric-never-measured] \`${measure}\` never had a value, so nothing was checked`,
    hint: msg`[add-measured-step] Add the step or workload that it measures.`,
    isMinor: true,
  };
}

function splitName(name: string): [workload: string, measure: string] {
  const dot = name.indexOf('.');
  return [name.slice(0, dot), name.slice(dot + 1)];
}

/** Returns the periods over which to compute a measure, or undefined for the whole timeline. */
function periodsOf(
  { during, outside, since }: MeasureWindow,
  names: BoundNames,
  tracker: ReadTracker,
): PeriodFilter | undefined {
  // A moment that has not come is infinity: `during` is empty before its fault, and lasts until now while it is active.
  const timeOf = (read: () => number | undefined) =>
    tracker.compared(read) ?? Number.POSITIVE_INFINITY;

  if (since !== undefined) return periodSince(timeOf(() => names.timeOf(since)));

  const handle = during ?? outside;
  if (handle === undefined) return undefined;

  const from = timeOf(() => names.handle(handle)?.beganAt);
  const to = timeOf(() => names.handle(handle)?.endedAt);

  if (during !== undefined) {
    return { counted: 'touching', periods: (whole) => clip(whole, from, to) };
  }

  return {
    counted: 'inside',
    periods: (whole) => [...clip(whole, whole.from, from), ...clip(whole, to, whole.to)],
  };
}

function periodSince(fromUs: number): PeriodFilter {
  return { counted: 'inside', periods: (whole) => clip(whole, fromUs, whole.to) };
}

function clip(whole: Period, start: number, end: number): readonly Period[] {
  const part = { from: Math.max(whole.from, start), to: Math.min(whole.to, end) };
  return part.from < part.to ? [part] : [];
}
