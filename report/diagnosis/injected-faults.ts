/** Lists the injected faults of a run: which processes each one hit, and for how long. */

import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import { hostOfLane } from '../../core/simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import { affectedHosts } from '../../core/timeline/view/affected-hosts.ts';
import { canCauseTimeout, isFault, lastsUntilHealed } from './disturbances.ts';
import type { HostProgram, TraceIndex } from './trace-index.ts';

export interface InjectedFault {
  readonly step: TraceRecord;
  /** When the fault began, in microseconds. `to` is when it was healed, or else infinite. */
  readonly from: number;
  readonly to: number;
  /** Whether the fault lasts until it is healed: true for a pause, false for a kill. */
  readonly isHealable: boolean;
  readonly affectsLinks: boolean;
  /** Whether the fault cuts links, as opposed to making them slow or lossy. */
  readonly cutsLinks: boolean;
  /** Whether it cuts links between hosts that run daemons. */
  readonly separatesDaemons: boolean;
  /** The process exits, pauses and power losses that the fault caused. */
  readonly effects: readonly TraceRecord[];
  hits(actor: HostProgram): boolean;
}

const EFFECTS = new Set<string>([EVENT_KIND.exited, EVENT_KIND.stopped, EVENT_KIND.poweredOff]);

/** A network delay is reported as a fault only if it could cause a time-out of at least this length. */
const MIN_TIMEOUT_MS = 1_000;

export function findInjectedFaults(history: TraceIndex): InjectedFault[] {
  const { sources, origins } = history;
  const { trace, faultState, cluster } = sources;
  const healings = trace.filter(({ kind }) => kind === 'timeline/healed');
  const effects = trace.filter(({ kind }) => EFFECTS.has(kind));
  const roots = new Map(effects.map((effect) => [effect, origins.reactions(effect).at(-1)]));
  const runsDaemons = (names: readonly string[]) =>
    cluster.hosts.some(({ name, roles }) => roles.length > 0 && names.includes(name));

  return trace.filter(isFault).flatMap((begin): InjectedFault | [] => {
    const id = begin.data.id;
    const step = origins.stepOfFault(id);
    const injected = faultState.injected.get(id);
    const rules = faultState.linksOf.get(id);
    if (!step || !injected || rules?.every((rule) => !canCauseTimeout(rule, MIN_TIMEOUT_MS)))
      return [];

    const hosts = affectedHosts(id, sources);
    const { programs } = injected;
    // Lane 0 is the timeline, so hosts start at lane 1. A fault that names no programs hits all programs on its hosts.
    const hits = ({ lane, program }: HostProgram) =>
      hosts.includes(hostOfLane(cluster.hosts, lane)?.name ?? '') &&
      (programs.length === 0 || programs.includes(program));
    // A rule without ports covers the whole link. Blocking only some ports does not count as a cut here.
    const cuts = rules?.filter(({ cut, ports }) => cut && ports.length === 0) ?? [];
    const end = healings.find(({ data }) => data.id === id);

    return {
      step,
      from: begin.time,
      to: end?.time ?? Number.POSITIVE_INFINITY,
      isHealable: lastsUntilHealed(id, sources),
      affectsLinks: rules !== undefined,
      cutsLinks: cuts.length > 0,
      separatesDaemons: cuts.some(({ from, to }) => runsDaemons(from) && runsDaemons(to)),
      effects: effects.filter((effect) => roots.get(effect) === step),
      hits,
    };
  });
}

export function isInForce({ isHealable, to }: InjectedFault): boolean {
  return isHealable && to === Number.POSITIVE_INFINITY;
}
