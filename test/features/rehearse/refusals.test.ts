/** What `quorate rehearse` refuses before it runs anything. */

import { expect, test } from 'vitest';
import { PLAIN_HDFS, zooCfg } from '../assess/project.ts';
import { change } from './project.ts';

const ENSEMBLE = { 'zoo.cfg': zooCfg(['z1', 'z2', 'z3']) };
const cluster = (version: string) => ({
  'cluster.yaml': `hosts: [z1, z2, z3]\nsoftware: { zookeeper: ${version} }\n`,
});

test('a change that no restart can roll out is refused by name', async () => {
  const moved = { 'zoo.cfg': `${ENSEMBLE['zoo.cfg']}\ndataLogDir=/logs\n` };
  expect(await change(ENSEMBLE, moved).run('rehearse', 'old', 'new')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('the change of `dataLogDir` in zoo.cfg cannot be planned'),
  });
});

test('a key that an included file sets is refused, since an edit of the main file may have no effect', async () => {
  const site = (inner: string) =>
    `<configuration xmlns:xi="http://www.w3.org/2001/XInclude">${inner}</configuration>`;
  const tuning = (count: number) => ({
    'etc/tuning.xml': site(
      `<property><name>dfs.namenode.handler.count</name><value>${count}</value></property>`,
    ),
  });
  const main = { 'etc/hdfs-site.xml': site('<xi:include href="tuning.xml"/>') };
  const here = change({ ...PLAIN_HDFS, ...main, ...tuning(20) }, tuning(30));
  expect(await here.run('rehearse', 'old', 'new', '--no-faults')).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/is\s+set\s+in\s+tuning.xml/),
  });
});

test('an upgrade is refused', async () => {
  const here = change(cluster('3.8.4'), cluster('3.9.5'));
  expect(await here.run('rehearse', 'old/cluster.yaml', 'new/cluster.yaml')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('the change of zookeeper from 3.8.4 to 3.9.5'),
  });
});

test('a NEW that equals OLD is an error', async () => {
  expect(await change(ENSEMBLE).run('rehearse', 'old', 'new')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('have the same daemons and settings'),
  });
});

test("a mistake in the user's plan is shown at its line", async () => {
  const plan = {
    'plan.yaml': 'steps:\n  - wait: 1s\n  - { host: z9, run: zkServer.sh restart }\n',
  };
  expect(
    await change(ENSEMBLE, {}, plan).run('rehearse', 'old', '--plan', 'plan.yaml'),
  ).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('plan.yaml:3:13'),
  });
});
