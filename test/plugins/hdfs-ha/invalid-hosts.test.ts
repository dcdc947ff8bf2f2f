/** Names in which Java finds no host: `validate` warns of them, and clients fail on them. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { parseJournalUri } from '../../../plugins/journalnode/client/journal-uri.ts';
import { play } from '../../support/play.ts';

test.each([
  ['hbase', 'hbase.rootdir', 'hdfs://main_store/hbase', true],
  ['core', 'fs.defaultFS', 'hdfs://main-store', false],
  ['core', 'fs.defaultFS', 's3a://my_bucket', false],
  ['hbase', 'hbase.rootdir', 'hdfs://store.1/hbase', true],
  ['hbase', 'hbase.rootdir', 'hdfs://a:8020/my_hbase', false],
  ['hdfs', 'dfs.namenode.http-address', 'name_node:9870', true],
  ['hdfs', 'dfs.namenode.shared.edits.dir', 'qjournal://a:8485;b_1:8485/j', true],
  ['hdfs', 'dfs.namenode.shared.edits.dir', 'qjournal://a:8485; b:8485/j', true],
  ['hdfs', 'dfs.namenode.shared.edits.dir', 'qjournal://a:8485;b:8485/my_journal', false],
])('in %s-site.xml, %s=%s gets a warning: %s', async (site, key, value, isWarned) => {
  const cluster = {
    plugins: ['hbase'],
    hosts: ['a'],
    conf: { [`${site}-site.xml`]: { [key]: value } },
  };
  const texts = new Map([['a.yaml', JSON.stringify({ cluster, timeline: [{ wait: '1s' }] })]]);
  const { warnings, scenarios } = await loadScenarios(['a.yaml'], { texts });
  expect(scenarios).toHaveLength(1);
  expect(warnings.some(({ code }) => code === 'hadoop-common/invalid-host')).toBe(isWarned);
});

test('a client cannot open a nameservice with an underscore', async () => {
  const refused = (run: string, uri: string) => ({
    host: 'a',
    run,
    exit: 'any',
    expect: { output: { contains: `Incomplete HDFS URI, no host: ${uri}` } },
  });
  const timeline = [
    refused('hdfs dfs -ls hdfs://main_store/a', 'hdfs://main_store/a'),
    refused('hdfs dfsadmin -fs hdfs://main_store -report', 'hdfs://main_store'),
  ];
  const cluster = { hosts: { a: { roles: ['NameNode', 'DataNode'] } } };
  (await play({ cluster, start: 'configured', timeline }, { executor: 'inline' })).expectPassed();
});

test('a space between JournalNodes is a syntax error', () => {
  expect(() => parseJournalUri('qjournal://a:8485; b:8485/j')).toThrow('Syntax error in URI');
});
