/** A command that did not run proves nothing. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { resultOf } from '../lamp.ts';

async function noteOf(step: object, script = ''): Promise<'doubts' | 'informs' | 'none'> {
  const steps = [{ write: '/tmp/script', content: script }, step];
  const { failure, vacuous } = await resultOf(
    steps.map((one) => JSON.stringify({ host: 'm1', ...one })),
  );
  expect(failure).toBeUndefined();
  const effects = vacuous
    .filter(({ code }) => code === 'check/script-incomplete')
    .map(({ effect }) => effect);
  if (effects.length === 0) return 'none';
  return effects.includes('doubts') ? 'doubts' : 'informs';
}

test.each([
  { run: 'psql -c select', exit: 'nonzero' },
  { run: 'psql 2>/dev/null', exit: 'any', expect: '' },
  { run: 'psql 2>/dev/null || echo unavailable', expect: 'unavailable' },
  { run: '! psql' },
  { run: 'psql > out; wc -l < out', expect: '0' },
  { run: 'kubectl get pod', exit: 'any', expect: { output: { contains: 'not found' } } },
  { type: 'INSERT INTO t', terminal: 'alice' },
  { run: 'if psql; then echo up; fi' },
  { run: 'psql | wc -l', expect: { stdout: '0' } },
  { run: 'test -z "$(psql)"' },
  { run: "bash -c 'psql; exit 1'", exit: 1 },
  { run: 'timeout 5 psql', exit: 'nonzero' },
  { run: 'sudo psql', exit: 'nonzero' },
  { run: './psql', exit: 'nonzero' },
  { run: 'sh ./write.sh', exit: 'nonzero' },
  { run: '. ./write.sh || echo refused', expect: 'refused' },
  { run: 'touch write.sh; ./write.sh', exit: 'nonzero' },
  { run: 'psql; test $? -ne 0' },
  { run: 'psql', exit: 'any', as: 'written' },
  { run: 'psql || true', expect: '' },
  { run: 'psql | grep -c secret || true', expect: '0' },
  { run: 'ssh m2 psql | grep -c secret || true', expect: '0' },
  { run: 'sudo psql || echo unavailable', expect: 'unavailable' },
  { run: "bash -c 'cd; psql' || echo unavailable", expect: 'unavailable' },
  { run: 'psql; echo done', expect: { not: { contains: 'secret' } } },
  { run: 'etcdctl get k', exit: 'nonzero', expect: { stderr: { contains: 'not found' } } },
  { run: 'ssh m2 psql', exit: 'nonzero' },
  { run: "ssh m2 'psql || echo unavailable'", expect: { contains: 'unavailable' } },
  { run: 'ps --context || echo refused', expect: 'refused' },
  { run: 'if command -v python3; then false; fi' },
  { run: 'which jstack || echo skipped' },
  { run: 'which psql', exit: 1 },
  { run: '[ ! -f /sys/kernel/mm/transparent_hugepage/enabled ]' },
  { run: 'ls /proc/$$/fd | wc -l' },
  { run: 'read load < /proc/loadavg; true' },
  { run: 'echo 1 > /proc/sys/vm/swappiness; true' },
])('the pass of %j rests on a command that did not run', async (step) => {
  expect(await noteOf(step)).toBe('doubts');
});

test.each([
  { run: 'psql; echo next', expect: { contains: 'next' } },
  { run: 'psql || true' },
  { run: 'psql', exit: 'any' },
  { run: 'optional-tool bold >> log; hostname' },
  { run: '{ optional-tool bold; hostname; } > log' },
  { run: 'hostname; optional-tool sgr0', exit: 'any', expect: 'm1' },
  { run: 'f() { optional-tool bold; hostname; }; f | grep m1' },
  { run: 'optional-tool bold || true; hostname | grep ERROR || true', expect: '' },
  { run: "bash -c '. /etc/default/app; hostname' && echo up", expect: 'm1\nup' },
  { run: "bash -c 'optional-tool bold; hostname' | cat", expect: 'm1' },
  { run: 'psql; echo $?', expect: '127' },
  { run: 'bold=$(optional-tool bold || true); echo done', expect: 'done' },
  { run: "bash -c 'optional-tool bold || true; echo done' | cat", expect: 'done' },
  { run: "bash -c 'optional-tool bold || true; exit 3'", exit: 3 },
  { run: "ssh m2 'optional-tool bold || true' && echo reached", expect: 'reached' },
])('%j fails too, although nothing uses the result', async (step) => {
  expect(await noteOf(step)).toBe('doubts');
});

test.each([
  { run: 'psql', exit: 127 },
  { run: 'psql', exit: 'nonzero', expect: { stderr: { contains: 'command not found' } } },
  { run: 'timeout 3 ssh m2 hostname', expect: 'm2' },
  { run: 'false', exit: 'nonzero' },
])('%j gets no note', async (step) => {
  expect(await noteOf(step)).toBe('none');
});

test('the gap of a background job belongs to the step that has started it', async () => {
  const { vacuous } = await resultOf([
    '{ host: m1, run: "(sleep 1; psql) &" }',
    '{ host: m1, run: "sleep 2; false", exit: nonzero }',
  ]);
  const notes = vacuous.filter(({ code }) => code === 'check/script-incomplete');
  expect(notes).toMatchObject([{ at: { line: 2 } }]);
});

test('a refusal in the middle of a remote script fails', async () => {
  expect(await noteOf({ run: 'bash /tmp/script' }, "ssh m2 'ps --context; hostname'")).toBe(
    'doubts',
  );
});

test.each([
  [{ run: 'cp onlyone', exit: 'nonzero' }, 'doubts'],
  [{ run: 'mkdir', exit: 1 }, 'doubts'],
  [{ run: 'mkdir', exit: 1, expect: { stderr: { contains: 'missing operand' } } }, 'none'],
  [{ run: '! mkdir' }, 'doubts'],
  [{ run: 'mkdir || echo refused', expect: 'refused' }, 'doubts'],
  [{ run: 'mkdir; true' }, 'doubts'],
  [{ run: 'mkdir /tmp', exit: 1 }, 'none'],
])('a usage error is not the failure that a step expects: %j', async (step, note) => {
  expect(await noteOf(step)).toBe(note);
});

test('a program that the cluster lists as absent is missing, and gets no note', async () => {
  const cluster = { hosts: ['h'], 'absent-programs': ['ncat', 'python3', '/usr/bin/curl'] };
  const timeline = [
    { host: 'h', run: 'ncat -z h 22 || python3 -V || curl h || nc -z h 22' },
    { host: 'h', run: 'which curl python3', exit: 1 },
  ];
  (await play({ cluster, timeline }, { strict: true })).expectPassed();

  const other = await play(
    { cluster, timeline: [{ host: 'h', run: 'psql || true' }] },
    { strict: true },
  );
  expect(other.failure?.by).toBe('check/script-incomplete');
});

test.each([
  'hdfs dfs -mkdirs /a',
  'hdfs dsf -ls /',
  'hdfs dfsadmin -safemode',
  'hdfs haadmin -failovr a b',
  'yarn rmadmin -refresh',
  'yarn application -kill',
  'zkCli.sh remove /a',
  'echo "drop_table 1" | hbase shell -n',
])('`%s` has tried nothing', async (run) => {
  const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'ResourceManager', 'HMaster'];
  const timeline = [{ host: 'h', run, exit: 'nonzero' }];
  const { result } = await play({
    cluster: { hosts: { h: { roles } } },
    start: 'configured',
    timeline,
  });
  expect(result.vacuous.map(({ why }) => why).join()).toContain('rejected its arguments');
});
