/** Declarations of programs: roles, which are daemons, and shell commands. */

import type { Text } from '../../base/errors/message.ts';
import type { LinkRule } from '../../simulator/host/network/links.ts';
import type { RelayFactory } from '../../simulator/host/outside/external-connections.ts';
import type { Program, System, TraceValue } from '../../simulator/host/system.ts';
import type { ClusterPlan, HostPlan } from '../cluster-plan.ts';
import type { Probe, ProcessView, RoleGroup, TraceEvent } from '../matchers/observed.ts';
import type { Selector } from '../matchers/selector.ts';

/** The category of a role's state: leader (`leads`), follower or worker (`follows`), or not ready yet (`seeks`). */
export type Standing = 'leads' | 'follows' | 'seeks';

export interface RoleDefinition {
  /** One sentence without a full stop. */
  readonly summary: string;
  /** Alternative names for selectors, in lower case. */
  readonly aliases?: readonly string[];
  /** The name of its script in `/etc/init.d`, if the cluster has `systemd`. Default: the name of its unit. */
  readonly initScript?: string;
  /** The states that the daemon reports with `sys.state`. Selectors can refer to them: `leader Role`. */
  readonly states: readonly string[];
  /** The category of each state, for `start: running`, `cluster: whole` and chart colours. Default: `follows`. */
  readonly standing?: Readonly<Record<string, Standing>>;
  /** One of `states`, which means that the real state cannot be observed. A check that depends on it is unknown. */
  readonly unknownState?: string;
  /**
   * Returns a state that normally counts as `seeks` (not ready), but counts as ready on this host because its daemon is
   * not meant to lead.
   */
  idleState?(host: HostPlan): string | undefined;
  /**
   * Names the lock at which the role's daemons take turns, if its `leads` state means holding that lock.
   * `cluster: whole` then needs no holder, and `cluster: led` accepts a holder of any role that names the same lock.
   */
  readonly takesTurnsAt?: string;
  /** Names the host's election group. `cluster: whole` fails while a group has two leaders. */
  electorate?(host: HostPlan): string | undefined;
  /**
   * Names the host's ensemble, nameservice or shard. The name applies until the daemon publishes its own.
   * `cluster: led` requires a leader in each group. Default: `electorate`.
   */
  group?(host: HostPlan, cluster: ClusterPlan): string | undefined;
  /**
   * What a process needs in order to lead, for `cluster: led`. Default: a working link to any other host that runs a
   * daemon.
   */
  readonly quorum?: Quorum;
  /**
   * Describes how a daemon is decommissioned. `cluster: whole` and `heal` do not expect a decommissioned daemon to run.
   */
  readonly membership?: Membership;
  /**
   * Names the role whose leader must count this daemon as a member, for `cluster: whole`. By default, that leader must
   * have called `sys.reportMember` for it. With `by: 'rank'`, the daemon must have reached the leader's rank instead,
   * such as its epoch, unless it reports none. Without `joins`, the daemon's own state decides.
   */
  readonly joins?: { readonly master: string; readonly by?: 'report' | 'rank' };
  /** What a daemon can hold, for selectors such as `HRegionServer of hbase:meta`. */
  readonly holders?: Holders;
  /** The valid transitions from each state, for the coverage report of `quorate explore`. Default: all. */
  readonly next?: Readonly<Record<string, readonly string[]>>;
  /** The meaning of a state's rank, for reports: `epoch`. */
  readonly rankIs?: string;
  /** Fault injection hooks. Maps each name to the role's behaviour while the hook is enabled. See `sys.hook`. */
  readonly hooks?: Readonly<Record<string, string>>;
  /** False for daemons that `jps` does not list. */
  readonly jvm?: boolean;
  /** Startup time in milliseconds, chosen by the seed. A cluster can override it. */
  readonly startup?: Program['startup'];
  /**
   * How long the process outlasts its code after SIGTERM, SIGINT or SIGHUP, as a JVM does. It keeps its pid, ports and
   * locks meanwhile, and answers nothing. Default: it exits at once.
   */
  readonly exitDelay?: Program['startup'];
  /** The command that `start: running` uses to start the daemon. Default: its program, in the background. */
  readonly startedWith?: string;
  /** The existing user who runs `startedWith` in a cluster with `service-accounts: true`. Default: root. */
  readonly account?: string;
  /**
   * The files whose properties the daemon merges, in load order. Each file, including its defaults, overrides the earlier
   * ones. In a cluster defined by roles, a property counts as set only if its value reaches the daemons after this merge.
   */
  readonly files?: readonly string[];
  /** Whether the configuration assigns this role to the host. Return undefined to let the `roles:` key decide. */
  runsOn?(host: Omit<HostPlan, 'roles'>): boolean | undefined;
  /** Infers a host from the configuration if `roles:` assigns the role to no host. Users get a warning. */
  impliedOn?(hosts: readonly HostPlan[]): string | undefined;
  /** The properties or files that `runsOn` reads, for messages: `the file workers`. */
  readonly decidedBy?: string;
  /** The client port, from this host's configuration. */
  port?(host: Omit<HostPlan, 'roles'>): number;
  /** Whether `quorate serve` opens the role's `port` to real clients. Only the `zookeeper` plugin sets this. */
  readonly isServed?: boolean;
  /** For a role with `isServed`: how `serve` controls the daemon, and rewrites its replies for real clients. */
  readonly serving?: RoleServing;
  /** All ports that the role listens on except `webPort`, used to warn about port conflicts. Default: `port`. */
  ports?(host: Omit<HostPlan, 'roles'>): readonly (number | undefined)[];
  /**
   * The HTTP port of the daemon's web UI, from this host's configuration. `quorate serve --web` opens this port. Also
   * called for a host without the role, if a command has started the daemon there.
   */
  webPort?(host: Omit<HostPlan, 'roles'>): number | undefined;
  /** The TLS settings of the role's client ports, which `quorate serve` uses to terminate TLS for real clients. */
  tls?(host: HostPlan): RoleTls;
  /** Returns the daemon's ID in this host's configuration, such as `nn1`. Scenarios read it as `${{ name.id }}`. */
  id?(host: HostPlan): string | undefined;
  /**
   * A check in the scenario language that holds once the role is ready, for `start: running`. By default, the role is
   * ready when no process is in a `seeks` state. If the role has only `seeks` and `leads` states, one leader is enough.
   */
  readonly ready?: Readonly<Record<string, unknown>>;
  /** How long `start: running` waits for the role to become ready. Default: a minute. */
  readonly readyWithinMs?: number;
  /** Runs the daemon and returns its exit status (0 if it returns nothing). `args` excludes `argv[0]`. */
  main(sys: System, args: readonly string[]): ReturnType<Program['main']>;
}

export interface Holders {
  /**
   * Describes what may follow `of`, and which daemons it selects:
   * `a table, to match the servers that host its regions`.
   */
  readonly about: string;
  /** An example subject, for the docs. */
  readonly example: string;
  /** Whether the word after `of` is such a subject rather than a group name. */
  accepts(subject: string): boolean;
  /** Returns the queries to send to hosts. Their answers are tracked from the start of the timeline. */
  probes(subject: string, world: HoldersWorld): readonly Probe[];
  /** Returns the hosts whose daemon currently holds the subject. */
  hosts(
    subject: string,
    world: HoldersWorld,
    answers: readonly TraceValue[],
    probes: readonly Probe[],
  ): readonly string[];
  /**
   * Returns the reason why the holder cannot be determined from the answers. The result of a check is then unknown.
   * `wasHeld` is true if the subject has had a holder in this run. Holders are also unknown while all other queried
   * roles are down or paused.
   */
  whyUnknown?(
    subject: string,
    world: HoldersWorld,
    asked: {
      readonly answers: readonly TraceValue[];
      readonly probes: readonly Probe[];
      readonly wasHeld: boolean;
    },
  ): Text | undefined;
}

/** The subset of `CheckWorld` that is available for finding holders. */
export interface HoldersWorld extends Pick<QuorumWorld, 'cluster' | 'processes' | 'groupsOf'> {
  /** Returns the current address of the host. */
  addressOf(host: string): string;
  /** Returns the hosts that a selector currently matches. */
  hosts(selector: Selector): readonly string[];
}

export interface Membership {
  /**
   * Handlers by full event kind. Each returns false if the event decommissions the host's daemon, true if it
   * recommissions it, and otherwise undefined.
   */
  readonly on: Readonly<Record<string, (event: TraceEvent, host: HostPlan) => boolean | undefined>>;
  /**
   * For event kinds that concern a single host: returns one of that host's names. `on` is then not called for other
   * hosts.
   */
  readonly hostOf?: Readonly<Record<string, (event: TraceEvent) => string>>;
  /**
   * The event kinds by which each master reports its own list of members. Only a leader's list counts, so a standby's
   * last such event is handled when it takes over.
   */
  readonly ofLeader?: readonly string[];
  /** True if restarting the daemon recommissions it. `heal` then starts it even though it is decommissioned. */
  readonly returnsByStart?: boolean;
}

/** Tells whether a leader can reach enough voters. */
export interface Quorum {
  /** The event kinds that `isInReach` reads. */
  readonly kinds?: readonly string[];
  /** Whether the leader can reach enough running daemons to get a write accepted. */
  isInReach(leader: ProcessView, world: QuorumWorld): boolean;
  /** Names the members that are out of sync, if the leader would have a quorum once they caught up. */
  describeLag?(leader: ProcessView, world: QuorumWorld): Text | undefined;
  /**
   * Describes the missing votes if the group's leader, or every daemon of a leaderless group, cannot reach a quorum.
   */
  describeShortfall?(group: readonly ProcessView[], world: QuorumWorld): Text | undefined;
  /** The members that are down or have restarted, if the leader would have a quorum with them. Reports start from these. */
  lostMembers?(
    leader: ProcessView,
    world: QuorumWorld,
  ): readonly { readonly role: string; readonly host: string }[];
  /** True if the leader closes idle connections to its quorum, and keeps its state while it cannot open new ones. */
  readonly needsNewConnections?: boolean;
}

/** The subset of `CheckWorld` that a quorum can read. */
export interface QuorumWorld {
  /** The hosts and their files. */
  readonly cluster: ClusterPlan;
  /** All roles, by name. */
  readonly roles: ReadonlyMap<string, RoleDefinition>;
  /** The processes that are currently running, optionally limited to one role. */
  processes(role?: string): readonly ProcessView[];
  /** The ensembles, nameservices or shards of a role. */
  groupsOf(role: string): readonly RoleGroup[];
  /** The link faults that are currently active. */
  linkRules(): readonly LinkRule[];
  reaches(from: string, to: string, port?: number): boolean;
  eventsOfRun(kind: string): readonly TraceEvent[];
}

export interface RoleServing {
  /** The process selector that `kill(host)` and `pause(host)` use on a cluster started with `serve`. */
  readonly process: string;
  /** The command that `start(host)` runs. */
  readonly start: string;
  /** The command that `stop(host)` runs. */
  readonly stop: string;
  /** The fault that `expire(session)` injects. The fault must have a `session` option. */
  readonly expiryFault: string;
  /**
   * Rewrites the bytes sent to a real client, replacing each simulated address with the local `address` of its port.
   */
  rewriteReplies(
    bytes: Uint8Array,
    endpoints: readonly {
      readonly host: string;
      readonly port: number;
      readonly address: string;
    }[],
  ): Uint8Array;
  /**
   * Decodes the traffic of a real client that is assigned to a simulated host, so that its calls are visible to call
   * faults and the call log.
   */
  readonly createRelay?: RelayFactory;
}

export interface RoleTls {
  /** The ports with TLS. A port with `isShared` also accepts plaintext clients. */
  readonly ports: readonly { readonly port: number; readonly isShared: boolean }[];
  /** True if the role has no plaintext client port. */
  readonly isRequired: boolean;
  /** Whether a client certificate is required, optional or not accepted. */
  readonly clientAuth: 'need' | 'want' | 'none';
  /** The enabled versions, such as `TLSv1.2`. */
  readonly protocols: readonly string[];
  /** The key store's path on the host, and its password. */
  readonly keyStore: { readonly path: string | undefined; readonly password: string | undefined };
  /** The trust store's path on the host, and its password. */
  readonly trustStore: RoleTls['keyStore'];
}

export interface ReplDefinition {
  /** Matches the prompt without its trailing space. Used to find the input in a submitted terminal log. */
  readonly prompt: RegExp;
  /** Matches argument lists (joined by spaces) that always open the prompt. Speeds up exercises. */
  readonly opensWith?: RegExp;
  /** The commands that tab completion offers at the prompt. */
  readonly commands?: readonly string[];
  /** The role and the view to query for tab completion of absolute paths. The view returns the `children` of a path. */
  readonly paths?: { readonly role: string; readonly view: string };
}

export interface CommandDefinition {
  /** One sentence without a full stop. */
  readonly summary: string;
  /** The usage text for `--help`, also printed by `sys.usage`. */
  readonly usage: string;
  /** For the docs: a command line and its output. */
  readonly example?: { readonly run: string; readonly prints: string };
  /** True for commands that `jps` lists while they run. */
  readonly jvm?: boolean;
  /** The main classes that `jps` prints for it, if they differ from its name. Selectors accept them too. */
  readonly jpsNames?: readonly string[];
  /** Startup time in milliseconds, chosen by the seed. */
  readonly startup?: Program['startup'];
  /** Whether it may start processes as any user, like `sudo`. */
  readonly setuid?: boolean;
  /** For a command that represents a script and its JVM: the variables whose values the script passes to `java`. */
  readonly javaVariables?: readonly string[];
  /** For an interactive command: how `quorate shell` and `quorate grade` recognise its prompt and complete input. */
  readonly repl?: ReplDefinition;
  /**
   * Whether the command only reads when it has these arguments, so that [the watch](docs/reference/watch.md#commands) may
   * repeat it. The programs that it starts answer for themselves. If its input decides, call `sys.reportChange` as well.
   */
  readonly isQuery?: (args: readonly string[]) => boolean;
  /** Runs the command and returns its exit status (0 if it returns nothing). `args` excludes `argv[0]`. */
  main(sys: System, args: readonly string[]): ReturnType<Program['main']>;
}
