/** A member of an ensemble (`QuorumPeer`): repeatedly looks for a leader and runs its role. */

import { type System, SystemError } from '../../machine/system.ts';
import { startMemberServers } from '../admin/start.ts';
import { Election } from '../election/election.ts';
import type { PeerState, Vote } from '../election/vote.ts';
import { KNOWN_BUGS } from '../known-bugs.ts';
import { serverMetrics } from '../metrics/server-metrics.ts';
import { encodeUtf8 } from '../protocol/jute.ts';
import { ClientPort } from '../server/client-port.ts';
import { ConnectedClients } from '../server/connected-clients.ts';
import { Logger } from '../server/logger.ts';
import { exposeViews } from '../server/views.ts';
import { servingProblem } from '../start-checks.ts';
import { Database } from '../storage/database.ts';
import { Epochs } from '../storage/epochs.ts';
import { StorageError } from '../storage/files.ts';
import { schedulePurges } from '../storage/purge-task.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { ConfigFiles } from './config-files.ts';
import { HandlerMetrics } from './handler-metrics.ts';
import { Leader } from './leader.ts';
import { Learner } from './learner.ts';
import { Membership, tellMembership } from './membership.ts';
import { observerSources, sourceOf } from './observer-sources.ts';
import { peerNetwork } from './peer-network.ts';
import { ReadOnlyPhase } from './read-only-phase.ts';
import { Reconfiguration } from './reconfiguration.ts';
import type { Ending, PeerParts } from './role.ts';
import { RoleTimes } from './role-times.ts';

/** `ExitCode.UNEXPECTED_ERROR`. */
const EXIT_UNEXPECTED = 1;
/** Before an attempt that will fail again. The real server tries hundreds of times per second. */
const REST_MS = 500;

export class QuorumPeer {
  private readonly logger: Logger;
  private readonly times: RoleTimes;
  private readonly db: Database;
  private readonly epochs: Epochs;
  private readonly clients: ConnectedClients;
  private readonly clientPort: ClientPort;
  private readonly files: ConfigFiles | undefined;
  private readonly membership: Membership;
  private readonly parts: PeerParts;
  private election: Election | undefined;
  private state: PeerState = 'LOOKING';
  private leader: Leader | undefined;
  private leaderId: number | undefined;
  private readonly readOnly: ReadOnlyPhase;
  private readonly nextSource: ReturnType<typeof observerSources>;
  private readonly reconfiguration: Reconfiguration;

  constructor(
    private readonly sys: System,
    private readonly config: QuorumConfig,
    private readonly sid: number,
  ) {
    this.logger = new Logger(sys, sid);
    const metrics = serverMetrics();
    this.times = new RoleTimes(sys, metrics);
    this.db = new Database(sys, config, metrics, this.logger);
    this.epochs = new Epochs(sys.disk, this.db.snapshotDirectory);
    this.clients = new ConnectedClients(sys, config, this.logger, metrics);
    this.clientPort = new ClientPort(this.clients);
    this.clients.peer = {
      sid,
      leaderId: () => this.leaderId,
      quorumSize: () => this.membership.current.voters.length,
      servers: () => this.membership.current.servers,
    };
    const { configPath, reconfigEnabled } = config;
    this.files =
      reconfigEnabled && configPath !== undefined
        ? new ConfigFiles(sys, configPath, this.logger)
        : undefined;
    this.membership = new Membership(config, sid, this.files);
    this.reconfiguration = new Reconfiguration({
      sys,
      config,
      logger: this.logger,
      clientPort: this.clientPort,
      membership: this.membership,
      election: () => this.election,
      restartElection: () => this.startElection(),
      placeMembership: () => this.setMembership(),
    });
    this.nextSource = observerSources(sys, config);
    this.parts = this.makeParts();
    this.readOnly = new ReadOnlyPhase(this.parts);
  }

  /** Loads the state and opens the ports. Old log entries are synced before they count. */
  start(): void {
    if (this.membership.self === undefined) {
      this.refuse(new Error(`My id ${this.sid} not in the peer list`));
    }
    schedulePurges(this.sys, this.db, this.config, this.logger);
    const replayed = this.loadDatabase();
    if (!this.config.hasDynamicFile) this.files?.backup();
    this.setMembership();
    if (this.config.reconfigEnabled) tellMembership(this.sys, this.sid, this.membership.current);
    this.observeHistory(replayed);
    exposeViews(this.sys, this.db, this.clients);
    this.sys.onCommand('expire-session', (argument) => {
      if (typeof argument === 'bigint') this.leader?.expire(argument);
    });
    this.guarded(() => this.clientPort.start());
    startMemberServers(this.sys, this.config, this.clients, this.logger);
    this.logger.thread = `QuorumPeer[myid=${this.sid}]${this.clientPort.label}`;
    this.sys.state('looking');
    this.settleDisk(() => {
      this.startElection();
      this.look();
    });
  }

  private loadDatabase(): number {
    try {
      const count = this.db.load();
      if (this.epochs.wasChanging) this.sys.caveat(KNOWN_BUGS.epochBeforeLog);
      this.epochs.load(this.db.lastZxid);
      return count;
    } catch (error) {
      if (!(error instanceof StorageError || error instanceof SystemError)) throw error;
      const cause = `java.io.IOException: ${error.message}`;
      this.logger.error('QuorumPeer', 'Unable to load database on disk', cause);
      return this.refuse(new Error('Unable to run quorum server'), cause);
    }
  }

  /** Syncs what an earlier run may have left in the page cache, or did not write. */
  private settleDisk(next: () => void): void {
    const or = (then: () => void) => (error?: SystemError) => {
      if (error !== undefined) this.refuse(error);
      this.guarded(then);
    };
    const { db, epochs } = this;
    const last = () => epochs.persist(or(next));
    const second = () => (db.isNew ? db.writeSnapshot(or(last)) : last());
    this.guarded(() => db.log.settle(or(second)));
  }

  /** `startLeaderElection`: replaces the election, with its ports and connections. */
  private startElection(): void {
    const current = this.state === 'LOOKING' ? undefined : this.election?.currentVote;
    this.election?.stop();
    const self = {
      sid: this.sid,
      net: this.parts.net,
      initialVote: () => ({ zxid: this.db.lastZxid, peerEpoch: BigInt(this.epochs.current) }),
      peerState: () => this.state,

      heardMembership: (text: string) => this.heardMembership(text),
    };
    const election = new Election(this.sys, this.config, this.membership, self, current);
    this.election = election;
    this.guarded(() => election.start());
  }

  private look(): void {
    this.state = 'LOOKING';
    this.leader = undefined;
    this.leaderId = undefined;
    this.times.looks();
    this.reconfiguration.isToChangeRole = false;
    this.logger.info('QuorumPeer', 'LOOKING');
    this.logger.info('FastLeaderElection', `New election. ${this.election?.describeVote() ?? ''}`);
    this.sys.observe('zookeeper/looking');
    if (this.config.readOnlyMode) this.readOnly.await();
    this.election?.lookForLeader((vote) => this.elected(vote));
  }

  private elected({ leader, electionEpoch }: Vote): void {
    this.leaderId = leader;
    this.readOnly.end();
    this.sys.observe('zookeeper/elected', { leader, round: Number(electionEpoch) });
    this.take(leader);
  }

  /** Takes the role of this server under this leader. */
  private take(leader: number): void {
    const problem = servingProblem(this.config, leader === this.sid, this.logger);
    if (problem !== undefined) {
      this.logger.warn('QuorumPeer', 'Unexpected exception', problem);
      this.sys.timer(REST_MS, () => this.look());
      return;
    }
    const { isObserver } = this.membership;
    this.times.found(isObserver && leader !== this.sid);
    if (leader === this.sid) {
      this.state = 'LEADING';
      this.leader = new Leader(this.parts);
      return this.leader.start();
    }
    this.state = isObserver ? 'OBSERVING' : 'FOLLOWING';
    if (!isObserver)
      return new Learner(this.parts, sourceOf(this.membership.current, leader), false).start();
    const { source, delayMs } = this.nextSource(this.membership.current, leader);
    this.leaderId = source.sid;
    this.restAtMost(delayMs, () => new Learner(this.parts, source, true).start());
  }

  /** Applies the whole log again. The next leader decides which transactions remain. */
  private roleEnded(ending: Ending): void {
    const isDiskRefused = ending === 'disk';
    // After a disk error, memory may be ahead of the disk. The disk is authoritative.
    const catchUp = () => (isDiskRefused ? this.db.load() : this.db.fastForward());
    const replayed = this.guarded(catchUp);
    if (isDiskRefused) this.setMembership();
    this.observeHistory(replayed);
    if (ending !== 'usual') {
      this.sys.timer(REST_MS, () => this.next());
      return;
    }
    const limitMs = this.state === 'OBSERVING' ? this.config.observerElectionDelayMs : 0;
    if (limitMs > 0) this.restAtMost(limitMs, () => this.next());
    else this.sys.soon(() => this.next());
  }

  /** A random delay, so that observers do not all reconnect at once. */
  private restAtMost(limitMs: number, next: () => void): void {
    if (limitMs <= 0) return next();
    const delayMs = this.sys.random('observerElectionDelay').int(0, limitMs - 1);
    const text = `Waiting for ${delayMs} ms before reconnecting with the leader`;
    this.logger.info('Observer', text);
    this.sys.timer(delayMs, next);
  }

  /** `updateServerState`: usually looks for a leader, unless a reconfiguration named one. */
  private next(): void {
    this.leader = undefined;
    const leader = this.election?.currentVote.leader;
    if (!this.reconfiguration.isToChangeRole || leader === undefined) return this.look();
    this.reconfiguration.isToChangeRole = false;
    this.leaderId = leader;
    this.take(leader);
  }

  private makeParts(): PeerParts {
    return {
      sys: this.sys,
      config: this.config,
      db: this.db,
      clients: this.clients,
      logger: this.logger,
      metrics: this.db.metrics,
      times: this.times,
      handlerMetrics: new HandlerMetrics(this.db.metrics),
      net: peerNetwork(this.sys, this.config, this.logger),
      sid: this.sid,
      epochs: this.epochs,
      membership: this.membership,
      reconfigured: (verifier, designated) => this.reconfiguration.committed(verifier, designated),
      placeMembership: () => this.setMembership(),
      isToChangeRole: () => this.reconfiguration.isToChangeRole,
      voteEpochChanged: (epoch) => {
        this.times.serves(this.state);
        this.election?.updateVoteEpoch(BigInt(epoch));
        this.setMembership();
      },
      ended: (ending) => this.roleEnded(ending),
    };
  }

  /** `initConfigInZKDatabase`: sets /zookeeper/config to the membership in force here. */
  private setMembership(): void {
    const { text, version } = this.membership.current;
    const { tree } = this.db;
    tree.setLocally('/zookeeper/config', encodeUtf8(text), -1, version, this.sys.clock.wall());
  }

  /** Adopts a newer membership while looking for a leader, and restarts the election. */
  private heardMembership(text: string): boolean {
    if (this.state !== 'LOOKING' || !this.reconfiguration.heard(text)) return false;
    this.readOnly.end();
    this.startElection();
    this.sys.soon(() => this.look());
    return true;
  }

  private observeHistory(replayed: number): void {
    const history = { zxid: this.db.lastZxid, tree: this.db.tree.digest };
    const server = { server: this.sid, epoch: this.epochs.current };
    this.sys.observe('zookeeper/recovered', { ...server, ...history, replayed });
  }

  private guarded<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (error instanceof StorageError || error instanceof SystemError) this.refuse(error);
      throw error;
    }
  }

  private refuse(error: Error, cause?: string): never {
    const below = cause === undefined ? '' : `\nCaused by: ${cause}`;
    const thrown = `java.lang.RuntimeException: ${error.message}${below}`;
    this.logger.error('QuorumPeerMain', 'Unexpected exception, exiting abnormally', thrown);
    return this.sys.exit(EXIT_UNEXPECTED);
  }
}
