/** A shell that a step opens takes the step's next lines. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = { extends: 'quorate/zookeeper', 'service-accounts': true };
const playOnM1 = (...steps: object[]) =>
  play(
    { cluster, timeline: steps.map((step) => ({ host: 'm1', ...step })) },
    { executor: 'inline' },
  );
const expectPass = async (...steps: object[]) => (await playOnM1(...steps)).expectPassed();

test('the outer shell resumes after any form of exit', () =>
  expectPass(
    ...['exit', 'exit 0', 'exit;', 'true; exit'].map((exit) => ({
      run: `su - hdfs\nwhoami\n${exit}\nwhoami\nfalse`,
      expect: 'hdfs\nroot',
      exit: 1,
    })),
  ));

test('any command can open the shell, which ends with the step', () =>
  expectPass(
    ...[
      'sudo -u hdfs -i',
      'sudo -u hdfs bash',
      'su -s /bin/bash hdfs',
      'U=hdfs\nsu - $U',
      'sudo su -\nsu - hbase\nexit\nsu - hdfs',
    ].map((open) => ({ run: `${open}\necho "is $(whoami)"`, expect: 'is hdfs' })),
    { run: "su - hdfs\ntrap 'whoami' EXIT", expect: 'hdfs' },
    { run: 'whoami', expect: 'root' },
  ));

test('a failure stops every shell', () =>
  expectPass(
    ...[
      'su - hdfs\nset -e\nfalse; true',
      'bash -e\nfalse; true',
      'su - hdfs; true\nfalse',
      'sudo su -\nsu - hdfs; true\nfalse\nexit\nexit',
    ].map((lines) => ({ run: `${lines}\ntouch /tmp/late`, exit: 1 })),
    { run: 'test ! -e /tmp/late' },
  ));

test('the failing line is named', async () => {
  const played = await playOnM1({ run: 'su - hdfs\nls /nope\nwhoami' });
  expect(() => played.expectPassed()).toThrow('ls /nope exited with status 2');
});

test('a shell with no lines waits for input', async () => {
  const played = await playOnM1({ run: 'su - hbase' });
  expect(() => played.expectPassed()).toThrow(/same step/);
});

test('a shell with other input leaves the lines alone', () =>
  expectPass(
    { run: 'su - hdfs\nwhoami', stdin: 'whoami\n', expect: 'hdfs\nroot' },
    { run: 'echo whoami | su - hdfs\nwhoami', expect: 'hdfs\nroot' },
  ));

test('in a named terminal, the shell takes the next lines and stays open', () =>
  expectPass(
    { terminal: 't', run: 'sudo -i\nsudo -u hdfs -i\nX=$(whoami)\necho $X', expect: 'hdfs' },
    { terminal: 't', host: undefined, type: 'echo $X', expect: 'hdfs' },
    { terminal: 't', host: undefined, type: 'exit' },
    { terminal: 't', host: undefined, type: 'whoami', expect: 'root' },
    { terminal: 'u', run: 'sudo -i\nfalse\ntouch /tmp/late', exit: 1 },
    { run: 'test ! -e /tmp/late' },
  ));

test('a remote shell that would take the next lines is refused', () =>
  expectPass(
    ...['ssh m2 bash', 'ssh -t m2 sudo -i', "ssh m2 'cd /tmp && su - hdfs'"].map((open) => ({
      run: `${open}\ntouch /tmp/late`,
      exit: 2,
      expect: { stderr: { contains: 'not modelled: interactive session' } },
    })),
    { run: 'test ! -e /tmp/late' },
    { run: "ssh -n m2 bash\nssh m2 'true | bash'\necho hostname | ssh m2 bash", expect: 'm2' },
  ));
