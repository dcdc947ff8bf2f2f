/**
 * What leading and learning have in common. A role lasts until something fails; then it closes its
 * connections, finishes its log, and the peer looks for a leader again.
 */

import { SystemError, type TimerOrigin } from '../../machine/system.ts';
import type { QuorumVerifier } from '../quorum-verifier.ts';
import type { ConnectedClients } from '../server/connected-clients.ts';
import type { ServerParts } from '../server/server-parts.ts';
import type { SyncLog } from '../server/sync-log.ts';
import type { Epochs } from '../storage/epochs.ts';
import type { HandlerMetrics } from './handler-metrics.ts';
import type { Membership } from './membership.ts';
import type { PeerNetwork } from './peer-network.ts';
import type { Designated } from './reconfiguration.ts';
import type { RoleTimes } from './role-times.ts';

/** `ExitCode.TXNLOG_ERROR_TAKING_SNAPSHOT`. */
const EXIT_SNAPSHOT = 10;

export interface PeerParts extends ServerParts {
  readonly clients: ConnectedClients;
  readonly sid: number;
  readonly epochs: Epochs;
  readonly membership: Membership;
  readonly times: RoleTimes;
  readonly handlerMetrics: HandlerMetrics;
  /** Connections to other servers. */
  readonly net: PeerNetwork;
  /** `QuorumPeer.processReconfig`. @returns whether this server's role or leader changes */
  reconfigured(verifier: QuorumVerifier, designated?: Designated): boolean;
  /** `initConfigInZKDatabase`: overwrites the membership in a history from another server. */
  placeMembership(): void;
  /** Whether a reconfiguration assigned another role that is not active yet. */
  isToChangeRole(): boolean;
  /** The new epoch is established. Peers that look for a leader receive it. */
  voteEpochChanged(epoch: number): void;
  /** The role has released everything. */
  ended(ending: Ending): void;
}

/** `disk`: after a write error. `futile`: the next attempt will end in the same way. */
export type Ending = 'usual' | 'disk' | 'futile';

/** Starts a disk operation. `done` receives the error if it fails. */
export type DiskStep = (done: (error?: SystemError) => void) => void;

/** Runs a disk operation while packets wait, then `next`. */
export type Blocking = (start: DiskStep, next: () => void) => void;

/** A time limit, and the configuration keys that set it. */
export interface Limit {
  readonly ms: number;
  readonly origin: TimerOrigin;
}

export abstract class Role {
  protected stopped = false;
  protected log: SyncLog | undefined;
  private stepsUnderWay = 0;
  private isSettled = false;
  protected ending: Ending = 'usual';

  constructor(protected readonly parts: PeerParts) {}

  protected abstract release(): void;

  protected ticks(count: number): number {
    return count * this.parts.config.tickTimeMs;
  }

  protected initLimit(label: string): Limit {
    const ms = this.ticks(this.parts.config.initLimit);
    return { ms, origin: { label, key: 'initLimit * tickTime' } };
  }

  protected syncLimit(label: string): Limit {
    const ms = this.ticks(this.parts.config.syncLimit);
    return { ms, origin: { label, key: 'syncLimit * tickTime' } };
  }

  /** Ends the role. Clients are disconnected at once; the log is finished first. */
  stop(why: string): void {
    if (this.stopped) return;
    this.stopped = true;
    const { sys, clients } = this.parts;
    sys.observe('zookeeper/stepped-down', { why });
    sys.state('looking');
    clients.server = undefined;
    clients.closeAll();
    this.release();
    if (this.log === undefined) this.settle();
    else this.log.stop(() => this.endLog());
  }

  protected refusedByDisk(why: string): void {
    this.ending = 'disk';
    this.stop(why);
  }

  /** Waits for a disk operation. An error ends the role. */
  protected step(start: DiskStep, next: () => void): void {
    this.stepsUnderWay++;
    const done = (error?: SystemError): void => {
      this.stepsUnderWay--;
      if (error !== undefined) this.refusedByDisk(error.message);
      if (this.stopped) this.settle();
      else next();
    };
    try {
      start(done);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      done(error);
    }
  }

  /** {@link step} for a snapshot. An error ends the process. */
  protected snapshotStep(next: () => void): void {
    const written = (then: () => void) => (error?: SystemError) => {
      if (error !== undefined) this.fatal(EXIT_SNAPSHOT, error.message);
      then();
    };
    this.step(
      (done) => this.onDisk(EXIT_SNAPSHOT, () => this.parts.db.takeSnapshot(written(done))),
      next,
    );
  }

  /** `takeSnapshot`, in the background. */
  protected snapshot(): void {
    const { db, logger } = this.parts;
    logger.info('FileTxnSnapLog', `Snapshotting: 0x${db.lastZxid.toString(16)}`);
    this.onDisk(EXIT_SNAPSHOT, () =>
      db.takeSnapshot((error) => {
        if (error !== undefined) this.fatal(EXIT_SNAPSHOT, error.message);
      }),
    );
  }

  /** A disk error ends the process. */
  private onDisk(exit: number, access: () => void): void {
    try {
      access();
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      this.fatal(exit, `Severe unrecoverable error, exiting: ${error.message}`);
    }
  }

  protected fatal(exit: number, message: string): never {
    this.parts.logger.error('QuorumPeer', message);
    return this.parts.sys.exit(exit);
  }

  private endLog(): void {
    this.log = undefined;
    this.settle();
  }

  private settle(): void {
    if (this.isSettled || this.log !== undefined || this.stepsUnderWay > 0) return;
    this.isSettled = true;
    this.parts.ended(this.ending);
  }
}
