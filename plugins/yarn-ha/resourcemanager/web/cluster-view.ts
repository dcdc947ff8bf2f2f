/** The members of a ResourceManager that its web pages use. */

import type { Bean, HAServiceState } from '../../../hadoop-common/api.ts';
import type { ActiveServices } from '../active-services.ts';
import type { SchedulerSettings } from '../scheduler/settings.ts';

export interface ClusterView {
  /** `rm1`; undefined without high availability. */
  readonly id: string | undefined;
  readonly state: HAServiceState;
  /** When it entered its state, in milliseconds; also the id of the cluster. */
  readonly since: number;
  /** The connection of the elector; undefined without one. */
  readonly zooKeeperState: string | undefined;
  readonly rpcActivity: readonly Bean[];
  readonly settings: SchedulerSettings;
  /** Undefined in a standby. */
  readonly active: ActiveServices | undefined;
}
