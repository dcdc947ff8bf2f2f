/** Builds the chart of a run from its trace: states, power, faults and terminal output over time. */

import { render } from '../base/errors/message.ts';
import type { Standing } from '../plugin/declarations/role.ts';
import { isDaemonRole, type Registry } from '../plugin/loading/registry.ts';
import type {
  DefectPeriod,
  FaultBar,
  HostChart,
  OutageBar,
  RunChart,
  StateSpan,
  TimedScreen,
} from '../result/chart.ts';
import type { ScreenPart } from '../result/step.ts';
import { EVENT_KIND } from '../simulator/host/kinds.ts';
import { hostOfLane } from '../simulator/kernel/host-lanes.ts';
import type { EventRef, RecordOf, TraceRecord } from '../simulator/kernel/trace.ts';
import type { FaultState } from '../timeline/view/fault-state.ts';
import { type DefectChange, PROCESS_KINDS } from '../timeline/view/observed-cluster.ts';
import { buildMessagesAndLocks, type DiagramSources, endedSessionField } from './chart-picture.ts';

export interface ChartSources extends DiagramSources {
  readonly faultState: FaultState;
  readonly defectChanges: readonly DefectChange[];
  readonly outages: () => readonly OutageBar[];
}

interface FaultPeriod {
  readonly event: EventRef;
  readonly fromMs: number;
  toMs: number | undefined;
}

const FAULT = { began: 'timeline/fault', ended: 'timeline/healed' } as const;

const CHARTED = new Set<string>([
  ...PROCESS_KINDS,
  EVENT_KIND.output,
  EVENT_KIND.fired,
  ...Object.values(FAULT),
]);

export function isCharted(kind: string, registry: Registry): boolean {
  return CHARTED.has(kind) || endedSessionField(kind, registry) !== undefined;
}

/** Builds the chart from the events up to `endMs` for which {@link isCharted} holds. */
export function buildChart(trace: readonly TraceRecord[], sources: ChartSources): RunChart {
  const hosts = new Map(
    sources.cluster.hosts.map(({ index }) => [index, new HostHistory(sources)]),
  );

  const faults = new Map<string, FaultPeriod>();
  const screens: TimedScreen[] = [];
  for (const record of trace) {
    const { kind, data, lane } = record;
    const timeMs = record.time / 1_000;

    if (kind === FAULT.began || kind === EVENT_KIND.fired) {
      // An instantaneous fault has zero length. A fault with a trigger begins at its `fired` event.
      const toMs = data.lasts === false ? timeMs : undefined;
      faults.set(data.id, { event: refOf(record), fromMs: timeMs, toMs });
    } else if (kind === FAULT.ended) {
      const fault = faults.get(data.id);
      if (fault) fault.toMs = timeMs;
    } else if (kind === EVENT_KIND.output) {
      const { name } = hostOfLane(sources.cluster.hosts, lane)!;
      appendScreen(screens, name, timeMs, data);
    } else hosts.get(lane)?.apply(record);
  }

  return {
    endMs: sources.endMs,
    hosts: sources.cluster.hosts.map(({ index, name }) => hosts.get(index)!.chart(name)),
    faults: [...faults].flatMap(([id, period]) => faultBars(id, period, sources)),
    screens,
    outages: sources.outages(),
    ...buildMessagesAndLocks(trace, sources),
  };
}

function faultBars(id: string, period: FaultPeriod, sources: ChartSources): FaultBar[] {
  const { event, fromMs, toMs = sources.endMs } = period;
  const injected = sources.faultState.injected.get(id);
  // Omit a fault that found no target.
  if (!injected) return [];

  const { title, hosts } = injected;
  const hitsAllHosts = hosts.length === sources.cluster.hosts.length;
  const links = sources.faultState.linksOf
    .get(id)
    ?.map(({ from, to, ports, cut }) => ({ from, to, ports, isCut: cut === true }));

  return [
    render({
      title,
      hosts: hitsAllHosts ? [] : hosts,
      fromMs,
      toMs,
      event,
      ...(links && { links }),
    }),
  ];
}

/** Appends terminal output, merging chunks that have the same stream and timestamp. */
function appendScreen(
  screens: TimedScreen[],
  host: string,
  timeMs: number,
  { terminal, ...data }: { readonly terminal: string } & ScreenPart,
): void {
  const last = screens.at(-1);
  const isSameScreenAndTime =
    last?.host === host && last.terminal === terminal && last.timeMs === timeMs;

  if (data.stream === 'typed') {
    const { stream, prompt, text } = data;
    screens.push({ timeMs, host, terminal, part: { stream, prompt, text } });
  } else if (isSameScreenAndTime && last.part.stream === data.stream) {
    const part = { ...last.part, text: last.part.text + data.text };
    screens[screens.length - 1] = { ...last, part };
  } else screens.push({ timeMs, host, terminal, part: { stream: data.stream, text: data.text } });
}

interface TrackedProcess {
  readonly start: RecordOf<'process/started'>;
  readonly defects: DefectPeriod[];
  readonly spans: StateSpan[];
  readonly standing: Readonly<Record<string, Standing>>;
  now: Pick<StateSpan, 'state' | 'paused' | 'event' | 'standing' | 'fromMs'>;
}

/**
 * Builds one host's part of the chart. A band is a row for one role, and a span is a period in one state. A restarted
 * daemon reuses its band, so a role gets another only while several of its processes run at once. A process writes
 * directly to its band's arrays. Call `chart` only once, after the last event, because it closes the open spans.
 */
class HostHistory {
  private readonly powerOffPeriods: { fromMs: number; toMs: number }[] = [];
  private offSince: number | undefined;
  private readonly bands: { role: string; spans: StateSpan[]; defects: DefectPeriod[] }[] = [];
  private readonly processes = new Map<number, TrackedProcess>();

  constructor(private readonly sources: ChartSources) {}

  apply(record: TraceRecord): void {
    const { kind, data, pid } = record;
    const timeMs = record.time / 1_000;

    if (kind === EVENT_KIND.poweredOff) this.offSince = timeMs;
    else if (kind === EVENT_KIND.booted) this.endPowerOff(timeMs);
    else if (kind === EVENT_KIND.started) this.onStarted(record, timeMs);
    else {
      const process = this.processes.get(pid);
      if (!process) return;

      if (kind === EVENT_KIND.exited) {
        this.endProcess(process, timeMs);
        this.processes.delete(pid);
      } else if (kind === EVENT_KIND.state) {
        const state = String(data.state);
        const standing = process.standing[state] ?? 'follows';
        if (state !== process.now.state) beginSpan(process, record, timeMs, { state, standing });
      } else if (kind === EVENT_KIND.stopped) beginSpan(process, record, timeMs, { paused: true });
      else if (kind === EVENT_KIND.continued) beginSpan(process, record, timeMs, { paused: false });
    }
  }

  chart(name: string): HostChart {
    const { endMs, cluster } = this.sources;
    this.endPowerOff(endMs);
    for (const process of this.processes.values()) this.endProcess(process, endMs);

    const { roles, site, rack } = cluster.hosts.find((host) => host.name === name)!;
    const rank = (role: string) => (roles.includes(role) ? roles.indexOf(role) : roles.length);
    const bands = this.bands
      .filter(({ spans }) => spans.length > 0)
      .map(({ defects, ...band }) => ({ ...band, ...(defects.length > 0 && { defects }) }));

    return {
      name,
      ...(site !== undefined && { site }),
      ...(rack !== undefined && { rack }),
      dark: this.powerOffPeriods,
      bands: bands.sort((a, b) => rank(a.role) - rank(b.role)),
    };
  }

  private endProcess(process: TrackedProcess, endMs: number): void {
    closeSpan(process, endMs);
    const { start, defects } = process;
    // Pids are reused after a reboot, so the time must match too.
    const changes = this.sources.defectChanges.filter(
      ({ lane, pid, time }) => lane === start.lane && pid === start.pid && time >= start.time,
    );
    for (const [at, { time, defect, lane, sequence }] of changes.entries()) {
      const fromMs = time / 1_000;
      const toMs = Math.min(endMs, (changes[at + 1]?.time ?? Infinity) / 1_000);
      if (defect && fromMs < toMs)
        defects.push({ fromMs, toMs, reason: defect, event: { lane, sequence } });
    }
  }

  private endPowerOff(timeMs: number): void {
    const fromMs = this.offSince;
    if (fromMs !== undefined && fromMs < timeMs)
      this.powerOffPeriods.push({ fromMs, toMs: timeMs });
    this.offSince = undefined;
  }

  private onStarted(record: RecordOf<'process/started'>, fromMs: number): void {
    const role = record.data.program;
    const definition = this.sources.registry.roles.get(role)?.definition;
    if (!definition || !isDaemonRole(this.sources.registry, role)) return;

    const spansInUse = new Set([...this.processes.values()].map(({ spans }) => spans));
    const freeBand = this.bands.find(
      (candidate) => candidate.role === role && !spansInUse.has(candidate.spans),
    );
    const band = freeBand ?? { role, spans: [], defects: [] };
    if (!freeBand) this.bands.push(band);

    const { states, standing = {} } = definition;
    const hasStates = states.length > 0;
    const now = {
      fromMs,
      pid: record.pid,
      paused: false,
      event: refOf(record),
      state: hasStates ? 'starting' : '',
      standing: hasStates ? 'seeks' : 'follows',
    } as const;
    this.processes.set(record.pid, { ...band, start: record, standing, now });
  }
}

function beginSpan(
  process: TrackedProcess,
  record: TraceRecord,
  fromMs: number,
  changes: Partial<TrackedProcess['now']>,
): void {
  closeSpan(process, fromMs);
  process.now = { ...process.now, ...changes, fromMs, event: refOf(record) };
}

function closeSpan({ now, spans }: TrackedProcess, toMs: number): void {
  if (now.fromMs < toMs) spans.push({ ...now, toMs });
}

function refOf({ lane, sequence }: TraceRecord): EventRef {
  return { lane, sequence };
}
