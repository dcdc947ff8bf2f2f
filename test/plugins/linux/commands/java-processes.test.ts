/** How operators' scripts find JVMs with `ps`, `pgrep`, `pkill` and `jps`. */

import { expect, test } from 'vitest';
import { parseLaunchCommand } from '../../../../plugins/yarn-ha/nodemanager/launch-command.ts';
import { play } from '../../../support/play.ts';

const on = (run: string, output: string | { matches: string }, exit = 0) => ({
  host: 'm1',
  run,
  exit,
  expect: typeof output === 'string' ? output : { output },
});

test("ps, pgrep and jps show ZooKeeper's JVMs with the user's options, in the usual spellings", async () => {
  const cluster = {
    plugins: ['zookeeper'],
    hosts: { m1: { roles: ['QuorumPeerMain'] } },
    conf: { 'java.env': 'SERVER_JVMFLAGS=-Dtag=server\nCLIENT_JVMFLAGS=-Dtag=client\n' },
  };
  const timeline = [
    { host: 'm1', run: 'pid=$(pgrep -f tag=server); sleep 61' },
    on('ps -eo comm,args | grep -c "^java .* -Xmx1000m -Dtag=server .*[Q]uorumPeerMain "', '1'),
    on("ps axww -o pid= -o command= | awk '/[t]ag=server/ { print $1 }' | grep -cx $pid", '1'),
    on('ps -o user,stat,comm -p $pid', 'USER     STAT COMMAND\nroot     S    java'),
    on('ps -C java -o etime --no-headers', { matches: '^ *01:0\\d' }),
    on('ps -fu root | grep -c "[t]ag=server"; ps -auxww | grep -c "[t]ag=server"', '1\n1'),
    on('ps -p 99999', '    PID TTY          TIME CMD', 1),
    on('ps -eo wchan', { matches: 'not modelled: column wchan' }, 2),
    on('jps -lvm | grep -v Jps', {
      matches: String.raw`^\d+ org\S+\.QuorumPeerMain \S+zoo.cfg -Dzookeeper.log.dir=.* %p -Xmx1000m`,
    }),
    { host: 'm1', terminal: 'a', type: 'zkCli.sh' },
    on('pgrep -cf "tag=client.*ZooKeeperMain"; pgrep -c -u root -x java', '1\n2'),
    on('pgrep -an java | grep -c tag=client; pgrep -o java | grep -cx $pid', '1\n1'),
    on('pkill -f tag=client -9; sleep 1; pgrep -c java', '1'),
  ];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});

test('the JVMs of Hadoop and HBase have their markers, by which pkill ends them', async () => {
  const cluster = {
    plugins: ['hbase'],
    hosts: {
      m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'] },
    },
  };
  const timeline = [
    on('pgrep -cf "/bin/java -Dproc_namenode .*log.file=hadoop-root-namenode-m1.log"', '1'),
    on('pgrep -cf "/bin/java -Dproc_master .*hbase.master.HMaster start$"', '1'),
    { host: 'm1', terminal: 'a', type: 'hbase shell' },
    on('jps -v | grep -c "JarBootstrapMain -Dproc_shell"', '1'),
    on('hbase master stop', { matches: 'to stop HBase Cluster run "stop-hbase.sh"' }, 1),
    { host: 'm1', run: 'pkill -9 -f proc_regionserver' },
    { expect: { count: 'HRegionServer', is: 0 }, within: '1s' },
  ];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});

test("a container's JVM has its options, with the variables and the log directory filled in", () => {
  const env = new Map(Object.entries({ JAVA_HOME: '/jdk', PWD: '/c1', LOG_DIRS: '/logs/c1' }));
  const command = '{{JAVA_HOME}}/bin/java -cp $PWD -Dlog=<LOG_DIR> a.Main one 1><LOG_DIR>/stdout';
  expect(parseLaunchCommand(command, env)).toEqual({
    program: 'Main',
    java: ['/jdk/bin/java', '-cp', '/c1', '-Dlog=/logs/c1'],
    argv: ['a.Main', 'one'],
  });
});
