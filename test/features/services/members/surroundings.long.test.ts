/** What a real process finds around it: its streams, its environment, and a check of its version. */

import { afterEach, expect, test, vi } from 'vitest';
import { play } from '../../../support/play.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { IDLE, logs, ONE, playMember } from '../support.ts';

afterEach(() => void vi.unstubAllEnvs());

function playCluster(cluster: object, timeline: readonly object[]) {
  return play(
    { cluster: { plugins: [], hosts: ONE, ...cluster }, timeline },
    { allowCommands: true },
  );
}

test('members, polls and clients can open /dev/stdout and /dev/stderr', async () => {
  const Member = {
    command: 'echo logs >/dev/stderr; exec sleep 600',
    poll: { command: 'echo is up >/dev/stdout' },
    states: IDLE.states,
  };
  const Client = { command: 'echo out >/dev/stdout; echo err >/dev/stderr' };
  // Enough starts to use up a batch of pipes.
  const starts = {
    repeat: 10,
    steps: [{ host: 's1', run: 'Client', expect: { stdout: 'out', stderr: 'err' } }],
  };
  (await playCluster({ programs: { Member, Client } }, [logs('logs'), starts])).expectPassed();
});

test('a Node client that exits at once keeps more output than a usual pipe holds', async () => {
  const Dump = {
    command: `node -e 'for (const name of ["log", "error"]) console[name]("y".repeat(150000)); process.exit()'`,
  };
  const timeline = [{ host: 's1', run: 'Dump 2>&1 | wc -c', expect: '300002' }];
  (await playCluster({ programs: { Member: IDLE, Dump } }, timeline)).expectPassed();
});

test.each([
  [{}, '- - own 1'],
  [{ 'inherit-env': [] }, '- - own 1'],
  [{ 'inherit-env': ['JAVA_HOME'] }, '- jdk own 1'],
])('with %j, a process sees "%s"', async (key, seen) => {
  vi.stubEnv('PGDATABASE', 'app');
  vi.stubEnv('JAVA_HOME', 'jdk');
  const command = 'echo "${PGDATABASE:--} ${JAVA_HOME:--} $OWN $PYTHONUNBUFFERED"; test -n "$PATH"';
  const programs = { Member: IDLE, Client: { command, env: { OWN: 'own' } } };
  (
    await playCluster({ ...key, programs }, [{ host: 's1', run: 'Client', expect: seen }])
  ).expectPassed();
});

test('a variable whose name a shell cannot use reaches members, polls, clients and `version`', async () => {
  const env = { 'store.mode': 'durable', 'store-version': '3.1' };
  const Member = {
    command: 'printenv store.mode; exec sleep 600',
    env,
    poll: { command: 'printenv store.mode' },
    states: { up: 'durable' },
    version: { command: 'printenv store-version' },
  };
  const Client = { command: 'printenv store.mode | cat', env };
  const timeline = [
    logs('durable'),
    { host: 's1', run: 'Client', expect: 'durable' },
    { host: 's1', run: 'env store.mode=typed Client', expect: 'typed' },
  ];
  (await playCluster({ programs: { Member, Client } }, timeline)).expectPassed();
});

test.each([true, 'APP_*'])('`inherit-env: %s` is rejected', async (value) => {
  const playing = playCluster({ 'inherit-env': value, programs: { Member: IDLE } }, [
    { wait: '1ms' },
  ]);
  await expect(playing).rejects.toThrow('list each name in full');
});

function runWithVersion(version: object) {
  const Member = {
    ...IDLE,
    command: `touch started; ${IDLE.command}`,
    env: { V: '3.10.1', D: '${{ data }}' },
    version,
  };
  const scenario = { cluster: { programs: { Member }, hosts: ONE }, timeline: [{ wait: '1ms' }] };
  const project = tempProject({ 'test.yaml': JSON.stringify(scenario) });
  return project
    .run('run --allow-commands --keep-logs logs --no-strict')
    .then((ended) => ({ ...ended, ...project }));
}

test('a version that suffices is recorded', async () => {
  const { code, read } = await runWithVersion({ command: 'echo db2 v$V$D >&2', 'at-least': '3.9' });
  expect(code).toBe(0);
  expect(read('logs/test/README.md')).toContain('Member: db2 v3.10.1\n');
});

test.each([
  [
    { command: 'echo $V', 'at-least': '3.11' },
    /needs version 3\.11 or later, but `echo \$V` reports 3\.10\.1/,
  ],
  [
    { command: 'no-such-server -v', 'at-least': '4' },
    /status 127.*Install version 4 or later.*no-such-server: not found/s,
  ],
  [{ command: 'echo latest' }, /printed none/],
  [{ command: 'true', 'at-least': 'v3' }, /`at-least` must be a version/],
])('%j starts nothing, and exits with 2', async (version, message) => {
  const { code, stdout, stderr, read } = await runWithVersion(version);
  expect([code, stdout + stderr]).toEqual([2, expect.stringMatching(message)]);
  expect(() => read('started')).toThrow();
});

const LONG_ERROR = 'echo "Bad setting. $(seq -s " " 150); so do THIS" >&2';

test.each<[string, object, object?]>([
  ['member', { command: `${LONG_ERROR}; echo usage >&2; exit 1` }],
  ['poll', { poll: { command: `${LONG_ERROR}; exit 1` }, 'ready-within': '3s' }],
  [
    'client',
    {
      workload: {
        model: 'register',
        every: '50ms',
        timeout: '1m',
        operations: {
          read: { run: 'Client ${{ server }}' },
          write: { run: 'Client ${{ server }} ${{ value }}' },
        },
      },
    },
    {
      workloads: { users: { workload: 'node/clients', host: 's1' } },
      timeline: [{ expect: { measure: 'users.acknowledged', is: 'at least 1' }, within: '3s' }],
    },
  ],
])("the screen has the end of a %s's error", async (_, member, rest) => {
  const programs = {
    Member: { ...IDLE, ...member },
    Client: { command: `${LONG_ERROR}; exit 1; :` },
  };
  const scenario = { cluster: { programs, hosts: ONE }, timeline: [{ wait: '1ms' }], ...rest };
  const { stdout } = await tempProject({ 'test.yaml': JSON.stringify(scenario) }).run(
    'run --allow-commands',
  );
  expect(stdout).toContain('149 150; so do THIS');
});

test('a very long line loses its middle', async () => {
  const { result } = await playMember({ ...IDLE, command: 'seq -s " " 2000; exit 1' }, [
    { wait: '1ms' },
  ]);
  expect(result.realProcesses!.members![0]!.output).toEqual([
    expect.stringMatching(/^1 2 .{200,400}… .{600,700} 2000$/),
  ]);
});
