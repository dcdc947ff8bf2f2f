/** Finds the processes that a failed check is about, and those on which they depend. */

import { compact, uniqueBy } from '../../../core/base/util/lists.ts';
import type { CallParty, LoggedCall } from '../../../core/result/call-log.ts';
import type { BrokenDaemon } from '../../../core/result/failure.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { isOfWorkload } from '../causes/diagnose.ts';
import type { HostProgram, TraceIndex } from '../events/trace-index.ts';
import { isDown } from '../now/broken-daemons.ts';

/**
 * How closely a process is tied to the failed check. The numbers are weights.
 *
 * The main cases:
 * - `named`: it produced the check's evidence, ran in the failed command, or has an error in the chain of causes.
 * - `needed`: a named process called it last, or its exit with an error is in the chain.
 * - `affected`: it only appears in the chain, or is a command that failed unnoticed.
 * - `none`: any other daemon.
 */
export const LINK = { named: 4, needed: 3, affected: 2, none: 1 } as const;

/** A program on a host whose calls may explain the failure. `link` is a value of `LINK`. */
export interface Subject {
  readonly host: string;
  readonly role: string;
  readonly link: number;
  /** The process's calls before this time are irrelevant to the check. */
  readonly sinceMs?: number;
  /** When the process violated the check, or exited with an error. */
  readonly actedMs?: number;
  /** Whether the check was waiting for this process to make progress. */
  readonly isStuck?: boolean;
  /** For the owner of a lost ephemeral znode: when its `create` call returned. */
  readonly createdMs?: number | undefined;
}

export interface SubjectSources {
  readonly traceIndex: TraceIndex;
  /** The events that made the check fail. */
  readonly evidence: readonly TraceRecord[];
  /** The events in the chain of causes. */
  readonly chain: readonly TraceRecord[];
  /** The daemons whose errors are in the chain of causes. */
  readonly erring: readonly Pick<Subject, 'host' | 'role'>[];
  readonly broken: readonly BrokenDaemon[];
  /** The process whose ephemeral znode the check has missed. */
  readonly owner: Subject | undefined;
  /** The programs of a failed command, and the start of its step. */
  readonly command:
    | { readonly programs: readonly HostProgram[]; readonly sinceMs: number }
    | undefined;
  /** The exits of commands that failed without failing their step, as in the background or in a pipe. */
  readonly unnoticed: readonly TraceRecord[];
  /** True if something failed to happen, and false if something happened that must not. */
  readonly isTimeout: boolean;
  readonly failedUs: number;
}

/** A check with evidence from more processes, such as a count, singles out none of them. */
const MAX_NAMED = 3;
/** An event this close to the failure has ended a check that held until then. */
const MAX_NOTICE_US = 2_000;

export function findSubjects(sources: SubjectSources, calls: readonly LoggedCall[]): Subject[] {
  const { traceIndex, chain, erring, owner } = sources;
  const named = [...sourcesOfEvidence(sources), ...programsOfCommand(sources)];

  return mergeSubjects([
    ...named,
    ...erring.map((daemon) => ({ ...daemon, link: LINK.named })),
    ...compact([owner]),
    ...abortedDaemons(sources),
    ...serversOf(named, calls),
    ...waitingDaemons(sources, named),
    ...chain.map((record) => ({ ...emitterOf(record, traceIndex), link: LINK.affected })),
    ...unnoticedCommands(sources),
  ]);
}

function sourcesOfEvidence(sources: SubjectSources): Subject[] {
  const { traceIndex, evidence, broken, isTimeout, failedUs } = sources;
  const latestEvents = latestOfEachProgram(evidence, traceIndex);

  return latestEvents.flatMap((record): Subject[] => {
    const subject = { ...emitterOf(record, traceIndex), link: LINK.named };
    const brokenDaemon = broken.find((daemon) => isSame(daemon, subject));
    if (!brokenDaemon && latestEvents.length > MAX_NAMED) return [];

    const hasActed =
      !isTimeout || record.kind === EVENT_KIND.exited || record.time > failedUs - MAX_NOTICE_US;
    if (hasActed) return [{ ...subject, actedMs: record.time / 1_000 }];

    const isRunning = !brokenDaemon || !isDown(brokenDaemon);
    return [{ ...subject, isStuck: isRunning && !isOfWorkload(record) }];
  });
}

function latestOfEachProgram(
  events: readonly TraceRecord[],
  traceIndex: TraceIndex,
): TraceRecord[] {
  const processEvents = events.filter(({ pid }) => pid !== 0);
  const latestFirst = processEvents.toSorted((a, b) => b.time - a.time);
  return uniqueBy(latestFirst, (record) => `${record.lane} ${traceIndex.programOf(record)}`);
}

function programsOfCommand({ command, traceIndex }: SubjectSources): Subject[] {
  if (!command) return [];
  return command.programs.map((program) => ({
    ...hostAndRole(program, traceIndex),
    link: LINK.named,
    sinceMs: command.sinceMs,
  }));
}

function abortedDaemons({ chain, traceIndex }: SubjectSources): Subject[] {
  return chain
    .filter((record) => traceIndex.exitedWithError(record))
    .map((exit) => ({
      ...emitterOf(exit, traceIndex),
      link: LINK.needed,
      actedMs: exit.time / 1_000,
    }));
}

/** The broken daemons that still run. They are the best lead, unless the check itself points to a stuck daemon. */
function waitingDaemons(
  { broken, isTimeout }: SubjectSources,
  named: readonly Subject[],
): Subject[] {
  const link = named.some(({ isStuck }) => isStuck) ? LINK.affected : LINK.needed;
  return broken
    .filter((daemon) => !isDown(daemon))
    .map(({ host, role }) => ({ host, role, link, isStuck: isTimeout }));
}

function unnoticedCommands({ unnoticed, traceIndex }: SubjectSources): Subject[] {
  return unnoticed.toReversed().map((exit) => ({
    ...emitterOf(exit, traceIndex),
    link: LINK.affected,
    sinceMs: traceIndex.startOf(exit.lane, exit.pid)!.time / 1_000,
  }));
}

function emitterOf(record: TraceRecord, traceIndex: TraceIndex): Pick<Subject, 'host' | 'role'> {
  return hostAndRole(traceIndex.actorOf(record), traceIndex);
}

function hostAndRole(
  { lane, program }: HostProgram,
  traceIndex: TraceIndex,
): Pick<Subject, 'host' | 'role'> {
  return { host: hostOfLane(traceIndex.sources.cluster.hosts, lane)?.name ?? '', role: program };
}

/**
 * Returns the server that each subject called last. If the response violated the check, the server gets the top weight.
 */
function serversOf(subjects: readonly Subject[], calls: readonly LoggedCall[]): Subject[] {
  return subjects.flatMap((subject) => {
    const { actedMs = Infinity, sinceMs = 0 } = subject;
    const ownCalls = calls.filter(
      ({ from, to, startMs }) =>
        isSame(from, subject) && to.pid !== undefined && startMs >= sinceMs,
    );
    const answer = ownCalls.find(
      ({ endMs, outcome }) => endMs === actedMs && outcome === 'answered',
    );
    const last = answer ?? ownCalls.findLast(({ startMs }) => startMs <= actedMs);
    if (!last?.to.role) return [];

    const server = { host: last.to.host, role: last.to.role };
    if (answer) return { ...server, link: LINK.named, actedMs };

    const isSilent =
      last.outcome === 'timed-out' || (last.outcome === 'pending' && !subject.isStuck);
    return { ...server, link: LINK.needed, ...(isSilent && { isStuck: true }) };
  });
}

/**
 * Merges the entries for the same host and role. Each field comes from the most strongly linked entry that has it.
 * Among equal links the earlier entry wins, so the order matters.
 */
function mergeSubjects(subjects: readonly Subject[]): Subject[] {
  const merged = new Map<string, Subject>();
  for (const subject of subjects.toSorted((a, b) => b.link - a.link)) {
    const key = `${subject.host} ${subject.role}`;
    merged.set(key, { ...subject, ...merged.get(key) });
  }
  return [...merged.values()];
}

export function isSame(a: CallParty, b: CallParty): boolean {
  return a.host === b.host && a.role === b.role;
}
