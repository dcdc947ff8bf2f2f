/** Derives states and events from the logs of the daemons on a real host. */

import type { RealEvent, RealRole, StateConfirmation } from '../../../core/plugin/real.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { MemberReport } from '../../../core/simulator/host/member-reports.ts';
import type { Published } from '../../../core/simulator/host/published.ts';
import type { PlainValue } from '../../../core/simulator/kernel/codec.ts';
import type { PluginKind } from '../../../core/simulator/kernel/events.ts';
import type { HostEvent } from '../agent/protocol.ts';

const KILLED_EXIT_CODE = 137;
const NAMED_GROUP = /\(\?<(\w+)>/g;

interface Daemon {
  readonly program: string;
  readonly startedAtMs: number;
  isUp: boolean;
  hasFailed?: boolean;
  published?: Published;
  state?: string;
  /** The last state in the log. It is ahead of `state` while a confirmation is missing. */
  loggedState?: string;
  /** The patterns of the role's confirmations that the log has matched. */
  readonly matched: Set<RegExp>;
  /** The events whose `follows` the log has matched since they last occurred. */
  readonly awaited: Set<RealEvent>;
  rank?: number;
  /** For a master: the hosts of the members that it counts as live, by id. */
  readonly members: Map<string, string>;
}

export class DaemonStates {
  private readonly living = new Map<number, Daemon>();

  /** @param nextRank returns increasing ranks for roles that log no epoch, so that the newer of two leaders wins */
  constructor(
    readonly roles: ReadonlyMap<string, RealRole>,
    private readonly nextRank: () => number,
  ) {}

  /** False for the client of a workload. */
  isDaemon(pid: number): boolean {
    return this.roles.has(this.living.get(pid)?.program ?? '');
  }

  /** The values that the daemon's log has set. It is the same object until a line changes them. */
  publishedBy(pid: number): Published | undefined {
    return this.living.get(pid)?.published;
  }

  /** Whether a daemon that started less than `maxAgeMs` ago has not yet logged that it is up. */
  isStarting(maxAgeMs: number): boolean {
    const since = performance.now() - maxAgeMs;
    return [...this.living.values()].some(({ isUp, startedAtMs }) => !isUp && startedAtMs > since);
  }

  /** Returns the agent's event, followed by the state changes that it implies. */
  handleEvent(event: HostEvent): HostEvent[] {
    const { kind, pid, data } = event;
    if (kind === EVENT_KIND.exited) this.living.delete(pid);
    if (kind !== EVENT_KIND.started) return [event];

    const { program } = data;
    const { up, first } = this.roles.get(program) ?? {};
    const isUp = up === undefined;
    const daemon = {
      program,
      startedAtMs: performance.now(),
      isUp,
      matched: new Set<RegExp>(),
      awaited: new Set<RealEvent>(),
      members: new Map<string, string>(),
    };
    this.living.set(pid, daemon);
    return [event, ...this.changeState(pid, daemon, first)];
  }

  handleLogLine(pid: number, line: string): HostEvent[] {
    const daemon = this.living.get(pid);
    const role = daemon && this.roles.get(daemon.program);
    if (!daemon || !role) return [];
    daemon.hasFailed ||= role.failed?.test(line);
    if (daemon.hasFailed) return [];
    daemon.isUp ||= role.up?.test(line) ?? false;
    learnPublished(daemon, role, line);
    const rank = role.rank?.exec(line)?.[1];
    if (rank !== undefined) daemon.rank = Number(rank);
    const events = (role.events ?? [])
      .filter((pattern) => isDue(pattern, line, daemon))
      .flatMap((pattern) => eventIn(line, pattern, pid));
    return [...events, ...this.changeState(pid, daemon, stateAfter(line, daemon, role))];
  }

  /** Returns the changes to a master's list of live members that a line of its log shows. */
  memberReportsIn(pid: number, line: string): Required<MemberReport>[] {
    const daemon = this.living.get(pid);
    const patterns = daemon && this.roles.get(daemon.program)?.members;
    if (!daemon || !patterns) return [];

    const { role, joined, left, forgetsAll } = patterns;
    const arrival = joined.exec(line)?.groups;
    if (arrival) {
      daemon.members.set(arrival.id!, arrival.host!);
      return [{ role, id: arrival.id!, host: arrival.host!, isLive: true }];
    }

    const leftId = left.exec(line)?.groups?.id;
    const isCleared = forgetsAll?.test(line) ?? false;
    if (leftId === undefined && !isCleared) return [];

    const gone = [...daemon.members].filter(([id]) => isCleared || id === leftId);
    for (const [id] of gone) daemon.members.delete(id);
    return gone.map(([id, host]) => ({ role, id, host, isLive: false }));
  }

  powerOff(): HostEvent[] {
    return [...this.living].flatMap(([pid, { program }]) => {
      const data = { program, code: KILLED_EXIT_CODE, signal: 'POWER' };
      return this.handleEvent({ kind: EVENT_KIND.exited, data, pid });
    });
  }

  private changeState(pid: number, daemon: Daemon, state: string | undefined): HostEvent[] {
    if (state === undefined || state === daemon.state) return [];
    daemon.state = state;
    const rank = this.roles.get(daemon.program)?.rank ? (daemon.rank ?? 0) : this.nextRank();
    return [{ kind: EVENT_KIND.state, data: { role: daemon.program, state, rank }, pid }];
  }
}

/**
 * The state that the log proves with this line, if any.
 *
 * A logged state is held back until the log has also matched each of the role's confirmations for it. A confirmation
 * with `onlyAfter` is required only once that pattern has matched. Updates `matched` and `loggedState`.
 */
function stateAfter(line: string, daemon: Daemon, role: RealRole): string | undefined {
  const { confirmations = [], states = {} } = role;
  for (const pattern of confirmations.flatMap(({ line, onlyAfter }) => [line, onlyAfter]))
    if (pattern?.test(line)) daemon.matched.add(pattern);

  const [state] = Object.entries(states).find(([, pattern]) => pattern.test(line)) ?? [];
  // A start-up state needs no confirmation, and counts only directly after the first state. Later it is ignored.
  if (state !== undefined && state === role.early)
    return daemon.state === role.first ? state : undefined;
  if (state !== undefined) daemon.loggedState = state;

  const isMissing = ({ state, line, onlyAfter }: StateConfirmation) =>
    state === daemon.loggedState &&
    !daemon.matched.has(line) &&
    (onlyAfter === undefined || daemon.matched.has(onlyAfter));

  return confirmations.some(isMissing) ? undefined : daemon.loggedState;
}

function learnPublished(daemon: Daemon, role: RealRole, line: string): void {
  const before = daemon.published ?? {};
  const changes = {
    ...(!before.defect && role.defect?.begins.test(line) && { defect: role.defect.text }),
    ...(before.defect && role.defect?.ends.test(line) && { defect: null }),
    ...role.publishedByLine?.(line, before),
  };
  if (Object.keys(changes).length > 0) daemon.published = { ...before, ...changes };
}

/** Whether a match in this line counts as the event. Updates `awaited`. */
function isDue(pattern: RealEvent, line: string, { awaited }: Daemon): boolean {
  if (!pattern.follows) return true;
  if (pattern.follows.test(line)) awaited.add(pattern);
  return pattern.line.test(line) && awaited.delete(pattern);
}

function eventIn(line: string, pattern: RealEvent, pid: number): HostEvent[] {
  const match = pattern.line.exec(line);
  if (!match) return [];
  const data: Record<string, PlainValue> = { ...pattern.data, logLine: match[0].trim() };
  for (const [field, text = ''] of Object.entries(match.groups ?? {})) {
    data[field] = fieldValueOf(text);
  }
  return [{ kind: pattern.kind as PluginKind, data, pid }];
}

/** Logs have 64-bit ids, such as those of sessions, in hexadecimal. */
function fieldValueOf(text: string): PlainValue {
  if (/^0x[\da-f]{1,16}$/.test(text)) return BigInt.asIntN(64, BigInt(text));
  return /^\d{1,15}$/.test(text) ? Number(text) : text;
}

/** The fields of an event that its log line provides. */
export function loggedEventFields({ line, data = {} }: RealEvent): string[] {
  const groups = [...line.source.matchAll(NAMED_GROUP)].map(([, name = '']) => name);
  return [...groups, ...Object.keys(data)];
}
