/** `HAServiceProtocol` and `ZKFCProtocol`: RPC calls to HA services and failover controllers. */

export type HAServiceState = 'initializing' | 'active' | 'standby' | 'observer' | 'stopping';

/** `StateChangeRequestInfo.source`: the origin of the state change. */
export type RequestSource = 'REQUEST_BY_USER' | 'REQUEST_BY_USER_FORCED' | 'REQUEST_BY_ZKFC';

export interface HAServiceStatus {
  readonly state: HAServiceState;
  readonly readyToBecomeActive: boolean;
  readonly notReadyReason?: string;
}

export interface HAServiceProtocol {
  /** @throws HealthCheckFailedException */
  monitorHealth(params: Record<string, never>): null;
  /** @throws ServiceFailedException, AccessControlException */
  transitionToActive(params: { source: RequestSource }): null;
  transitionToStandby(params: { source: RequestSource }): null;
  transitionToObserver(params: { source: RequestSource }): null;
  getServiceStatus(params: Record<string, never>): HAServiceStatus;
}

export interface ZKFCProtocol {
  /** Releases the lock and stays out of the election for `millisToCede`. With -1, only lifts an earlier ban. */
  cedeActive(params: { millisToCede: number }): null;
  /** Makes the local service active if possible. @throws ServiceFailedException */
  gracefulFailover(params: Record<string, never>): null;
}

export const HA_SERVICE_PROTOCOL = 'org.apache.hadoop.ha.HAServiceProtocol';
export const ZKFC_PROTOCOL = 'org.apache.hadoop.ha.ZKFCProtocol';
