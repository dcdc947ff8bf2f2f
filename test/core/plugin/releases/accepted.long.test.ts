/** `init` names the unconfirmed releases of a source, and leaves it to the user to accept them. */

import { expect, test } from 'vitest';
import { project } from '../../../features/assess/project.ts';

const zooCfg = (directory: string) =>
  `tickTime=2000\nclientPort=2181\ndataDir=/opt/${directory}/data\n`;

test.each([
  ['zookeeper-3.7.1', '3.7.1'],
  ['cloudera/parcels/CDH-7.9.9', 'CDH-7.9.9'],
])('a project for %s passes only while its release is accepted', async (directory, version) => {
  const { run, read, write } = project({ 'etc/zoo.cfg': zooCfg(directory) });
  const init = await run('init', '.', '--conf', 'etc');
  expect(init.stdout).toContain(`[zookeeper=${version}]`);
  write('a.yaml', 'cluster: ./cluster.yaml\ntimeline: [{ host: all, run: zkCli.sh create /a }]\n');
  expect((await run('run', 'a.yaml')).code).toBe(1);

  write('cluster.yaml', `${read('cluster.yaml')}accepted-releases: [zookeeper=${version}]\n`);
  const accepted = await run('run', 'a.yaml');
  expect(accepted.stdout).toMatch(
    new RegExp(`PASS, 1 waived .*ZooKeeper ${version} simulated as`, 's'),
  );

  const overridden = await run('run', 'a.yaml', '--software', 'zookeeper=3.7.2');
  expect(overridden.code).toBe(1);
  expect(overridden.stdout).toContain('[zookeeper=3.7.2]');

  write('etc/zoo.cfg', zooCfg('cloudera/parcels/CDH-7.9.10'));
  const upgraded = await run('run', 'a.yaml');
  expect(upgraded.code).toBe(1);
  expect(upgraded.stdout).toContain('[zookeeper=CDH-7.9.10]');
});

test('a verdict names a distribution whose unknown base is settled', async () => {
  const { run, read, write } = project({ 'etc/zoo.cfg': zooCfg('cloudera/parcels/CDH-7.9.9') });
  await run('init', '.', '--conf', 'etc');
  const [id] = /[\w/-]*unknown-release\S*/.exec(read('cluster.yaml'))!;
  write('cluster.yaml', `source: ./etc\nsettled: ["${id}"]\n`);
  write('a.yaml', 'cluster: ./cluster.yaml\ntimeline: [{ host: all, run: zkCli.sh create /a }]\n');

  const { stdout } = await run('run', 'a.yaml', '--no-config');

  expect(stdout).toMatch(/UNKNOWN .*ZooKeeper CDH-7.9.9 simulated as/s);
});

test('init and every verdict name a patch release, which needs no acceptance', async () => {
  const { run, read, write } = project({ 'etc/zoo.cfg': zooCfg('zookeeper-3.4.6') });
  const remark = /ZooKeeper\s+3.4.6\s+simulated\s+as\s+3.4.14/g;

  const init = await run('init', '.', '--conf', 'etc');
  expect(init.stdout.match(remark)).toHaveLength(1);
  expect(read('cluster.yaml')).not.toContain('accepted-releases');

  write(
    'a.yaml',
    'cluster: ./cluster.yaml\ntimeline: [{ host: all, run: echo ls / | zkCli.sh }]\n',
  );
  const { code, stdout } = await run('run', 'a.yaml');
  expect(code).toBe(0);
  expect(stdout.match(remark)).toHaveLength(1);
  expect((await run('assess', 'cluster.yaml', '--quick')).stdout).toMatch(remark);
  expect((await run('explore', 'cluster.yaml', '--no-opening', '--runs', '1')).stdout).toMatch(
    remark,
  );
});
