/**
 * `ResourceManagerAdministrationProtocol`: the `-refresh…` commands of `yarn rmadmin`, on port 8033.
 * A standby refuses them with a StandbyException.
 */

type Empty = Record<string, never>;

export interface ResourceManagerAdministrationProtocol {
  refreshQueues(params: Empty): void;
  /** Decommissions excluded nodes: at once, or gracefully within `gracefulSeconds` (-1 for no limit). */
  refreshNodes(params: { gracefulSeconds?: number }): void;
  checkForDecommissioningNodes(params: Empty): readonly string[];
  refreshNodesResources(params: Empty): void;
  refreshSuperUserGroupsConfiguration(params: Empty): void;
  refreshUserToGroupsMappings(params: Empty): void;
  refreshAdminAcls(params: Empty): void;
  refreshServiceAcls(params: Empty): void;
  refreshClusterMaxPriority(params: Empty): void;
  getGroupsForUser(params: { user: string }): readonly string[];
}

export const ADMINISTRATION_PROTOCOL =
  'org.apache.hadoop.yarn.server.api.ResourceManagerAdministrationProtocolPB';
