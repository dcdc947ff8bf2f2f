/** Text that the import wrote never proves a mistake of the user. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { project } from '../assess/project.ts';

test.each([
  ['zookeeper:3.8', 'ZOO_SERVERS', 'server.1=a:2888:3888;2181 server.2=b:2888:38:88', 'FAIL'],
  ['own/zookeeper', 'ZOOKEEPER_SERVERS', 'a:2888:3888;b:2888:38:88', 'UNKNOWN'],
])('a server line of %s that is refused', async (image, variable, list, verdict) => {
  const service = { image, environment: { [variable]: list } };
  const here = project({ 'compose.yaml': stringify({ services: { a: service, b: service } }) });
  const { stdout } = await here.run('assess', '.', '--only', 'is killed', '--no-advice', '-j', '1');
  expect(stdout).toMatch(new RegExp(`^ ${verdict} `, 'm'));
});
