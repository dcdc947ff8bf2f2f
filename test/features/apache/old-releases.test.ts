/** What real hosts cannot observe in an old release is refused before they start. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { findUnsupported } from '../../../features/apache/prepare.ts';
import { tempProject } from '../../support/temp-project.ts';

const SCENARIO = `
name: a
cluster: { hosts: { a: { roles: [NameNode, DataNode] } } }
timeline:
  - expect: [{ hdfs: /, exists: true }, { cluster: serving }, { cluster: whole }]
  - { fault: kill, process: DataNode, host: DataNode of /a }
`;

test.each([
  ['2.10.2', ['`cluster: serving` of the check `cluster`']],
  ['3.1.4', []],
])('real hosts with Hadoop %s lack %j', async (hadoop, expected) => {
  const { root } = tempProject({ 'a.yaml': SCENARIO });
  const { scenarios } = await loadScenarios([`${root}/a.yaml`], { software: { hadoop } });
  expect((await findUnsupported(scenarios[0]!)).map(({ what }) => what)).toEqual(expected);
});
