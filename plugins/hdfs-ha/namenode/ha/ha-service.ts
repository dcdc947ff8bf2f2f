/** `HAServiceProtocol` of a NameNode. Calls wait during a transition. */

import type { Lock } from '../../../../core/plugin/index.ts';
import { msg } from '../../../../core/plugin/internal.ts';
import {
  type HAServiceProtocol,
  type HAServiceStatus,
  JAVA,
  JavaException,
  type RequestSource,
  type RpcCall,
  type RpcImplementation,
  userOf,
  withLock,
} from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { checkSuperuser, isSuperuser } from '../namesystem/permission-checker.ts';
import type { NameNodeCore } from '../server/core.ts';
import { hasAvailableDiskSpace } from '../server/resource-checker.ts';
import type { HAContext, ServingState } from './ha-context.ts';

export class HAService implements RpcImplementation<HAServiceProtocol> {
  private readonly monitor: Lock;

  constructor(
    private readonly core: NameNodeCore,
    private readonly context: HAContext,
  ) {
    this.monitor = core.sys.lock('NameNode');
  }

  async monitorHealth(_: unknown, call: RpcCall): Promise<null> {
    if (!this.isPrivileged(call)) this.noteUnprivilegedCheck();
    return withLock(this.monitor, async () => {
      if (!this.core.node.haEnabled) return null;
      if (!hasAvailableDiskSpace(this.core)) {
        throw new JavaException(JAVA.healthCheckFailed, 'The NameNode has no resources available');
      }
      if (this.mustLeaveSafeModeFirst) {
        const text = 'The NameNode is configured to report UNHEALTHY to ZKFC in Safemode.';
        throw new JavaException(JAVA.healthCheckFailed, text);
      }
      return null;
    });
  }

  transitionToActive = this.transitionTo('active', 'observer');
  transitionToStandby = this.transitionTo('standby');
  transitionToObserver = this.transitionTo('observer', 'active');

  private transitionTo(next: ServingState, forbiddenFrom?: ServingState) {
    return async ({ source }: { source: RequestSource }, call: RpcCall): Promise<null> => {
      if (next === 'standby' && source === 'REQUEST_BY_ZKFC') this.checkNotObserver(call);
      this.checkHaStateChange(source, call);

      if (source !== 'REQUEST_BY_ZKFC' && !this.isPrivileged(call)) {
        checkSuperuser(this.core.namesystem, call);
      }

      return withLock(this.monitor, async () => {
        this.checkHaEnabled();
        if (this.context.state === forbiddenFrom) {
          const text = `Cannot transition from '${forbiddenFrom}' to '${next}'`;
          throw new JavaException(JAVA.serviceFailed, text);
        }
        if (next === 'active' && this.mustLeaveSafeModeFirst) {
          throw new JavaException(JAVA.serviceFailed, 'NameNode still not leave safemode');
        }

        await this.context.changeTo(next);
        return null;
      });
    };
  }

  async getServiceStatus(): Promise<HAServiceStatus> {
    return withLock(this.monitor, async () => {
      this.checkHaEnabled();
      const { state } = this.context;
      const { namesystem } = this.core;
      const isReady = state === 'active' || (state === 'standby' && !namesystem.inSafeMode);
      if (isReady) return { state, readyToBecomeActive: true };
      const notReadyReason =
        state === 'standby'
          ? `The NameNode is in safemode. ${namesystem.safeMode.tip}`
          : `State is ${state}`;
      return { state, readyToBecomeActive: false, notReadyReason };
    });
  }

  private isPrivileged(call: RpcCall): boolean {
    return isSuperuser(this.core.namesystem, call) || call.user === userOf(this.core.sys);
  }

  /** Controllers are not refused, because the files of a cluster often do not say which user runs them. */
  private noteUnprivilegedCheck(): void {
    this.core.sys.caveat({
      notModelled: msg`[health-check-user] the permission for health checks`,
      what: msg`[health-check-refused] the real NameNode refuses a failover controller or \`haadmin -checkHealth\` unless the superuser runs it`,
      isLenient: true,
    });
  }

  /** A controller that has just started joins the election before it learns that its NameNode is an observer. */
  private checkNotObserver({ address }: RpcCall): void {
    if (this.context.state !== 'observer') return;
    throw new JavaException(
      JAVA.accessControl,
      `Request from ZK failover controller at ${address} denied since the namenode is in Observer state.`,
    );
  }

  private checkHaStateChange(source: RequestSource, { address }: RpcCall): void {
    const { autoFailover } = this.core.node;
    if (source === 'REQUEST_BY_USER' && autoFailover) {
      throw new JavaException(
        JAVA.accessControl,
        'Manual HA control for this NameNode is disallowed, because automatic HA is enabled.',
      );
    }

    if (source === 'REQUEST_BY_USER_FORCED' && autoFailover) {
      this.core.log.warn(
        'namenode.NameNode',
        `Allowing manual HA control from ${address} even though automatic HA is enabled, because the user specified the force flag`,
      );
    }

    if (source === 'REQUEST_BY_ZKFC' && !autoFailover) {
      throw new JavaException(
        JAVA.accessControl,
        `Request from ZK failover controller at ${address} denied since automatic HA is not enabled`,
      );
    }
  }

  private get mustLeaveSafeModeFirst(): boolean {
    const { node, namesystem } = this.core;
    return (
      node.conf.read(hdfsKeys['dfs.ha.nn.not-become-active-in-safemode']) && namesystem.inSafeMode
    );
  }

  private checkHaEnabled(): void {
    if (this.core.node.haEnabled) return;
    throw new JavaException(JAVA.serviceFailed, 'HA for namenode is not enabled');
  }
}
