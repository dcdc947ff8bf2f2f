/** The bean of a RegionServer at `/jmx`: its regions, files and requests. */

import type { Bean } from '../../hadoop-common/api.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { quorumOf } from '../zookeeper/zk-watcher.ts';
import type { Regions } from './regions.ts';

export function regionServerBeans(server: HBaseServer, regions: Regions): readonly Bean[] {
  const { conf, sys } = server;

  const attributes = () => {
    const { serverName } = server;
    const all = regions.all();
    const sum = (of: (region: (typeof all)[number]) => number) =>
      all.reduce((total, region) => total + of(region), 0);
    const reads = sum(({ region }) => region.readRequests);
    const writes = sum(({ region }) => region.writeRequests);

    return {
      'tag.zookeeperQuorum': quorumOf(conf),
      'tag.serverName': serverName,
      'tag.Context': 'regionserver',
      'tag.Hostname': sys.host.name,
      regionCount: all.length,
      storeCount: sum(({ region }) => region.schema.families.size),
      storeFileCount: sum(({ storage }) => storage.fileCount),
      memStoreSize: sum(({ region }) => region.memstoreBytes),
      storeFileSize: sum(({ storage }) => storage.fileBytes),
      regionServerStartTime: Number(serverName.split(',')[2]),
      totalRequestCount: reads + writes,
      readRequestCount: reads,
      writeRequestCount: writes,
    };
  };

  const sub = 'RegionServer,sub=Server';
  return [{ name: `Hadoop:service=HBase,name=${sub}`, modelerType: sub, attributes }];
}
