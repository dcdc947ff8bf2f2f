/** Folders of HBase on a host, and its configuration files. */

import type { ConfigurationFile } from '../../../core/plugin/index.ts';
import { hadoopSite, type RoleFiles, siteFile, textFile } from '../../hadoop-common/api.ts';
import { HDFS_SITE } from '../../hdfs-ha/api.ts';
import known from '../known-keys.json' with { type: 'json' };
import releaseKeys from '../release-keys.json' with { type: 'json' };
import { hbaseKeys } from './keys.ts';

export const HBASE_VERSION = '2.5.13';
export const HBASE_HOME = `/root/hbase-${HBASE_VERSION}`;
export const HBASE_CONF_DIR = `${HBASE_HOME}/conf`;

export const HBASE_SITE = hadoopSite(
  'hbase-site.xml',
  hbaseKeys,
  known,
  (env) => {
    const home = env.get('HBASE_HOME') ?? HBASE_HOME;
    return env.get('HBASE_CONF_DIR') ?? `${home}/conf`;
  },
  releaseKeys,
);

/** What the servers and tools of HBase load. Its own file comes last, so it also sets the keys of its HDFS client. */
export const HBASE_FILES: RoleFiles = [HDFS_SITE, HBASE_SITE];

const hbaseTextFile = (name: string): ConfigurationFile => ({
  ...textFile(name),
  path: `${HBASE_CONF_DIR}/${name}`,
});

/** HBase's configuration files. `regionservers` and `backup-masters` list one host per line. */
export const hbaseFiles: Readonly<Record<string, ConfigurationFile>> = {
  'hbase-site.xml': {
    ...siteFile(HBASE_SITE, ['core-site.xml', 'hdfs-site.xml']),
    path: `${HBASE_CONF_DIR}/hbase-site.xml`,
    obsolete: ['hbase.master'],
  },
  'hbase-env.sh': hbaseTextFile('hbase-env.sh'),
  regionservers: hbaseTextFile('regionservers'),
  'backup-masters': hbaseTextFile('backup-masters'),
};
