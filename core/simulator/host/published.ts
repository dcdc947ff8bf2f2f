/** What a daemon tells checks about itself beside its state. It goes straight to the timeline, and is not in the trace. */

import type { PlainValue } from '../kernel/codec.ts';
import type { Lane } from '../kernel/lane.ts';
import type { EventRef, RecordOf } from '../kernel/trace.ts';

/** The values with which a daemon runs, which may no longer be those of the cluster file. */
export interface Published {
  /** Its nameservice or shard, as the role's `group` names it. */
  readonly group?: string;
  /** For a group without a name, such as an ensemble: the hosts of the other members. */
  readonly members?: readonly string[];
  /** Its id among its peers. */
  readonly id?: number;
  /** The ports on which it serves other daemons. */
  readonly ports?: readonly number[];
  /** The optional services that it runs, such as a NodeManager's `mapreduce_shuffle`. */
  readonly auxServices?: readonly string[];
  /** The memory that it offers to tasks. */
  readonly taskMemoryMb?: number;
  /** The daemons that it needs in order to lead, for the `quorum` of its role. */
  readonly peers?: readonly Peer[];
  /** The peers to which it has stopped replicating, because they have missed entries. */
  readonly outOfSync?: readonly Peer[];
  /** The replicated logs for which it accepts new entries, such as the journals of a JournalNode. */
  readonly writableLogs?: readonly string[];
  /** A state that `seeks`, but in which it is ready now; null if there is none. Overrides the role's `idleState`. */
  readonly idleState?: string | null;
  /**
   * Why it is not ready whatever its state says, in words that can follow "is"; null if it is ready.
   * Reports trace it to the event that the daemon observed last.
   */
  readonly defect?: string | null;
  /** True while it waits for the answer to a healthcheck, without which it is not known to be ready. @internal */
  readonly isBeingChecked?: boolean;
  /** For a task that exits with status 0 whatever its result: true until it has succeeded. */
  readonly isUnfinished?: boolean;
  /** The groups of other roles that it should work for, but has not joined. Those of other clusters do not count. */
  readonly waitsFor?: readonly { readonly role: string; readonly group: string }[];
  /** For a worker: the addresses at which it looks for each leader. It is not ready while the leader serves at another. */
  readonly leaders?: readonly {
    readonly role: string;
    readonly group?: string;
    readonly at: readonly Peer[];
  }[];
  /** For a worker that has had a leader: the candidates that answer its heartbeats, and that it would follow. */
  readonly answeringMasters?: readonly Peer[];
  /** For a master: a name that it shares with exactly those of its role that must not lead while it does. */
  readonly election?: string;
  /** For a server: a client has removed or replaced data in a way that `sys.reportDeletion` does not record. */
  readonly hasUnreportedDeletions?: boolean;
  /** The files that it relies on, and that are not as it left them. Set by `sys.inspectFiles`. */
  readonly damagedFiles?: readonly DamagedFile[];
  /** Its ZooKeeper sessions, as far as it knows. Set by `sys.reportSession`. */
  readonly sessions?: {
    /** The IDs, in decimal. */
    readonly open: readonly string[];
    /** True if a session has expired since it last opened one. */
    readonly hasExpired: boolean;
  };
}

export interface DamagedFile {
  readonly path: string;
  /** `unreadable` includes corrupt and truncated. Only a directory is `read-only`. */
  readonly flaw: 'missing' | 'unreadable' | 'read-only';
  /** What the file holds, if others have it too: the name of a replicated log or store, and a number within that. */
  readonly holds?: { readonly store: string; readonly id: number };
}

/** How a daemon's files are checked against what it has in memory. */
export interface FileInspection {
  /** The directories to which the daemon must be able to write, and below which it keeps its data. */
  directories(): readonly string[];
  /** True if the directories are copies of each other, so that the daemon can do with one of them. */
  readonly areCopies?: boolean;
  /** Reads the files. Must have no side effects. */
  findDamage?(): readonly DamagedFile[];
}

export type SessionChange = 'opened' | 'closed' | 'expired';

/** Returns what a daemon publishes after one of its sessions has changed. */
export function afterSessionChange(
  { sessions = { open: [], hasExpired: false } }: Published,
  id: string,
  change: SessionChange,
): Published {
  const otherSessions = sessions.open.filter((other) => other !== id);
  if (change === 'opened') return { sessions: { open: [...otherSessions, id], hasExpired: false } };
  return {
    sessions: { open: otherSessions, hasExpired: sessions.hasExpired || change === 'expired' },
  };
}

export interface Peer {
  /** A name or an address. Checks see the host's name in the cluster. */
  readonly host: string;
  /** The port of the connection between the two. */
  readonly port: number;
  /** The id that the peer publishes. */
  readonly id?: number;
  /** The weight of its vote. Default: 1. */
  readonly weight?: number;
  /** Peers with the same number vote as a group. */
  readonly votingGroup?: number;
  /** The replicated log that the peer stores, by its name in `writableLogs`. */
  readonly log?: string;
}

/** The timeline gets a publication like an event of this kind, with the fields `role` and `published`. */
export const PUBLISHED_KIND = 'process/published';

/** `event` stands for the publication in reports. */
export function sendPublished(
  lane: Lane,
  { pid, role, event }: { pid: number; role: string; event: EventRef },
  published: Published,
): void {
  // No value may be undefined, since the message is encoded between threads.
  const record: Omit<RecordOf<typeof PUBLISHED_KIND>, 'cause'> = {
    time: lane.now,
    lane: lane.index,
    sequence: event.sequence,
    pid,
    kind: PUBLISHED_KIND,
    data: { role, published: published as PlainValue },
    awaits: [],
  };
  lane.sendToTimelineFirst(record as unknown as PlainValue);
}

/** Replaces the names that a process uses for other hosts. */
export function withHostNames(
  published: Published,
  nameOf: (written: string) => string,
): Published {
  const { members, peers, outOfSync, leaders, answeringMasters } = published;
  const named = (some: readonly Peer[]) =>
    some.map((peer) => ({ ...peer, host: nameOf(peer.host) }));

  return {
    ...published,
    ...(members && { members: members.map(nameOf) }),
    ...(peers && { peers: named(peers) }),
    ...(outOfSync && { outOfSync: named(outOfSync) }),
    ...(answeringMasters && { answeringMasters: named(answeringMasters) }),
    ...(leaders && { leaders: leaders.map((leader) => ({ ...leader, at: named(leader.at) })) }),
  };
}
