/** What components and steps have recorded about a failed run. */

import type { Translatable } from '../base/errors/message.ts';
import type { ProcessCondition } from '../simulator/host/conditions.ts';

export interface CauseLink extends Translatable {
  readonly timeMs: number;
  readonly host: string;
  readonly process: string;
  readonly sentence: string;
  /** The configuration property that sets a timeout. */
  readonly key: string | undefined;
  /** For the timeout of a session: the property with which its owner has asked for it. */
  readonly property?: string;
  /** For a timeout: what the process waited for, as `m1:2181/1003` or a session. */
  readonly awaits?: readonly string[];
  readonly place?: { readonly file: string; readonly line: number } | undefined;
  /** The number of events omitted between this link and the previous link, if any. */
  readonly between?: number;
  /** In `causes`: its plugin declares the event with `importance: 'high'`. */
  readonly isImportant?: boolean;
  /** For a timeout in `causes`: the path of the step that silenced the peer. Another step may have begun the attempt. */
  readonly blockedBy?: string;
  /** True if no event proves this link: it is inferred because the fault hit the process or one of its dependencies. */
  readonly isInferred?: boolean;
  /** Set on the last link of `causes` if it is a fault that is still in force, or an edit that an error names. */
  readonly isCause?: boolean;
  /** Number of occurrences, if more than one. */
  readonly times?: number;
  /** True if the log may have more occurrences than `times`. */
  readonly isCountPartial?: boolean;
  /** True if `times` includes occurrences whose text differs, as in a number or a file name. */
  readonly countsSimilar?: boolean;
}

/** A command of a step that failed, or an operation that a tool rejected, although no step expected that. */
export interface UnexpectedFailure {
  /** When it first failed. */
  readonly timeMs: number;
  /** Where it ran. For a command that `ssh` started, that is the remote host. */
  readonly hosts: readonly string[];
  /** The path of the step. */
  readonly step: string;
  readonly place: { readonly file: string; readonly line: number };
  readonly command: string;
  /** Absent if no process has exited, as for an operation in `hbase shell`. */
  readonly exitCode?: number;
  readonly error?: string;
  readonly isInBackground: boolean;
  readonly count: number;
}

/** Why a daemon, job or region is not making progress, in the words of the process that knows. */
export interface HostCondition extends ProcessCondition {
  readonly host: string;
}

/** A daemon listens on one address, and connections that were meant for it were refused at another. */
export interface AddressMismatch {
  readonly host: string;
  readonly role: string;
  readonly listensOn: { readonly address: string; readonly port: number };
  readonly refusedAt: { readonly address: string; readonly port: number };
  /** The hosts whose connections were refused. */
  readonly clients: readonly string[];
}

/** A property or file that a step has made inconsistent between the hosts of a role. */
export interface Drift {
  /** `differs`: the hosts used to agree. `duplicate`: each used to have its own content, as for `myid`. */
  readonly kind: 'differs' | 'duplicate';
  readonly roles: readonly string[];
  readonly path: string;
  /** Unset if the file is compared as a whole. */
  readonly key?: string;
  readonly variants: readonly DriftVariant[];
  /** The last step that edited it on one of these hosts. */
  readonly place: { readonly file: string; readonly line: number };
}

/** Hosts that agree with each other. */
export interface DriftVariant {
  readonly hosts: readonly string[];
  readonly state: 'absent' | 'empty' | 'changed' | 'unchanged';
  /** Set only for a simulated property that does not look like a secret. */
  readonly value?: string;
}

/** A fault, or another step that has changed something. The link has its title, its place and its start. */
export interface StepRecord extends CauseLink {
  readonly path: string;
  /** For a fault that lasts: it had not ended at the failure. */
  readonly isInForce?: boolean;
  /** With `isInForce`: when it ended, if the run went on, as it does after a wrong read. */
  readonly laterEndMs?: number;
  /** For a fault that lasts: when it ended. */
  readonly endMs?: number;
  /** For a fault with a trigger: when it fired. */
  readonly firedMs?: number;
  /** The properties that it set or removed. */
  readonly settings?: readonly StepSetting[];
  /** The `stdin` of a command, or the text of a short `write` that has no `settings`. */
  readonly input?: StepInput;
  /** The terminal that it names. */
  readonly terminal?: string;
  /** For the first round of a step in a loop: how often the step ran, and when it last began. */
  readonly rounds?: { readonly count: number; readonly lastMs: number };
  /** For a later round: the path of the first. */
  readonly firstRound?: string;
  /** Oldest first. They stay after a fault is over. */
  readonly effects: readonly StepEffect[];
}

export interface StepInput {
  readonly keyword: 'stdin' | 'content' | 'append';
  /** As the scenario has it, with its placeholders. What is too long, or may be a secret, is masked. */
  readonly text: string;
}

export interface StepSetting {
  readonly file: string;
  readonly key: string;
  /** Absent if the property was removed, and masked if it may be a secret. */
  readonly value?: string;
}

export interface OwnSetting extends StepSetting {
  /** Absent if all hosts with that file have it. */
  readonly hosts?: readonly string[];
  readonly place: { readonly file: string; readonly line: number };
}

/** A daemon has entered a state that its role declares as leading. */
export interface LeaderChange extends CauseLink {
  readonly state: string;
  /** If the role has several ensembles, nameservices or shards: the position of this one among them. */
  readonly groupIndex?: number;
  /** How often the group's leader has changed since the previous step. This was the last time. */
  readonly count: number;
  /** The state in which the process gave up this lead, and when. Absent if it kept or regained the lead, or exited. */
  readonly next?: { readonly state: string; readonly timeMs: number };
}

/** Something that the trace links to a step. */
export interface StepEffect extends CauseLink {
  /**
   * `killed`: a signal or a power failure ended a daemon. `exited`: it ended by itself. `damage`: an event that its
   * plugin declares with `isDamage`. `edited`: a property, or a file that a daemon uses.
   * `unread`: an edited file that a daemon has not reread. `deleted`: a path in HDFS or ZooKeeper.
   */
  readonly kind:
    | 'lost-data'
    | 'session-expired'
    | 'killed'
    | 'exited'
    | 'damage'
    | 'edited'
    | 'unread'
    | 'deleted';
  /** For `lost-data`: the names of the files, the most recently changed first. */
  readonly files?: readonly string[];
  /** For `session-expired`: the timeout that the server had granted, which may be less than the owner asked for. */
  readonly timeoutMs?: number;
  /** For `session-expired`: the process that held the session, and whether a new one had started by then. */
  readonly owner?: { readonly host: string; readonly role: string; readonly isReplaced?: boolean };
}
