/** Lists the injected faults of a run: which processes each one hit, and for how long. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { LinkRule } from '../../../core/simulator/host/network/links.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { affectedHosts } from '../../../core/timeline/view/affected-hosts.ts';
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

export function findInjectedFaults(traceIndex: TraceIndex): InjectedFault[] {
  const { sources, origins } = traceIndex;
  const { trace, faultState, cluster } = sources;
  const healings = trace.filter(({ kind }) => kind === 'timeline/healed');
  const effects = trace.filter(({ kind }) => EFFECTS.has(kind));
  const rootCauses = new Map(effects.map((effect) => [effect, origins.reactions(effect).at(-1)]));

  return trace.filter(isFault).flatMap((injection): InjectedFault | [] => {
    const { id } = injection.data;
    const step = origins.stepOfFault(id);
    const injected = faultState.injected.get(id);
    const rules = faultState.linksOf.get(id);
    if (!step || !injected || rules?.every((rule) => !canCauseTimeout(rule, MIN_TIMEOUT_MS)))
      return [];

    const cuts = rules?.filter(cutsAllPorts) ?? [];
    const healing = healings.find(({ data }) => data.id === id);

    return {
      step,
      from: injection.time,
      to: healing?.time ?? Number.POSITIVE_INFINITY,
      isHealable: lastsUntilHealed(id, sources),
      affectsLinks: rules !== undefined,
      cutsLinks: cuts.length > 0,
      separatesDaemons: cuts.some((cut) => isBetweenDaemons(cut, cluster.hosts)),
      effects: effects.filter((effect) => rootCauses.get(effect) === step),
      hits: matcherOfTargets(affectedHosts(id, sources), injected.programs, cluster.hosts),
    };
  });
}

function cutsAllPorts({ cut, ports }: LinkRule): boolean {
  return Boolean(cut) && ports.length === 0;
}

function isBetweenDaemons({ from, to }: LinkRule, hosts: readonly HostPlan[]): boolean {
  const servers = hosts.filter(({ roles }) => roles.length > 0);
  return (
    servers.some(({ name }) => from.includes(name)) && servers.some(({ name }) => to.includes(name))
  );
}

/** A fault that names no programs hits all programs on its hosts. */
function matcherOfTargets(
  hitHosts: readonly string[],
  hitPrograms: readonly string[],
  hosts: readonly HostPlan[],
): InjectedFault['hits'] {
  return ({ lane, program }) =>
    hitHosts.includes(hostOfLane(hosts, lane)?.name ?? '') &&
    (hitPrograms.length === 0 || hitPrograms.includes(program));
}

export function isInForce({ isHealable, to }: InjectedFault): boolean {
  return isHealable && to === Number.POSITIVE_INFINITY;
}
