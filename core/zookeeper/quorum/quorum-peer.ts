/** A member of an ensemble (`QuorumPeer`): repeatedly looks for a leader and runs its role. */

import { publishCondition } from '../../simulator/host/conditions.ts';
import { type System, SystemError } from '../../simulator/host/system.ts';
import { startMemberWebServers } from '../admin/start.ts';
import { LeaderElection } from '../election/election.ts';
import type { ElectionVote, PeerState } from '../election/vote.ts';
import { Exit } from '../exit-codes.ts';
import { KNOWN_BUGS, noteBug } from '../known-bugs.ts';
import { serverMetrics } from '../metrics/server-metrics.ts';
import { encodeUtf8 } from '../protocol/jute.ts';
import { ClientPort } from '../server/client-port.ts';
import { ConnectedClients } from '../server/connected-clients.ts';
import { bindError, Logger } from '../server/logger.ts';
import { exposeViews } from '../server/views.ts';
import { servingError } from '../start-checks.ts';
import { Database } from '../storage/database.ts';
import { Epochs } from '../storage/epochs.ts';
import { StorageError } from '../storage/files.ts';
import { inspectDatabase } from '../storage/inspection.ts';
import { schedulePurges } from '../storage/purge-task.ts';
import { traceOf } from '../trace.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { looking, READ_ONLY, retrying, WAITING_FOR_DISK } from './conditions.ts';
import { ConfigFiles } from './config-files.ts';
import { QuorumLeader } from './leader.ts';
import { Learner } from './learner.ts';
import { QuorumMembership, traceMembership } from './membership.ts';
import { negativeLimitError } from './negative-limits.ts';
import { createMasterPicker, quorumAddressOf } from './observer-sources.ts';
import { peerNetwork } from './peer-network.ts';
import { ReadOnlyPhase } from './read-only-phase.ts';
import { Reconfiguration } from './reconfiguration.ts';
import type { EndReason, PeerContext, Role } from './role.ts';
import { RoleMetrics } from './role-metrics.ts';

/** Slows down retries that are likely to fail again. ZooKeeper itself retries hundreds of times a second. */
const RETRY_DELAY_MS = 500;

export class QuorumPeer {
  private readonly logger: Logger;
  private readonly times: RoleMetrics;
  private readonly db: Database;
  private readonly epochs: Epochs;
  private readonly clients: ConnectedClients;
  private readonly clientPort: ClientPort;
  private readonly files: ConfigFiles | undefined;
  private readonly membership: QuorumMembership;
  private readonly parts: PeerContext;
  private election: LeaderElection | undefined;
  private state: PeerState = 'LOOKING';
  private leader: QuorumLeader | undefined;
  /** The current role, or the one that has just ended. Undefined during an election. */
  private role: Role | undefined;
  private leaderId: number | undefined;
  private readonly readOnly: ReadOnlyPhase;
  private readonly nextSource: ReturnType<typeof createMasterPicker>;
  private readonly reconfiguration: Reconfiguration;

  constructor(
    private readonly sys: System,
    private readonly config: QuorumConfig,
    private readonly sid: number,
  ) {
    this.logger = new Logger(sys, sid);
    const metrics = serverMetrics();
    this.times = new RoleMetrics(sys, metrics);
    this.db = new Database(sys, config, metrics, this.logger);
    this.epochs = new Epochs(sys.disk, this.db.snapshotDirectory);
    this.clients = new ConnectedClients(sys, config, this.logger, metrics);
    this.clientPort = new ClientPort(this.clients);

    const { configPath, reconfigEnabled } = config;
    this.files =
      reconfigEnabled && configPath !== undefined
        ? new ConfigFiles(sys, configPath, this.logger)
        : undefined;
    this.membership = new QuorumMembership(config, sid, this.files);

    this.clients.peer = { sid, membership: this.membership, leaderId: () => this.leaderId };
    this.nextSource = createMasterPicker(sys, config);
    this.parts = this.makeParts();
    this.readOnly = new ReadOnlyPhase(this.parts);
    this.reconfiguration = new Reconfiguration(
      this.parts,
      this.clientPort,
      () => this.election,
      () => this.startElection(),
    );
  }

  /** Loads the database, opens the ports, syncs the files to disk and starts an election. */
  start(): void {
    if (this.membership.self === undefined) {
      this.exitWithError(new Error(`My id ${this.sid} not in the peer list`));
    }
    schedulePurges(this.sys, this.db, this.config, this.logger);

    const replayed = this.loadDatabase();
    if (!this.config.hasDynamicFile) this.files?.backup();
    this.writeConfigNode();
    if (this.config.reconfigEnabled) traceMembership(this.sys, this.sid, this.membership.current);
    this.observeHistory(replayed);
    exposeViews(this.sys, this.db, this.clients);
    inspectDatabase(this.sys, this.db, this.config.maxFieldBytes);
    this.sys.onCommand('expire-session', (argument) => {
      if (typeof argument === 'bigint') this.leader?.expire(argument);
    });

    this.openClientPort();
    startMemberWebServers(this.clients);
    this.logger.thread = `QuorumPeer[myid=${this.sid}]${this.clientPort.label}`;
    this.sys.publish(this.membership.published);
    this.sys.state('looking');
    this.publishConditions();
    this.syncDisk(() => {
      this.startElection();
      this.lookForLeader();
    });
  }

  private publishConditions(): void {
    const { sys } = this;
    publishCondition(sys, 'looking', () => {
      const tally = this.election?.undecidedTally;
      return tally && looking(tally, this.membership);
    });
    publishCondition(sys, 'read-only', () => this.readOnly.isActive && READ_ONLY);

    // The first election starts as soon as `syncDisk` is done.
    publishCondition(
      sys,
      'waiting-for-disk',
      () => (!this.election || this.role?.isWaitingForDisk) && WAITING_FOR_DISK,
    );

    publishCondition(sys, 'retrying', () => {
      const why = this.role?.lastingError;
      return why !== undefined && retrying(why);
    });
    publishCondition(sys, 'syncing', () => this.role instanceof Learner && this.role.syncCondition);
    publishCondition(sys, 'waiting-for-followers', () => this.leader?.followersCondition);
    publishCondition(sys, 'waiting-for-acks', () => this.leader?.acksCondition);
  }

  private openClientPort(): void {
    try {
      this.clientPort.start();
    } catch (error) {
      if (error instanceof SystemError) this.exitWith(bindError(error));
      throw error;
    }
  }

  private loadDatabase(): number {
    try {
      const count = this.db.load();
      if (this.epochs.wasChanging) noteBug(this.sys, KNOWN_BUGS.epochBeforeLog);
      this.epochs.load(this.db.lastZxid);
      return count;
    } catch (error) {
      if (!(error instanceof StorageError || error instanceof SystemError)) throw error;
      const cause = `java.io.IOException: ${error.message}`;
      this.logger.error('QuorumPeer', 'Unable to load database on disk', cause);
      return this.exitWithError(new Error('Unable to run quorum server'), cause);
    }
  }

  /** Fsyncs the transaction log, which an earlier process may have left unsynced, and writes missing files. */
  private syncDisk(next: () => void): void {
    const unlessFailed = (then: () => void) => (error?: SystemError) => {
      if (error !== undefined) this.exitWithError(error);
      this.exitOnDiskError(then);
    };
    const { db, epochs } = this;
    const persistEpochs = () => epochs.persist(unlessFailed(next));
    const writeFirstSnapshot = () =>
      db.isNew ? db.writeFirstSnapshot(unlessFailed(persistEpochs)) : persistEpochs();
    this.exitOnDiskError(() => db.log.syncExisting(unlessFailed(writeFirstSnapshot)));
  }

  /** Replaces the election with a new one, which reopens its port and connections. */
  private startElection(): void {
    const current = this.state === 'LOOKING' ? undefined : this.election?.currentVote;
    this.election?.stop();

    const self = {
      sid: this.sid,
      net: this.parts.net,
      initialVote: () => ({ zxid: this.db.lastZxid, peerEpoch: BigInt(this.epochs.current) }),
      peerState: () => this.state,

      onPeerMembership: (text: string) => this.onPeerMembership(text),
    };
    const election = new LeaderElection(this.sys, this.config, this.membership, self, current);
    this.election = election;
    this.exitOnDiskError(() => election.start());
  }

  private lookForLeader(): void {
    this.state = 'LOOKING';
    this.leader = undefined;
    this.role = undefined;
    this.leaderId = undefined;
    this.times.electionStarted();
    this.reconfiguration.hasPendingRoleChange = false;
    this.logger.info('QuorumPeer', 'LOOKING');
    this.logger.info('FastLeaderElection', `New election. ${this.election?.describeVote() ?? ''}`);
    traceOf(this.sys).observe('zookeeper/looking');
    if (this.config.readOnlyMode) this.readOnly.schedule();
    this.election?.lookForLeader((vote) => this.elected(vote));
  }

  private elected({ leader, electionEpoch }: ElectionVote): void {
    this.leaderId = leader;
    this.readOnly.end();
    traceOf(this.sys).observe('zookeeper/elected', { leader, round: Number(electionEpoch) });
    this.startRole(leader);
  }

  /** Starts the leader, follower or observer role. `leader` is the sid of the leader. */
  private startRole(leader: number): void {
    const isLeader = leader === this.sid;
    const problem =
      servingError(this.config, isLeader, this.logger) ?? negativeLimitError(this.config, isLeader);
    if (problem !== undefined) {
      this.logger.warn('QuorumPeer', 'Unexpected exception', problem);
      this.sys.timer(RETRY_DELAY_MS, () => this.lookForLeader());
      return;
    }

    const { isObserver } = this.membership;
    this.times.leaderFound(isObserver && leader !== this.sid);

    if (leader === this.sid) {
      this.state = 'LEADING';
      this.leader = new QuorumLeader(this.parts);
      return this.run(this.leader);
    }

    this.state = isObserver ? 'OBSERVING' : 'FOLLOWING';
    const { current } = this.membership;
    if (!isObserver)
      return this.run(new Learner(this.parts, quorumAddressOf(current, leader), false));

    const { source, delayMs } = this.nextSource(current, leader);
    this.leaderId = source.sid;
    this.afterRandomDelay(delayMs, () => this.run(new Learner(this.parts, source, true)));
  }

  private run(role: Role): void {
    this.role = role;
    role.start();
  }

  /** Replays the whole transaction log and schedules the next role. The next leader may truncate the log's tail. */
  private roleEnded(ending: EndReason): void {
    const isDiskError = ending === 'disk';
    // After a disk error, reload from disk, because the in-memory state may be ahead of it.
    const catchUp = () => (isDiskError ? this.db.load() : this.db.fastForward());
    const replayed = this.exitOnDiskError(catchUp);
    if (isDiskError) this.writeConfigNode();
    this.observeHistory(replayed);

    if (ending !== 'usual') {
      this.sys.timer(RETRY_DELAY_MS, () => this.startNextRole());
      return;
    }

    const limitMs = this.state === 'OBSERVING' ? this.config.observerElectionDelayMs : 0;
    if (limitMs > 0) this.afterRandomDelay(limitMs, () => this.startNextRole());
    else this.sys.soon(() => this.startNextRole());
  }

  /** Calls `next` after a random delay, so that observers do not all reconnect at once. */
  private afterRandomDelay(limitMs: number, next: () => void): void {
    if (limitMs <= 0) return next();
    const delayMs = this.sys.random('observerElectionDelay').int(0, limitMs - 1);
    const text = `Waiting for ${delayMs} ms before reconnecting with the leader`;
    this.logger.info('Observer', text);
    this.sys.timer(delayMs, next);
  }

  /** Starts an election, unless a reconfiguration has designated the next leader. */
  private startNextRole(): void {
    this.leader = undefined;
    const leader = this.election?.currentVote.leader;
    if (!this.reconfiguration.hasPendingRoleChange || leader === undefined)
      return this.lookForLeader();
    this.reconfiguration.hasPendingRoleChange = false;
    this.leaderId = leader;
    this.startRole(leader);
  }

  private makeParts(): PeerContext {
    return {
      sys: this.sys,
      config: this.config,
      db: this.db,
      clients: this.clients,
      logger: this.logger,
      metrics: this.db.metrics,
      times: this.times,
      syncsInFlight: { snap: 0, diff: 0 },
      net: peerNetwork(this.sys, this.config, this.logger),
      sid: this.sid,
      epochs: this.epochs,
      membership: this.membership,
      reconfigured: (verifier, designated) => this.reconfiguration.committed(verifier, designated),
      writeConfigNode: () => this.writeConfigNode(),
      hasPendingRoleChange: () => this.reconfiguration.hasPendingRoleChange,
      voteEpochChanged: (epoch) => {
        this.times.servingStarted(this.state);
        this.election?.updateVoteEpoch(BigInt(epoch));
        this.writeConfigNode();
      },
      ended: (ending) => this.roleEnded(ending),
    };
  }

  /** Writes the current membership to /zookeeper/config in this server's tree. */
  private writeConfigNode(): void {
    const { text, version } = this.membership.current;
    const { tree } = this.db;
    tree.setLocally('/zookeeper/config', encodeUtf8(text), -1, version, this.sys.clock.wall());
  }

  /** Adopts a newer membership while looking for a leader, and restarts the election. */
  private onPeerMembership(text: string): boolean {
    if (this.state !== 'LOOKING' || !this.reconfiguration.receivedInVote(text)) return false;
    this.readOnly.end();
    this.startElection();
    this.sys.soon(() => this.lookForLeader());
    return true;
  }

  private observeHistory(replayed: number): void {
    const history = { zxid: this.db.lastZxid, tree: this.db.tree.digest };
    const server = { server: this.sid, epoch: this.epochs.current };
    traceOf(this.sys).observe('zookeeper/recovered', { ...server, ...history, replayed });
  }

  private exitOnDiskError<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (error instanceof StorageError || error instanceof SystemError) this.exitWithError(error);
      throw error;
    }
  }

  private exitWithError(error: Error, cause?: string): never {
    const below = cause === undefined ? '' : `\nCaused by: ${cause}`;
    return this.exitWith(`java.lang.RuntimeException: ${error.message}${below}`);
  }

  private exitWith(thrown: string): never {
    this.logger.error('QuorumPeerMain', 'Unexpected exception, exiting abnormally', thrown);
    return this.sys.exit(Exit.unexpectedError);
  }
}
