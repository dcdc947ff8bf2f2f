/** When the plugin's commands only read. */

import { ALWAYS_A_QUERY, type Queries } from '../../core/plugin/internal.ts';
import { isSubcommandAmong } from '../hadoop-common/api.ts';

export const QUERIES: Queries = {
  // Its first argument says what it is about, such as `application` or `container`.
  ApplicationCLI: (args) => args.includes('-list') || args.includes('-status'),
  ClusterCLI: ALWAYS_A_QUERY,
  LogsCLI: ALWAYS_A_QUERY,
  NodeCLI: ALWAYS_A_QUERY,
  QueueCLI: ALWAYS_A_QUERY,
  RMAdminCLI: isSubcommandAmong('-getServiceState', '-getAllServiceState', '-checkHealth'),
};
