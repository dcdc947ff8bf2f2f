/** Extracts the coverage of a run from its trace: states, transitions, and the states that faults hit. */

import { faultLasts } from '../plugin/declarations/define.ts';
import { isDaemonRole, type Registry } from '../plugin/loading/registry.ts';
import type { ClusterModel } from '../scenario/cluster-model.ts';
import type { Step } from '../scenario/model.ts';
import { isSetupPath } from '../scenario/step-path.ts';
import { EVENT_KIND } from '../simulator/host/kinds.ts';
import type { TearOutcome } from '../simulator/host/records/torn-writes.ts';
import { hostOfLane } from '../simulator/kernel/host-lanes.ts';
import type { RecordOf, TraceRecord } from '../simulator/kernel/trace.ts';
import type { FaultRecord, FaultState } from '../timeline/view/fault-state.ts';
import type { Footprint } from './footprints.ts';
import { longestFaultMs } from './longest-fault.ts';
import type { Point } from './point.ts';

const IGNORED_KINDS = /^(terminal|workload|probe)\/|^process\/timed-out/;

/** The implicit states of a process: before it first reports a state, and after it exits. */
export const STARTING_STATE = 'starting';
export const ENDED_STATE = 'ended';

export interface RunCoverage {
  /** The state transitions during the timeline. Excludes the setup of the stage. */
  readonly transitions: readonly (readonly [role: string, from: string, to: string])[];
  /** The states reached during the whole run, including setup. */
  readonly states: readonly (readonly [role: string, state: string])[];
  /** The state of each daemon at the end of the run. */
  readonly finalStates: RunCoverage['states'];
  /** The roles that had several leaders at the end of the run, such as one leader per shard. */
  readonly sharedRoles: readonly string[];
  /** Each fault with the daemon state it hit: `kill: active NameNode`, `kill: beside a looking QuorumPeerMain`. */
  readonly pairs: readonly string[];
  /** The kinds of event that occurred during the whole run, including setup. */
  readonly events: readonly string[];
  /** Those of `events` that a daemon emitted. */
  readonly daemonEvents: readonly string[];
  /** The paths of the steps whose faults were injected. */
  readonly struck: readonly string[];
  readonly longestFaultMs: number;
  /** For each step, the first subsequent event of each combination of event kind and role. */
  readonly moments: readonly EventAfterStep[];
  /** The hosts that the selectors of the steps resolved to. */
  readonly choices: readonly { step: string; selector: string; hosts: readonly string[] }[];
  /** What became of the unsynced writes that power failures were meant to tear. */
  readonly tears?: readonly TearOutcome[];
  /** Set only on request. */
  readonly footprints?: readonly Footprint[];
  /** Set only on request. */
  readonly points?: readonly Point[];
}

export interface EventAfterStep {
  /** The path of the last step before the event, ignoring `wait` steps. */
  readonly step: string;
  readonly delayMs: number;
  readonly host: string;
  readonly role: string;
  readonly event: string;
  /** The new state, if the event is a state change. */
  readonly state: string | undefined;
  readonly from: string;
}

interface Daemon {
  readonly host: string;
  readonly role: string;
  state: string;
}

interface Sources {
  readonly cluster: ClusterModel;
  readonly registry: Registry;
  readonly faultState: FaultState;
  stepAt(path: string): Step | undefined;
}

export function isCoverageKind(kind: string): boolean {
  return !IGNORED_KINDS.test(kind);
}

/** Outside its roles, a host runs a real program only as a client, and an adapter only for the clients. */
function isClient(program: string, { programs = [] }: ClusterModel): boolean {
  return programs.some(
    ({ name, command, workload }) => (name === program && command) || workload?.adapter === program,
  );
}

export class CoverageReader {
  private readonly daemons = new Map<string, Daemon>();
  private readonly transitions = new Map<string, RunCoverage['transitions'][number]>();
  private readonly states = new Map<string, RunCoverage['states'][number]>();
  private readonly pairs = new Set<string>();
  private readonly events = new Set<string>();
  private readonly daemonEvents = new Set<string>();
  private readonly injected: string[] = [];
  private readonly moments = new Map<string, EventAfterStep>();
  private readonly choices: RunCoverage['choices'][number][] = [];
  private readonly activeFaults = new Map<string, FaultRecord>();
  /** The latest step of the timeline. Undefined while the stage is being set up. */
  private step: { readonly path: string; readonly time: number } | undefined;

  constructor(private readonly sources: Sources) {}

  read(trace: readonly TraceRecord[]): RunCoverage {
    for (const record of trace) this.apply(record);
    const { roles } = this.sources.registry;
    const leaderRoles = [...this.daemons.values()].flatMap(({ role, state }) =>
      roles.get(role)!.definition.standing?.[state] === 'leads' ? role : [],
    );
    const repeatedRoles = leaderRoles.filter((role, index) => leaderRoles.indexOf(role) < index);

    return {
      sharedRoles: [...new Set(repeatedRoles)],
      transitions: [...this.transitions.values()],
      states: [...this.states.values()],
      finalStates: [...this.daemons.values()].map(({ role, state }) => [role, state]),
      pairs: [...this.pairs],
      events: [...this.events],
      daemonEvents: [...this.daemonEvents],
      struck: this.injected,
      longestFaultMs: longestFaultMs(trace, this.sources.cluster),
      moments: [...this.moments.values()],
      choices: this.choices,
    };
  }

  private apply(record: TraceRecord): void {
    const { kind, data, lane, pid, time } = record;
    this.events.add(kind);
    if (kind === 'timeline/step') {
      const path = String(data.path);
      if (!isSetupPath(path) && this.sources.stepAt(path)?.verb !== 'wait')
        this.step = { path, time };
    } else if (kind === 'timeline/resolved' && this.step) {
      const { hosts } = data;
      this.choices.push({ step: this.step.path, selector: data.selector, hosts });
    } else if (kind === 'timeline/fault' || kind === EVENT_KIND.fired) this.onFault(record);
    else if (kind === 'timeline/healed') this.activeFaults.delete(data.id);
    else if (kind === EVENT_KIND.started) this.onStart(record);
    else {
      const daemon = this.daemons.get(processKey(lane, pid));
      if (daemon) this.onDaemonEvent(daemon, record);
    }
  }

  private onStart({ lane, pid, data }: RecordOf<'process/started'>): void {
    const { registry, cluster } = this.sources;
    const role = data.program;
    if (!isDaemonRole(registry, role)) return;
    const { name: host, roles } = hostOfLane(cluster.hosts, lane)!;
    if (!roles.includes(role) && isClient(role, cluster)) return;
    this.daemons.set(processKey(lane, pid), { host, role, state: STARTING_STATE });
  }

  private onDaemonEvent(daemon: Daemon, { kind, data, lane, pid, time }: TraceRecord): void {
    const { host, role, state: before } = daemon;
    const state = kind === EVENT_KIND.state ? String(data.state) : undefined;
    const next = kind === EVENT_KIND.exited ? ENDED_STATE : state;

    this.daemonEvents.add(kind);
    // Record the state even if unchanged: a role may itself report a state named `starting` or `ended`.
    if (state !== undefined) this.states.set(`${role} ${state}`, [role, state]);
    if (kind === EVENT_KIND.exited) this.daemons.delete(processKey(lane, pid));
    if (next === before) return;

    if (next !== undefined) {
      daemon.state = next;
      if (this.step) this.transitions.set(`${role} ${before} ${next}`, [role, before, next]);
    }
    if (!this.step || kind.startsWith('process/')) return;

    const { path: step } = this.step;
    const key = `${step} ${role} ${state ?? kind}`;
    if (this.moments.has(key)) return;

    const delayMs = (time - this.step.time) / 1_000;
    this.moments.set(key, { step, delayMs, host, role, event: kind, state, from: before });
  }

  /**
   * Adds to `pairs` each daemon that the fault hits, once alone and once for each fault that already affects it:
   * `kill: active NameNode, in a partition`. Other daemons are added with `beside`, but only if they are not ready.
   */
  private onFault({ data }: RecordOf<'timeline/fault' | 'fault/fired'>): void {
    const { id } = data;
    const { faultState, registry } = this.sources;
    const fault = faultState.injected.get(id);
    if (!fault) return;

    this.injected.push(fault.path);
    for (const { host, role, state } of this.daemons.values()) {
      const hits = ({ hosts, programs }: FaultRecord) =>
        hosts.includes(host) && (programs.length === 0 || programs.includes(role));
      const isNotReady = registry.roles.get(role)!.definition.standing?.[state] === 'seeks';
      if (hits(fault)) {
        const suffixes = [...this.activeFaults.values()]
          .filter(hits)
          .map(({ name }) => `, in a ${name}`);
        for (const suffix of ['', ...suffixes])
          this.pairs.add(`${fault.name}: ${state} ${role}${suffix}`);
      } else if (isNotReady) this.pairs.add(`${fault.name}: beside a ${state} ${role}`);
    }
    if (faultLasts(registry.faults.get(fault.name)!.definition)) this.activeFaults.set(id, fault);
  }
}

function processKey(lane: number, pid: number): string {
  return `${lane}/${pid}`;
}
