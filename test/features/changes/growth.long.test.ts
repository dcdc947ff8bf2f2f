/** Routine growth is a note for the gate. Edits that only look like growth remain risks. */

import { expect, test } from 'vitest';
import { listObjections } from '../../../features/changes/gate.ts';
import { planned } from '../rehearse/planned.ts';

const HOSTS = '10.1.0.1 nn\n10.1.0.2 w1\n10.1.0.9 kdc\n';
const dataDirs = (value: string) => ({ 'hdfs-site.xml': { 'dfs.datanode.data.dir': value } });
const OLD = {
  'core-site.xml': { 'fs.defaultFS': 'hdfs://nn:8020' },
  ...dataDirs('/d/1,/d/2'),
  workers: 'w1\n',
  hosts: HOSTS,
};

async function weightsOf(edited: Parameters<typeof planned>[1]): Promise<string[]> {
  const { changes, context } = await planned(OLD, edited);
  return listObjections(changes(), context.subject, []).map(({ weight }) => weight);
}

test.each([
  ['/d/1,/d/2,/d/10', 'note'],
  ['[SSD]/ssd, [DISK]file:///d/1, /d/2/', 'note'],
  ['[ARCHIVE]/d/1,/d/2,/d/3', 'risk'],
  ['/d/1,/d/2,/d/2/more', 'risk'],
  ['/d/1,/d/2,/d/3,/d/3', 'risk'],
  ['/d/1,/d/2,[RAM_DISK]/ram', 'risk'],
  ['/d/1,/d/2,/tmp/3', 'risk'],
  ['/d/1,/d/2,d/3', 'risk'],
])('the data directories `%s` are a %s', async (value, weight) => {
  expect(await weightsOf(dataDirs(value))).toEqual([weight]);
});

test.each([
  ['adds its line', 'note', `${HOSTS}# rack 2\n10.1.0.3\tw2 w2.example.com\n`],
  ['drops another line', 'risk', HOSTS.replace('10.1.0.9 kdc', '10.1.0.3 w2')],
  ['reuses an address', 'risk', `${HOSTS}10.1.0.9 w2\n`],
  ['reuses a name', 'risk', `10.1.0.3 w2 kdc\n${HOSTS}`],
  ['gives it a loopback address', 'risk', `${HOSTS}127.0.1.1 w2\n`],
  ['also adds a host that is not simulated', 'risk', `${HOSTS}10.1.0.3 w2\n10.1.0.4 ldap\n`],
])('with a new worker, a `hosts` file that %s is a %s', async (_, weight, hosts) => {
  expect(await weightsOf({ workers: 'w1\nw2\n', hosts })).toEqual([weight]);
});
