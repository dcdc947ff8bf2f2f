/** Which jars a real run fetches. */

import { expect, test } from 'vitest';
import { optionalLibrariesIn } from '../../../../features/apache/install/pom.ts';
import { softwareOf } from '../../../../features/apache/install/software.ts';
import { forReleases } from '../../../../features/apache/releases.ts';
import hadoop from '../../../../plugins/hadoop-common/real/index.ts';
import yarn from '../../../../plugins/yarn-ha/real/index.ts';

const OPTIONAL = '<optional>true</optional>';

test.each([
  ['<scope>provided</scope>', ['g:a:1']],
  [`<scope>runtime</scope>${OPTIONAL}`, ['g:a:1']],
  [`<classifier> linux </classifier>${OPTIONAL}`, ['g:a:1:linux']],
  ['<scope>compile</scope>', []],
  [`<scope>test</scope>${OPTIONAL}`, []],
  [`<scope>provided</scope>${OPTIONAL}`, []],
])('a dependency with %s adds %j', (details, expected) => {
  const list = `<dependencies><dependency><groupId>g</groupId><artifactId>a</artifactId><version>1</version>${details}</dependency></dependencies>`;
  const pom = `<project><dependencyManagement>${list}</dependencyManagement>${list}</project>`;
  expect(optionalLibrariesIn(pom)).toEqual(expected);
});

test('only a cluster with YARN fetches the jars of YARN and MapReduce', () => {
  const versions = { hadoop: '3.5.0' };
  const ofHdfs = softwareOf([hadoop], versions);
  const [ofYarn] = softwareOf([hadoop, yarn], versions);
  expect(ofHdfs.flatMap(({ artifacts }) => artifacts).join()).not.toMatch(/yarn|mapreduce/);
  expect(ofYarn!.artifacts).toEqual(
    expect.arrayContaining([...ofHdfs[0]!.artifacts, 'org.apache.hadoop:hadoop-yarn-client:3.5.0']),
  );
  expect(ofYarn!.without).toEqual(ofHdfs[0]!.without);
  expect(ofYarn!.directory).not.toBe(ofHdfs[0]!.directory);
});

test('Hadoop 2.7 gets log4j 1, and none of the modules that came later', () => {
  const versions = { hadoop: '2.7.7' };
  const [jars] = softwareOf(forReleases([hadoop, yarn], versions), versions);
  expect(jars!.artifacts.join()).not.toMatch(/hdfs-client|timelineservice/);
  expect(jars!.without).not.toContain('log4j:log4j');
});
