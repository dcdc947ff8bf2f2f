/** Lists the faults of a run with their real victims, from the timeline's records. */

import { english } from '../../../core/base/errors/message.ts';
import { unique } from '../../../core/base/util/lists.ts';
import type { PowerCut, RealFault } from '../../../core/result/result.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { LinkRule } from '../../../core/simulator/host/network/links.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { affectedHosts } from '../../../core/timeline/view/affected-hosts.ts';
import type { FaultRecord } from '../../../core/timeline/view/fault-state.ts';
import { describePowerCut, hasLostAnything } from '../../../report/failure/model/power-cuts.ts';
import type { MemberDisks } from '../members/member-disks.ts';
import type { MemberStates } from '../members/member-states.ts';
import { powerCutsOf } from './idle-faults.ts';

/** Nothing heals these faults. They are over when their victims have started again. */
const ENDED_BY_START = ['kill', 'stop', 'restart'];

export interface FaultPeriod {
  readonly id: string;
  /** Of its step. */
  readonly path: string;
  readonly hosts: readonly string[];
  readonly startUs: number;
  /** Undefined if it has not ended. */
  readonly endUs: number | undefined;
}

export class RealFaults {
  /** Unset until the run starts. */
  private timelineRun: TimelineRun | undefined;
  private disks: MemberDisks | undefined;
  private readonly starts: { host: string; program: string; atUs: number }[] = [];

  /** Call after `members` has been attached. */
  attach(timelineRun: TimelineRun, members: MemberStates, disks?: MemberDisks): void {
    const { timeline, view } = timelineRun;
    this.timelineRun = timelineRun;
    this.disks = disks;

    timeline.on(EVENT_KIND.started, (record) => {
      if (!members.has(record)) return;
      const { lane, data, time } = record;
      this.starts.push({ host: view.hostOf(lane), program: data.program, atUs: time });
    });
  }

  /** Omits a fault whose trigger has never fired. */
  get periods(): FaultPeriod[] {
    if (!this.timelineRun) return [];
    const { faultState, viewSources } = this.timelineRun;

    return [...faultState.injected].flatMap(([id, fault]) => {
      const { beganAt: startUs } = fault.times;
      if (startUs === undefined) return [];

      const hosts = unique(
        faultState.linksOf.has(id)
          ? affectedHosts(id, viewSources)
          : [...faultState.touchedBy.get(id)!],
      );
      const endUs = this.endUsOf({ ...fault, hosts }, startUs);
      return { id, path: fault.path, hosts, startUs, endUs };
    });
  }

  get results(): RealFault[] {
    return this.periods.map((period) => this.toResult(period, this.timelineRun!));
  }

  private toResult(
    { id, hosts, startUs, endUs }: FaultPeriod,
    timelineRun: TimelineRun,
  ): RealFault {
    const { faultState, scenario } = timelineRun;
    const { disks } = this;
    const fault = { ...faultState.injected.get(id)!, hosts };

    const links = faultState.linksOf.get(id);
    const effect = links
      ? describeLinks(links, Boolean(scenario.cluster.network.isolated))
      : describeEffect(fault, disks && powerCutsOf(id, disks.powerCuts, timelineRun));

    return {
      kind: fault.name,
      hosts,
      effect,
      startMs: startUs / 1_000,
      endMs: endUs && endUs / 1_000,
    };
  }

  private endUsOf(
    { name, hosts, programs, times }: FaultRecord,
    sinceUs: number,
  ): number | undefined {
    if (!ENDED_BY_START.includes(name)) return times.endedAt;

    const restarts = this.starts.filter(
      ({ program, atUs }) => atUs > sinceUs && programs.includes(program),
    );
    const timesUs = hosts.map(
      (host) => restarts.find((start) => start.host === host)?.atUs ?? Infinity,
    );
    const lastUs = Math.max(...timesUs);
    return Number.isFinite(lastUs) ? lastUs : undefined;
  }
}

/** @param cuts undefined without isolated disks */
function describeEffect(
  { name, title, hosts, programs }: FaultRecord,
  cuts: readonly PowerCut[] | undefined,
): string {
  const lostData = cuts && `; ${describeLostData(cuts)}`;
  const victims = `${programs.join(', ') || 'all processes'} on ${hosts.join(', ')}`;
  switch (name) {
    case 'kill':
      return `killed ${victims} with SIGKILL`;
    case 'stop':
    case 'restart':
      return `stopped ${victims} with SIGTERM`;
    case 'pause':
      return `froze ${victims} with SIGSTOP`;
    case 'power-off':
      return `killed ${victims} with SIGKILL and made the host unreachable${lostData ?? '; unsynced writes were not discarded'}`;
    case 'replace':
      return `killed ${victims} with SIGKILL and made the host unreachable, to return with a new IP address${lostData ?? ''}`;
    case 'reboot':
      return `stopped ${victims} with SIGTERM and made the host unreachable`;
    default:
      return `${english(title)} (on ${hosts.join(', ')})${cuts?.length ? lostData : ''}`;
  }
}

function describeLostData(cuts: readonly PowerCut[]): string {
  const phrases = cuts.filter(hasLostAnything).map(describePowerCut);
  if (phrases.length > 0) return `the power failure discarded unsynced data: ${phrases.join('; ')}`;
  return cuts.some(({ hasKeptAll }) => hasKeptAll)
    ? 'the power failure kept all unsynced data'
    : 'the power failure found no unsynced data';
}

/** Two rules that mirror each other are described as one. */
export function describeLinks(rules: readonly LinkRule[], isIsolated: boolean): string {
  const phrases = rules.flatMap((rule, index) => {
    const mirrorIndex = rules.findIndex((other) => isMirror(rule, other));
    if (mirrorIndex >= 0 && mirrorIndex < index) return [];

    const from = describeSide(rule.from, rule.to);
    const to = describeSide(rule.to, rule.from);
    const route = mirrorIndex < 0 ? `from ${from} to ${to}` : `between ${from} and ${to}`;
    return `${describeRule(rule)} ${route}`;
  });

  const exception = isIsolated ? '' : ', except directly between real processes';
  return phrases.join('; ') + exception;
}

/** A host always reaches itself, so `{a}` against `{a, b}` reads as `{a}` against `{b}`. */
function describeSide(hosts: readonly string[], peers: readonly string[]): string {
  const affected = hosts.filter((host) => peers.some((peer) => peer !== host));
  return `{${affected.join(', ')}}`;
}

function isMirror(a: LinkRule, b: LinkRule): boolean {
  const isReversed = a.from.join() === b.to.join() && a.to.join() === b.from.join();
  return isReversed && describeRule(a) === describeRule(b);
}

function describeRule({ ports, cut, blocksNew, lossPpm, delayMs = 0, jitterMs }: LinkRule): string {
  const onPorts = ports.length > 0 ? ` on port ${ports.join(', ')}` : '';
  if (cut) return `dropped all packets${onPorts}`;
  if (blocksNew) return `dropped new connections${onPorts}`;
  if (lossPpm) return `dropped ${lossPpm / 10_000}% of the packets${onPorts}`;
  return `delayed packets${onPorts} by ${delayMs}${jitterMs ? ` to ${delayMs + jitterMs}` : ''} ms`;
}
