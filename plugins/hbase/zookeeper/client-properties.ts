/** `ZKConfig.getZKClientConfig`: the TLS settings of the ZooKeeper client in `hbase-site.xml`. */

import { ownProperties, type System } from '../../../core/plugin/index.ts';
import type { Configuration } from '../../hadoop-common/api.ts';
import { hbaseKeys } from '../conf/keys.ts';

const PREFIX = 'hbase.zookeeper.property.';
const TLS_KEYS = Object.keys(hbaseKeys).filter(
  (name) => name.startsWith(PREFIX) && !name.endsWith('.clientPort'),
);

/** Returns the properties of the client. The keys of `hbase-site.xml` override Java's system properties. */
export function clientProperties(sys: System, conf: Configuration): ReadonlyMap<string, string> {
  const written = TLS_KEYS.flatMap((name): [string, string][] => {
    const value = conf.get(name);
    return value === undefined ? [] : [[name.replace(PREFIX, 'zookeeper.'), value]];
  });
  return new Map([...ownProperties(sys), ...written]);
}
