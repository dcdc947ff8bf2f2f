/** Real processes from an image. The image of Redis serves as one with a shell, a volume and a user. */

import { execFileSync } from 'node:child_process';
import { linkSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { start } from '../../../../support/cli.ts';
import { tempProject } from '../../../../support/temp-project.ts';
import { lacksDisks } from '../../../machine/disk/support.ts';
import { missing } from '../../../serve/clients/missing.ts';
import { configOf, dockerFiles, tarOf } from './archives.ts';
import { buildImage, imageProject } from './support.ts';

const cannotRun = lacksDisks || missing('redis-server', 'redis-server', '--version') !== undefined;
const built = mkdtempSync(join(tmpdir(), 'quorate-images-'));
beforeAll(() => void (cannotRun || buildImage('redis', join(built, 'db.tar'))));
afterAll(() => rmSync(built, { recursive: true }));

const IDLE = {
  image: 'db.tar',
  command: "sh -c 'echo is up; exec sleep 600'",
  states: { up: 'is up' },
};
const SH = { image: 'db.tar', entrypoint: 'sh -ec' };
const POWER_CUT = [
  { fault: 'power-off', host: 's1' },
  { heal: 'everything' },
  { expect: { cluster: 'whole' }, within: '1m' },
];
const sh = (script: string, expected?: string, host = 's1') => ({
  host,
  run: `Sh '${script}'`,
  ...(expected !== undefined && { expect: expected }),
});

async function run(
  member: object,
  timeline: object[],
  files: Record<string, string> = {},
  ...flags: string[]
) {
  const cluster = {
    disk: { isolated: true },
    programs: {
      Member: { ...IDLE, ...member },
      Sh: SH,
      Wipe: { command: 'rm -r ${{ data }}/data' },
    },
    hosts: { s1: { roles: 'Member' }, c1: {} },
  };
  const project = imageProject({
    ...files,
    'test.yaml': JSON.stringify({ cluster, timeline }, undefined, 1),
  });
  linkSync(join(built, 'db.tar'), join(project.root, 'db.tar'));

  const ended = await start(
    ['run', 'test.yaml', '--allow-commands', '--executor', 'inline', ...flags],
    {},
    project.root,
  ).ended;
  return { ...project, ...ended };
}

const passed = { code: 0, stdout: expect.stringContaining('PASS') };

test.skipIf(cannotRun)(
  "a process gets the image's settings and its own, but none of the machine's",
  async () => {
    vi.stubEnv('FROM_MACHINE', 'leaked');
    const member = {
      'env-file': 'db.env',
      dotenv: '.env',
      env: { 'dotted.name': 'kept', B: 'own ${{ dotenv.OUTER }}' },
      files: { 'my.conf': 'generated' },
      args: ['${{ dir }}/my.conf'],
      command: '',
      entrypoint:
        'bash -c \'cat "$0" >/tmp/seen; cat /proc/$$/environ >/tmp/variables; echo is up; sleep 600\'',
      hosts: { s1: { workdir: '/new' } },
    };
    const timeline = [
      sh(
        'echo $(id -un) $PWD $HOME $A $B $FROM_MACHINE $OUTER',
        'redis /new /home/redis from-outer own outer',
      ),
      sh('cat /tmp/seen /etc/hostname', 'generateds1'),
      { ...sh('cat /tmp/variables'), expect: { contains: 'dotted.name=kept' } },
      sh('echo $PWD $A; ls /tmp', '/data', 'c1'),
    ];
    const files = { 'db.env': 'A=from-${OUTER}\r\nB=overridden\r\n', '.env': 'OUTER=outer' };
    expect(await run(member, timeline, files)).toMatchObject(passed);
  },
);

test.skipIf(cannotRun)(
  "volumes lose unsynced data but keep their seeds, and the user's files never change",
  async () => {
    const member = {
      volumes: ['./conf:/conf', './ro:/var/run/ro:ro', './one:/data/one', '/etc/more'],
    };
    const timeline = [
      sh(
        'echo changed >/conf/a; echo changed >/data/one; echo lost >/data/b; echo lost >/etc/more/c',
      ),
      {
        ...sh('echo changed >/run/ro/a'),
        expect: { exit: 'nonzero', output: { contains: 'Read-only' } },
      },
      ...POWER_CUT,
      sh('cat /conf/untouched /run/ro/a /data/b /etc/more/c 2>/dev/null || true', 'seedmine'),
      { fault: 'kill', process: 'Member', host: 's1' },
      { host: 's1', run: 'Wipe' },
      sh('cat /data/one', 'mine'),
    ];
    const result = await run(member, timeline, {
      'conf/a': 'mine',
      'conf/untouched': 'seed',
      'ro/a': 'mine',
      one: 'mine',
    });

    expect(result).toMatchObject(passed);
    expect(result.stdout).not.toContain('check/');
    expect(['conf/a', 'ro/a', 'one'].map(result.read)).toEqual(['mine', 'mine', 'mine']);
  },
);

test.skipIf(cannotRun)(
  "the member's call fires a fault, but not the filling of its volume",
  async () => {
    const member = { command: 'redis-server --appendonly yes', states: { up: 'Ready to accept' } };
    const kill = { fault: 'kill', process: 'Member', host: 's1' };
    const timeline = [
      kill,
      { host: 's1', run: 'Wipe' },
      { ...kill, before: { call: 'rename' }, as: 'kill' },
      { heal: 'daemons' },
      { expect: { process: 'Member', host: 's1', is: 'gone' }, since: 'kill', within: '1m' },
    ];
    const { stdout } = await run(member, timeline, {}, '--no-strict');
    expect(stdout).toMatch(/hit rename data\/\S*temp-.*PASS/s);
  },
);

test.skipIf(cannotRun)('a tmpfs is emptied by the start of its member alone', async () => {
  const timeline = [
    sh('echo written >/data/a'),
    sh('cat /data/a', 'written'),
    { fault: 'kill', process: 'Member', host: 's1' },
    ...POWER_CUT.slice(1),
    sh('ls /data; echo end', 'end'),
  ];
  expect(await run({ volumes: ['tmpfs:/data'] }, timeline)).toMatchObject(passed);
});

test.skipIf(cannotRun)(
  'data in the writable layer survives a power cut, and is named',
  async () => {
    const timeline = [
      sh('echo kept >/tmp/db; echo 1 >/tmp/db.lock; echo 1 >/run/db.pid'),
      ...POWER_CUT,
      sh('cat /tmp/db; rm /tmp/db', 'kept'),
    ];
    const { code, stdout } = await run({}, timeline);
    expect(code).toBe(1);
    expect(stdout).toContain('s1 has written `/tmp/db` outside its own volumes');
  },
);

test.skipIf(cannotRun)(
  "a poll sees the member's files, and a URL is fetched without the image's help",
  async () => {
    const command = "sh -c 'echo ready >/tmp/state; sleep 600'";
    const whole = [{ expect: { cluster: 'whole' } }];
    expect(
      await run({ command, poll: { command: 'cat /tmp/state' }, states: { up: 'ready' } }, whole),
    ).toMatchObject(passed);

    const unanswered = { command, poll: { url: 'http://127.0.0.1:1/' }, 'ready-within': '2s' };
    expect((await run(unanswered, whole)).stdout).toContain('curl: (7)');
  },
);

test.skipIf(cannotRun)('`stop` sends the STOPSIGNAL of the image', async () => {
  const { root, save, run: runLine, write } = imageProject();
  const base = execFileSync('tar', ['-xOf', join(built, 'db.tar'), '1.tar'], {
    maxBuffer: 2 ** 28,
  });
  const script = 'trap "echo interrupted; exit" INT; echo is up; while sleep 0.1; do :; done';
  await save(
    'db.tar',
    dockerFiles(
      [base],
      configOf([base], { config: { StopSignal: 'SIGINT', Cmd: ['sh', '-c', script] } }),
    ),
  );

  const cluster = {
    programs: { Member: { image: 'db.tar', states: IDLE.states } },
    hosts: { s1: { roles: 'Member' } },
  };
  const timeline = [
    { fault: 'stop', process: 'Member', host: 's1' },
    { expect: { log: 'Member', host: 's1', contains: 'interrupted' }, within: '1m' },
  ];
  write('test.yaml', JSON.stringify({ cluster, timeline }));
  expect(await runLine(`run ${root}/test.yaml --allow-commands`)).toMatchObject(passed);
});

test.skipIf(cannotRun)(
  'a member that must change its user fails at once, with advice',
  async () => {
    const { code, stdout } = await run({ command: 'redis-server', user: 'root' }, [{ wait: '1s' }]);
    expect(code).toBe(1);
    expect(stdout).toMatch(/before the timeline began[\s\S]*chown/);
  },
);

test.skipIf(cannotRun)(
  "a run's directory has the image's id but no secret, and runs again",
  async () => {
    const member = {
      'env-file': 'db.env',
      dotenv: '.env',
      args: ['${{ dotenv.API_TOKEN }}'],
      volumes: ['./conf:/conf:ro'],
    };
    const files = {
      'db.env': 'DB_PASSWORD=${BASE}\nHOOK=https://example.org/T0/a1b2c3d4e5f6g7h8',
      '.env': 'API_TOKEN=Xk2-token-77q\nBASE=Zq8-sesame-41',
      'conf/a': 'mine',
    };
    const timeline = [sh('cat /conf/a', 'mine'), sh('echo $DB_PASSWORD $HOOK', 'fails')];
    const { root, read, stdout } = await run(member, timeline, files, '--keep-logs', 'logs');

    expect(read('logs/test/README.md')).toMatch(/Member: db\.tar, sha256:[0-9a-f]{64}/);
    const kept = readdirSync(join(root, 'logs'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => read(join(parentPath, name).slice(root.length)));
    expect([stdout, ...kept].join()).not.toMatch(/sesame-41|token-77q|a1b2c3/);

    const env = { ...process.env, QUORATE: join(process.cwd(), 'bin/quorate.js') };
    const rerun = execFileSync('sh', ['-c', 'sh logs/test/rerun.sh || true'], {
      cwd: root,
      env,
      encoding: 'utf8',
    });
    expect(rerun).toMatch(/✓.*cat \/conf\/a/);
  },
);

test.skipIf(cannotRun).each([
  [{ dotenv: '.env', args: ['${{ dotenv.PASWORD }}'] }, 'services/unset-variable'],
  [{ entrypoint: '', command: '' }, 'services/no-image-command'],
  [{ user: 'nobody' }, 'services/image-user'],
  [{ image: 'db:1' }, 'services/no-image'],
])('%j is refused before anything starts', async (member, code) => {
  const result = await run(member, [{ wait: '1s' }], { '.env': 'PASSWORD=x' });
  expect(result).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(`test.yaml:\\d+:.*${code}`),
  });
});

test.skipIf(cannotRun)('a kernel without overlays is refused before an image is read', async () => {
  const { standIn, save, write, run: runLine } = imageProject();
  const refusal = `echo "mount: root: unknown filesystem type 'overlay'." >&2; exit 32`;
  standIn('mount', `case "$*" in *overlay*) ${refusal} ;; esac; exec /bin/mount "$@"`);
  await save('db.tar', dockerFiles([await tarOf([])]));
  const cluster = {
    programs: { Member: IDLE },
    hosts: { s1: { roles: 'Member' } },
  };
  write('test.yaml', JSON.stringify({ cluster, timeline: [{ wait: '1s' }] }));

  const { code, stdout, stderr } = await runLine('run test.yaml --allow-commands');
  expect(code).toBe(2);
  expect(stdout).toContain('services/no-overlay');
  expect(stderr).not.toContain('reading');
});

test.skipIf(cannotRun)("a link in a volume does not lead a mount to the user's files", async () => {
  const { root, read } = tempProject({ 'mine/x/keep': 'untouched', 'conf/a': '' });
  symlinkSync(join(root, 'mine'), join(root, 'conf/link'));

  for (const nested of ['/conf/link/x', `${root}/conf/a:/conf/link/new:ro`]) {
    const { stdout } = await run({ volumes: [`${root}/conf:/conf`, nested] }, [{ wait: '1s' }]);
    expect(stdout).toContain('cannot mount a volume behind a symbolic link');
  }
  expect(read('mine/x/keep')).toBe('untouched');
  expect(readdirSync(join(root, 'mine'))).toEqual(['x']);
});
