/**
 * `ActiveStandbyElectorBasedElectorService`: the elector inside the ResourceManager. After a session
 * time-out without contact to ZooKeeper, the ResourceManager steps down by itself.
 */

import type { Timer } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import {
  ActiveStandbyElector,
  type DaemonProcess,
  JAVA,
  JavaException,
} from '../../hadoop-common/api.ts';
import { hasYarnBug } from '../history/bugs.ts';
import { yarnKeys } from '../keys/index.ts';
import { traceOf } from '../trace.ts';
import { activeRMInfo, electionSettings } from './election-settings.ts';

const LOGGER = 'resourcemanager.ActiveStandbyElectorBasedElectorService';

interface Service {
  /** @throws JavaException */
  transitionToActive(): Promise<void>;
  transitionToStandby(): Promise<void>;
  electorFailed(message: string): void;
}

export class EmbeddedElector {
  private readonly elector: ActiveStandbyElector;
  private readonly info: Uint8Array;
  private stepDown: Timer | undefined;

  constructor(
    private readonly process: DaemonProcess,
    id: string,
    private readonly service: Service,
  ) {
    this.info = activeRMInfo(process.conf, id);
    this.elector = new ActiveStandbyElector(process, electionSettings(process.conf), {
      becomeActive: async () => {
        this.stepDown?.cancel();
        traceOf(process.sys).observe('yarn-ha/lock-held');

        try {
          await service.transitionToActive();
        } catch (error) {
          if (!(error instanceof JavaException)) throw error;
          const text = `RM could not transition to Active\n${error.text}`;
          throw new JavaException(JAVA.serviceFailed, text);
        }
      },
      becomeStandby: () => {
        this.stepDown?.cancel();
        return service.transitionToStandby();
      },
      enterNeutralMode: () => this.lostContact(),
      notifyFatalError: (message) => service.electorFailed(message),
    });
  }

  get connectionState(): string {
    return this.elector.connectionState;
  }

  async start(): Promise<void> {
    await this.elector.exclusively(async () => {
      await this.elector.connect();
      await this.elector.parentZnode.ensure();
    });
  }

  join(): Promise<void> {
    return this.elector.exclusively(() => this.elector.joinElection(this.info));
  }

  /** Leaves the election and deletes the breadcrumb, so that another ResourceManager can win at once. */
  quit(): Promise<void> {
    this.stepDown?.cancel();
    return this.elector.exclusively(() => this.elector.quitElection(false));
  }

  async rejoin(): Promise<void> {
    await this.quit();
    await this.join();
  }

  private lostContact(): void {
    const { conf, log, sys } = this.process;
    const key = yarnKeys['hadoop.zk.timeout-ms'];
    const timeoutMs = conf.read(key);
    log.warn(
      LOGGER,
      `Lost contact with Zookeeper. Transitioning to standby in ${timeoutMs} ms if connection is not reestablished.`,
    );
    this.stepDown?.cancel();
    traceOf(sys).observe('yarn-ha/contact-lost', { limitMs: timeoutMs });
    if (hasYarnBug(sys, 'YARN-5677')) return;

    const origin = {
      label: 'no contact to ZooKeeper',
      description: msg`[no-zookeeper-contact] contact with ZooKeeper`,
      key: key.name,
      limitMs: timeoutMs,
    };
    this.stepDown = sys.timer(timeoutMs, () => void this.service.transitionToStandby(), origin);
  }
}
