/** Finds the processes that a failed check is about, and those on which they depend. */

import { compact, uniqueBy } from '../../../core/base/util/lists.ts';
import type { CallParty, LoggedCall } from '../../../core/result/call-log.ts';
import type { BrokenDaemon } from '../../../core/result/failure.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { isDown } from '../broken-daemons.ts';
import { isOfWorkload } from '../diagnose.ts';
import type { HostProgram, TraceIndex } from '../trace-index.ts';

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
  readonly history: TraceIndex;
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
  const { history, evidence, chain, erring, broken, command, isTimeout, failedUs } = sources;

  const nameOf = ({ lane, program }: HostProgram) => ({
    host: hostOfLane(history.sources.cluster.hosts, lane)?.name ?? '',
    role: program,
  });

  const brokenAs = (name: CallParty) => broken.find((daemon) => isSame(daemon, name));
  const latest = uniqueBy(
    evidence.filter(({ pid }) => pid !== 0).toSorted((a, b) => b.time - a.time),
    (record) => `${record.lane} ${history.programOf(record)}`,
  );
  const named = latest.flatMap((record): Subject[] => {
    const name = nameOf(history.actorOf(record));
    const daemon = brokenAs(name);
    if (!daemon && latest.length > MAX_NAMED) return [];

    const hasActed =
      !isTimeout || record.kind === EVENT_KIND.exited || record.time > failedUs - MAX_NOTICE_US;
    if (hasActed) return [{ ...name, link: LINK.named, actedMs: record.time / 1_000 }];

    const isStuck = !isOfWorkload(record) && !(daemon && isDown(daemon));
    return [{ ...name, link: LINK.named, isStuck }];
  });

  const typed = (command?.programs ?? []).map((program) => {
    return { ...nameOf(program), link: LINK.named, sinceMs: command!.sinceMs };
  });
  const aborted = chain
    .filter((record) => history.exitedWithError(record))
    .map((exit) => ({
      ...nameOf(history.actorOf(exit)),
      link: LINK.needed,
      actedMs: exit.time / 1_000,
    }));

  // Unless the check points to a stuck daemon, the broken daemons are the best lead, so they get more weight.
  const link = named.some(({ isStuck }) => isStuck) ? LINK.affected : LINK.needed;
  const waiting = broken
    .filter((daemon) => !isDown(daemon))
    .map(({ host, role }) => ({ host, role, link, isStuck: isTimeout }));
  const inChain = chain.map((record) => ({
    ...nameOf(history.actorOf(record)),
    link: LINK.affected,
  }));

  const unnoticed = sources.unnoticed.toReversed().map((exit) => ({
    ...nameOf(history.actorOf(exit)),
    link: LINK.affected,
    sinceMs: history.startOf(exit.lane, exit.pid)!.time / 1_000,
  }));

  const direct = [...named, ...typed];
  const blamed = erring.map((name) => ({ ...name, link: LINK.named }));
  const all = [
    ...direct,
    ...blamed,
    ...compact([sources.owner]),
    ...aborted,
    ...serversOf(direct, calls),
    ...waiting,
    ...inChain,
    ...unnoticed,
  ];
  return mergeSubjects(all);
}

/**
 * Returns the server that each subject called last. If the response violated the check, the server gets the top weight.
 */
function serversOf(subjects: readonly Subject[], calls: readonly LoggedCall[]): Subject[] {
  return subjects.flatMap((subject) => {
    const { actedMs = Infinity, sinceMs = 0 } = subject;
    const own = calls.filter(
      ({ from, to, startMs }) =>
        isSame(from, subject) && to.pid !== undefined && startMs >= sinceMs,
    );
    const answer = own.find(({ endMs, outcome }) => endMs === actedMs && outcome === 'answered');
    const last = answer ?? own.findLast(({ startMs }) => startMs <= actedMs);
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
 * Among equal links the earlier entry wins, so the order of `all` matters.
 */
function mergeSubjects(all: readonly Subject[]): Subject[] {
  const merged = new Map<string, Subject>();
  for (const subject of all.toSorted((a, b) => b.link - a.link)) {
    const key = `${subject.host} ${subject.role}`;
    merged.set(key, { ...subject, ...merged.get(key) });
  }
  return [...merged.values()];
}

export function isSame(a: CallParty, b: CallParty): boolean {
  return a.host === b.host && a.role === b.role;
}
