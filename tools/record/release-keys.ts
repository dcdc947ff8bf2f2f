/**
 * Writes the `release-keys.json` of Hadoop and HBase: how the keys of each release line differ from `known-keys.json`.
 * Usage: `npm run tool -- record:keys FOLDER`. Maven fetches the jars that the folder lacks.
 */

import { existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { readHadoopXml } from '../../core/stdlib/formats/hadoop-xml.ts';
import { fetchJars } from '../../features/apache/install/fetch-jars.ts';
import { CORE_SITE } from '../../plugins/hadoop-common/conf/hadoop-site.ts';
import { HADOOP } from '../../plugins/hadoop-common/releases.ts';
import { HBASE_SITE } from '../../plugins/hbase/conf/places.ts';
import { releases as hbase } from '../../plugins/hbase/releases.ts';
import { HDFS_SITE } from '../../plugins/hdfs-ha/keys/index.ts';
import { MAPRED_SITE } from '../../plugins/mapreduce/keys.ts';
import { CAPACITY_SCHEDULER, YARN_SITE } from '../../plugins/yarn-ha/keys/index.ts';
import { jarEntries, stringConstants } from './jar.ts';
import { compareReleases, type JarContents } from './key-differences.ts';

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const prefixed = (prefix: string, names: readonly string[]) => names.map((name) => prefix + name);

const PRODUCTS = [
  {
    product: HADOOP,
    // The lines between the covered ones have keys of their own, and many users.
    versions: [...HADOOP.covered, '2.8.5', '2.9.2', '3.0.3', '3.2.4'],
    modules: (version: string) => [
      ...['common', 'auth', 'hdfs'],
      ...(version.startsWith('2.7.') ? [] : ['hdfs-client']),
      ...prefixed('yarn-', ['api', 'common', 'client']),
      ...prefixed('yarn-server-', ['common', 'nodemanager', 'resourcemanager', 'web-proxy']),
      ...prefixed('mapreduce-client-', ['core', 'common', 'app', 'hs', 'shuffle']),
    ],
    sites: [CORE_SITE, HDFS_SITE, YARN_SITE, CAPACITY_SCHEDULER, MAPRED_SITE],
    output: 'plugins/hadoop-common/release-keys.json',
  },
  {
    product: hbase.product,
    versions: hbase.product.covered,
    modules: () => [
      'common',
      'client',
      'server',
      'procedure',
      'zookeeper',
      'asyncfs',
      'replication',
      'http',
    ],
    sites: [HBASE_SITE],
    output: 'plugins/hbase/release-keys.json',
  },
];

async function fetchRelease(
  name: string,
  version: string,
  modules: readonly string[],
  folder: string,
): Promise<void> {
  const artifacts = modules.map((module) => `org.apache.${name}:${name}-${module}:${version}`);
  // A fetch that was cut short must not pass for a release without those keys.
  const partial = `${folder}.partial`;
  mkdirSync(partial, { recursive: true });
  await fetchJars(name, { artifacts, without: ['*:*'] }, partial, print);
  renameSync(partial, folder);
}

function readJars(folder: string): JarContents {
  const constants = new Set<string>();
  const listed = new Map<string, { file: string; value: string }>();
  for (const jar of readdirSync(folder).sort()) {
    for (const entry of jarEntries(join(folder, jar))) {
      if (entry.name.endsWith('.class')) {
        for (const text of stringConstants(entry.read())) constants.add(text);
      } else if (entry.name.endsWith('-default.xml')) {
        const xml = readHadoopXml(entry.read().toString());
        if ('failure' in xml) throw new Error(`${jar}: ${entry.name}: ${xml.failure.why}`);
        const file = entry.name.replace('-default', '-site');
        for (const { name, value = '' } of xml.properties)
          listed.set(name, { file, value: value.replace(/\s+/g, ' ').trim() });
      }
    }
  }
  return { constants, listed };
}

const [cache] = process.argv.slice(2);
if (!cache) throw new Error('usage: npm run tool -- record:keys FOLDER');
for (const { product, versions, modules, sites, output } of PRODUCTS) {
  const releases = new Map<string, JarContents>();
  for (const version of versions) {
    const folder = resolve(cache, `${product.name}-${version}`);
    if (!existsSync(folder)) await fetchRelease(product.name, version, modules(version), folder);
    releases.set(version, readJars(folder));
  }
  writeFileSync(output, `${JSON.stringify(compareReleases(product, releases, sites), null, 2)}\n`);
  print(`${output}: ${releases.size} releases`);
}
