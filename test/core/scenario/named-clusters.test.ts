/** What the names of the built-in clusters mean, also in findings that earlier releases saved. */

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import {
  CLUSTER_NAMES,
  namedClusterText,
  tunedName,
} from '../../../core/scenario/named-clusters.ts';
import { FINDING_FILE_PREFIX, FINDING_HEADING } from '../../../core/scenario/saved-finding.ts';

const PLAIN_NAMES = CLUSTER_NAMES.filter((name) => tunedName(name) !== name);

test.each(PLAIN_NAMES)('%s is its tuned variant without any setting', (name) => {
  const { conf: _conf, network: _network, ...untuned } = parse(namedClusterText(tunedName(name)));
  expect(parse(namedClusterText(name))).toEqual(untuned);
  expect(namedClusterText(`${name}-defaults`)).toBe(namedClusterText(name));
});

test.each(['quorate/hdfs-ha', '{ extends: quorate/hdfs-ha }', './cluster.yaml'])(
  'only an earlier finding on %s gets the tuned cluster',
  async (cluster) => {
    const headings = {
      'a.yaml': '# A scenario',
      'b.yaml': FINDING_FILE_PREFIX,
      'c.yaml': `${FINDING_FILE_PREFIX} (format 2)`,
      'd.yaml': FINDING_HEADING,
    };
    const texts = new Map([['cluster.yaml', 'extends: quorate/hdfs-ha']]);
    for (const [file, heading] of Object.entries(headings))
      texts.set(file, `${heading}\ncluster: ${cluster}\ntimeline: [{ wait: 1s }]`);

    const { scenarios } = await loadScenarios(Object.keys(headings), { texts });
    const syncs = scenarios.map(
      ({ cluster }) => cluster.hosts[0]!.conf['hdfs-site.xml']!.keys['dfs.datanode.synconclose'],
    );
    expect(syncs).toEqual([undefined, 'true', 'true', undefined]);
  },
);
