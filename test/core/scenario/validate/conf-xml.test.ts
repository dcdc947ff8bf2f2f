/** Unusual properties in Hadoop's XML files. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { folderWith } from '../../../features/import/support.ts';

async function loadProperty(body: string) {
  const cwd = folderWith({
    'hdfs-site.xml': `<configuration><property>${body}</property></configuration>`,
    's.yaml': `cluster: { extends: quorate/hdfs-ha-tuned, conf: { hdfs-site.xml: ./hdfs-site.xml } }
timeline: [{ expect: { cluster: whole } }]`,
  });
  const { scenarios, warnings } = await loadScenarios(['s.yaml'], { cwd });
  const { cluster, notes = [] } = scenarios[0]!;
  return { keys: cluster.hosts[0]!.conf['hdfs-site.xml']!.keys, notes, warnings };
}

test.each([
  ['<value>1</value>\n<value>2</value>', [2]],
  ['<value>2</value>\n<value/>', [1]],
  ['<!-- <value>1</value> --><value>2</value>', []],
])('%j warns at the lines %j, without a note for strict mode', async (values, lines) => {
  const { keys, notes, warnings } = await loadProperty(`<name>dfs.replication</name>${values}`);
  const repeated = warnings.filter(({ code }) => code === 'conf/several-values');
  expect(repeated.map(({ at }) => at.line)).toEqual(lines);
  expect(keys['dfs.replication']).toBe('2');
  expect(notes).toEqual([]);
});

test('a property can be called `constructor`', async () => {
  const { keys } = await loadProperty('<name>constructor</name><value>x</value>');
  expect(Object.entries(keys)).toContainEqual(['constructor', 'x']);
});
