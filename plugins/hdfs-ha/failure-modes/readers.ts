/** The daemons that must restart when a key of HDFS changes. */

import type { ReadBy } from '../../hadoop-common/api.ts';

export const NAMENODE: ReadBy = { readers: 'daemons', restart: ['NameNode'] };
export const DATANODE: ReadBy = { readers: 'daemons', restart: ['DataNode'] };
/** The daemons of HBase are long-running clients of HDFS. */
export const CLIENTS: ReadBy = { readers: 'clients', restart: ['HMaster', 'HRegionServer'] };
