/** Features that are not modelled are recorded, and never count as a failure of the real software. */

import { describe, expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = { plugins: ['linux'], hosts: ['m1', 'm2'] };

async function resultOf(timeline: readonly object[], more: object = {}) {
  const scenario = { name: 'refusal', cluster, timeline, ...more };
  return (await play(scenario, { executor: 'inline' })).result;
}

describe('unmodelled commands', () => {
  test.each([
    ['a program', 'iptables -L', 'nonzero'],
    ['a program that is not installed', 'fallocate -l 1M file', 'nonzero'],
    ['the same behind sudo', 'sudo mount /dev/sdb /mnt', 'nonzero'],
    ['its exact exit code', 'iptables -L', 2],
    ['syntax of the shell', 'cat <> file', 'nonzero'],
    ['a builtin', 'trap "" DEBUG', 'nonzero'],
    ['a hidden message', 'bash -c "sysctl -a" 2>/dev/null', 'nonzero'],
    ['another host', 'sleep 1; ssh m2 sysctl -a', 'nonzero'],
  ])('an unmodelled command does not satisfy an expected failure: %s', async (_, run, exit) => {
    const { failure, steps, caveats = [] } = await resultOf([{ host: 'm1', run, exit }]);
    expect(failure?.message).toMatch(/is not modelled, so the exit status proves nothing$/);
    expect(caveats).toMatchObject([{ kind: 'not-modelled' }]);
    expect(steps.at(-1)?.commands[0]?.notModelled).toEqual([caveats[0]?.name]);
  });

  test('an unmodelled command passes with a note if the step expects the `not modelled` message, or any exit code', async () => {
    const { passed, caveats } = await resultOf([
      { host: 'm1', run: 'top', exit: 'nonzero', expect: { stderr: { contains: 'not modelled' } } },
      { host: 'm1', run: 'free', exit: 'any' },
      { host: 'm1', run: 'false', exit: 'nonzero' },
    ]);
    expect(passed).toBe(true);
    expect(caveats?.at(-1)?.text).toBe('free is not modelled: it was refused');
  });

  test('an unmodelled command does not pass a step that expects the `not modelled` message to be absent', async () => {
    const stdout = { not: { contains: 'not modelled' } };
    const step = { host: 'm1', run: 'free', exit: 'nonzero', expect: { stdout } };
    expect((await resultOf([step])).passed).toBe(false);
  });

  test('an unmodelled command does not satisfy `fails`', async () => {
    const fails = { by: 'expectation' };
    expect((await resultOf([{ host: 'm1', run: 'false' }], { fails })).passed).toBe(true);
    expect((await resultOf([{ host: 'm1', run: 'free' }], { fails })).passed).toBe(false);
  });

  test('an unmodelled command does not affect a real failure in another terminal', async () => {
    const parallel = [
      { host: 'm1', run: 'sleep 2; false', exit: 'nonzero' },
      { host: 'm2', run: 'sleep 1; free', exit: 'any' },
    ];
    expect((await resultOf([{ parallel }])).failure).toBeUndefined();
  });
});

test('a step that sets a recovery property that no daemon reads gets a note', async () => {
  const harmlessKey = 'dfs.namenode.top.num.users';
  const timeoutKey = 'dfs.datanode.socket.reuse.keepalive';
  const properties = [harmlessKey, timeoutKey].map(
    (name) => `<property><name>${name}</name><value>7</value></property>`,
  );
  const hdfs = {
    plugins: ['hdfs-ha'],
    hosts: ['m1'],
    conf: { 'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' } },
  };
  const file = '$HADOOP_HOME/etc/hadoop/hdfs-site.xml';
  const timeline = [
    { host: 'm1', run: `echo '<configuration>${properties.join('')}</configuration>' > ${file}` },
    { host: 'm1', run: 'hdfs --daemon start datanode' },
    { wait: '2s' },
  ];
  const { caveats } = await resultOf(timeline, { cluster: hdfs, start: 'configured' });
  expect(caveats?.map(({ name }) => name)).toEqual([timeoutKey]);
});
