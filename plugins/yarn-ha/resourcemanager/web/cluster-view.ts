/** The members of a ResourceManager that its web pages use. */

import type { Bean, HAServiceState } from '../../../hadoop-common/api.ts';
import type { ActiveServices } from '../active-services.ts';
import type { SchedulerSettings } from '../scheduler/settings.ts';

export interface ClusterView {
  /** `rm1`; undefined without high availability. */
  readonly id: string | undefined;
  readonly state: HAServiceState;
  /** When the current HA state was entered, in milliseconds. Also shown as the cluster id. */
  readonly since: number;
  /** The state of the elector's ZooKeeper connection. Undefined if there is no elector. */
  readonly zooKeeperState: string | undefined;
  readonly rpcActivity: readonly Bean[];
  readonly settings: SchedulerSettings;
  /** Undefined in a standby. */
  readonly active: ActiveServices | undefined;
}
