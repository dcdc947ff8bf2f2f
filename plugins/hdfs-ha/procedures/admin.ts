/** Commands that only the superuser of HDFS may run. */

import type { ClusterPlan, HostPlan } from '../../../core/plugin/index.ts';
import { withTicket } from '../../hadoop-common/api.ts';
import { superuserOf } from '../placement.ts';
import { isSecured } from '../planned-superuser.ts';

const LOGIN = ['dfs.namenode.keytab.file', 'dfs.namenode.kerberos.principal'] as const;

/** Rewrites a shell command line so that its `hdfs` commands run as the HDFS superuser. */
export function asAdmin(line: string, host: HostPlan, cluster: ClusterPlan): string {
  if (isSecured(cluster)) return withTicket(host, LOGIN, line);
  const user = superuserOf(cluster);
  return user === 'root' ? line : line.replace(/\bhdfs /g, `HADOOP_USER_NAME=${user} hdfs `);
}
