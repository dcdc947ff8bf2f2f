/** Lists the faults of a run with their real victims, from the timeline's records. */

import { english } from '../../core/base/errors/message.ts';
import { unique } from '../../core/base/util/lists.ts';
import type { PowerCut, RealFault } from '../../core/result/result.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { LinkRule } from '../../core/simulator/host/network/links.ts';
import type { TimelineRunner } from '../../core/timeline/timeline-runner.ts';
import { affectedHosts } from '../../core/timeline/view/affected-hosts.ts';
import type { FaultRecord } from '../../core/timeline/view/fault-state.ts';
import { describePowerCut } from '../../report/failure/model/power-cuts.ts';
import { powerCutsOf } from './disk/idle-faults.ts';
import type { MemberDisks } from './disk/member-disks.ts';
import type { MemberStates } from './member-states.ts';

/** Nothing heals these faults. They are over when their victims have started again. */
const ENDED_BY_START = ['kill', 'stop', 'restart'];

export class RealFaults {
  /** Unset until the run starts. */
  private runner: TimelineRunner | undefined;
  private disks: MemberDisks | undefined;
  private readonly starts: { host: string; program: string; atMs: number }[] = [];

  /** Call after `members` has been attached. */
  attach(runner: TimelineRunner, members: MemberStates, disks?: MemberDisks): void {
    const { timeline, view } = runner;
    this.runner = runner;
    this.disks = disks;

    timeline.on(EVENT_KIND.started, (record) => {
      if (!members.has(record)) return;
      const { lane, data, time } = record;
      this.starts.push({ host: view.hostOf(lane), program: data.program, atMs: time / 1_000 });
    });
  }

  get results(): RealFault[] {
    const { runner, disks } = this;
    if (!runner) return [];
    const { faultState, viewSources, scenario } = runner;

    return [...faultState.injected].flatMap(([id, fault]) => {
      const { beganAt } = fault.times;
      // Its trigger has never fired.
      if (beganAt === undefined) return [];

      const links = faultState.linksOf.get(id);
      const hosts = unique(
        links ? affectedHosts(id, viewSources) : [...faultState.touchedBy.get(id)!],
      );
      const hit = { ...fault, hosts };
      const effect = links
        ? describeLinks(links, Boolean(scenario.cluster.network.isolated))
        : describeEffect(hit, disks && powerCutsOf(id, disks.powerCuts, runner));

      const startMs = beganAt / 1_000;
      const endMs = this.endMsOf(hit, startMs);
      return { kind: fault.name, hosts, effect, startMs, endMs };
    });
  }

  private endMsOf(
    { name, hosts, programs, times }: FaultRecord,
    sinceMs: number,
  ): number | undefined {
    if (!ENDED_BY_START.includes(name)) return times.endedAt && times.endedAt / 1_000;

    const restarts = this.starts.filter(
      ({ program, atMs }) => atMs > sinceMs && programs.includes(program),
    );
    const timesMs = hosts.map(
      (host) => restarts.find((start) => start.host === host)?.atMs ?? Infinity,
    );
    const lastMs = Math.max(...timesMs);
    return Number.isFinite(lastMs) ? lastMs : undefined;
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
  const phrases = cuts.filter(({ losses }) => losses.length > 0).map(describePowerCut);
  return phrases.length > 0
    ? `the power failure discarded unsynced data: ${phrases.join('; ')}`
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
