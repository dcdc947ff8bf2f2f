/** Collects the files of `clusters/named` in one that the code can import, since a page has no disk. */

import { readFileSync } from 'node:fs';

/** In the order in which messages list them. */
const NAMES = [
  'zookeeper',
  ...['hdfs-ha', 'yarn-ha', 'hbase', 'full-stack'].flatMap((name) => [name, `${name}-tuned`]),
];
const SCHEMA_LINE = /^# yaml-language-server:.*\n/;

export function namedClustersFile(): string {
  const texts = NAMES.map((name) => [
    name,
    readFileSync(`clusters/named/${name}.yaml`, 'utf8').replace(SCHEMA_LINE, ''),
  ]);
  return `${JSON.stringify(Object.fromEntries(texts), null, 2)}\n`;
}
