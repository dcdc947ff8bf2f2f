/** The pages and metrics that older releases of Hadoop lack. */

import { test } from 'vitest';
import { play } from '../../../support/play.ts';

const METRICS = ['UnderReplicatedBlocks', 'NumActiveClients', 'LowRedundancyBlocks'];

test.each([
  ['2.7.7', '404', 1],
  ['2.10.2', '404', 2],
  ['3.1.4', '404', 3],
  ['3.2.4', '200', 3],
])(
  'Hadoop %s answers /isActive with %s, and has %i of three metrics',
  async (hadoop, status, count) => {
    const run = await play({
      cluster: {
        hosts: { a: { roles: ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'] } },
        conf: { 'hdfs-site.xml': { 'dfs.namenode.http-address': 'a:9870' } },
        software: { hadoop },
      },
      timeline: [
        ...[9870, 8088].map((port) => ({
          host: 'a',
          run: `curl -s -o /dev/null -w '%{http_code}' http://a:${port}/isActive`,
          expect: status,
        })),
        {
          host: 'a',
          run: `curl -s 'http://a:9870/jmx?qry=Hadoop:service=NameNode,name=FSNamesystem' | grep -cE '"(${METRICS.join('|')})"'`,
          expect: `${count}`,
        },
      ],
    });
    run.expectPassed();
  },
);
