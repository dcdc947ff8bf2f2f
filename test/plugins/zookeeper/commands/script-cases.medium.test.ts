/** The simulated scripts behave like Apache's. The JVMs that they start only record their arguments. */

import { expect, test } from 'vitest';
import type { Program } from '../../../../core/simulator/host/system.ts';
import { archiveTree } from '../../../../plugins/zookeeper/archive.ts';
import { readTextIfExists } from '../../../../plugins/zookeeper/commands/java-tool.ts';
import { ZOOKEEPER_PROGRAMS } from '../../../../plugins/zookeeper/programs.ts';
import { run, shellout } from '../../../support/shellout.ts';
import { simulate } from '../../../support/simulate.ts';
import { LINUX, linuxImage } from '../../linux/stage.ts';
import { CASES, expected, FILES, observed, scriptOf } from './script-cases.ts';

function recording(program: Program, calls: string[][]): Program {
  if (program.name.endsWith('.sh')) return program;
  return {
    ...program,
    main(sys) {
      const [name = '', ...args] = sys.argv;
      const { java = [], mainClass = name } = sys.processes().find(({ pid }) => pid === sys.pid)!;
      calls.push([...java, mainClass, ...args]);
      if (program.kind !== 'role') return 0;
      return readTextIfExists(sys, args[0] ?? '') === undefined ? 2 : sys.forever();
    },
  };
}

async function runScript(script: string, user = 'root') {
  const calls: string[][] = [];
  let result = { code: -1, stdout: '', stderr: '' };
  const { failure } = await simulate({
    hosts: ['m1'],
    programs: [...LINUX, shellout, ...ZOOKEEPER_PROGRAMS.map((one) => recording(one, calls))],
    image: (host) => ({
      ...linuxImage(host, [host]),
      ...archiveTree('/zk'),
      ...FILES,
      '/case': `export PATH=/zk/bin:$PATH JAVA_HOME=/jdk; ${script}`,
    }),
    async script(stage) {
      const bash = (text: string) =>
        run(stage, 'm1', ['PATH=/bin:/usr/bin:/usr/sbin', 'bash', '-c', text]);
      await bash('useradd zk; chown -R zk /zk');
      result = await bash(`sudo -u ${user} bash /case; code=$?; sleep 2; exit $code`);
    },
  });
  if (failure) throw failure;
  return observed({ ...result, exit: result.code }, calls);
}

test.each(CASES.filter(({ differs }) => !differs?.simulated).map((one) => [one.run, one] as const))(
  '%s',
  async (_, one) => {
    expect(await runScript(scriptOf(one), one.user)).toEqual(expected(one));
  },
);

// Not in the table, because the sandbox of the launchers has only one user.
test("`stop` claims success, but cannot stop another user's server", async () => {
  const { stdout, stderr } = await runScript(
    'zkServer.sh start; sudo -u zk /zk/bin/zkServer.sh stop && ls /zk/data && pgrep -cf QuorumPeerMain',
  );
  expect(stdout).toMatch(/STOPPED\nmyid\n1$/);
  expect(stderr).toMatch(/kill: \(\d+\) - Operation not permitted$/);
});

test("`start` does not notice another user's server", async () => {
  const { stdout, jvms } = await runScript(
    'zkServer.sh start; chown zk /zk/logs; sudo -u zk /zk/bin/zkServer.sh start',
  );
  expect(stdout).toMatch(/FAILED TO WRITE PID$/);
  expect(jvms).toHaveLength(2);
});
