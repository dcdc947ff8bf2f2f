/** The projects of `quorate init` for real services, and their workflows. */

import { execFileSync } from 'node:child_process';
import { chmodSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { diskNotes } from '../../../cli/init-real-service.ts';
import { missing } from '../../features/serve/clients/missing.ts';
import { quorate } from '../../support/cli.ts';
import { tempProject } from '../../support/temp-project.ts';

type Project = ReturnType<typeof tempProject>;

const lacksEtcd = missing('etcd', 'sh', '-c', 'etcd --version && etcdctl version') !== undefined;

/** Each stand-in prints its command line. `sudo tee` also copies its input. */
const STAND_INS = `
sudo() { echo sudo "$@"; if [ "$1" = tee ]; then cat; fi; }
npm() { echo npm "$@"; }
npx() { echo npx "$@"; }
python3() { echo python3 "$@"; }
tar() { echo tar "$@"; }`;

function workflowSteps({ read }: Project): { run?: string; with?: { path: string } }[] {
  return parse(read('.github/workflows/quorate.yml')).jobs.play.steps;
}

/** Runs the workflow's scripts with stand-ins, and returns the commands that they would have run. */
function recordWorkflow(project: Project): string[] {
  const { root, write } = project;
  write('venv/bin/pip', '#!/bin/sh\necho pip "$@"\n');
  chmodSync(join(root, 'venv/bin/pip'), 0o755);

  const script = [STAND_INS, ...workflowSteps(project).flatMap(({ run }) => run ?? [])].join('\n');
  const env = { PATH: process.env.PATH, RUNNER_TEMP: root, GITHUB_PATH: join(root, 'path') };
  return execFileSync('bash', ['-ec', script], { cwd: root, env, encoding: 'utf8' })
    .trim()
    .split('\n');
}

test.each([
  ['etcd', 'etcd-server etcd-client', 'model: set'],
  ['redis', 'redis-server', '--min-replicas-to-write 1'],
  ['postgres', 'postgresql-16', 'formed-by: synchronous'],
  ['mongodb', 'mongodb-org-server python3-venv', 'W: majority'],
])('the %s project is valid, and its workflow installs %s', async (name, packages, safeSetting) => {
  const project = tempProject();
  const { stdout } = await project.run(`init --cluster ${name}`);
  expect(stdout).toMatch(/first {2}sudo apt-get install .*\n.*quorate run --allow-commands/);

  const validation = await project.run('validate');
  expect(validation.stdout).toContain('✓ 1 scenario, 1 cluster file: no problems');
  expect(validation.stdout).not.toContain('first.yaml');

  const cluster = project.read('cluster.yaml');
  expect(cluster).toContain(safeSetting);
  expect(readdirSync(project.root)).toEqual(
    expect.arrayContaining(cluster.match(/[\w-]+\.(py|sh)\b/g) ?? []),
  );
  expect(project.read('README.md')).not.toMatch(/\bown-/);

  expect(recordWorkflow(project)).toEqual(
    expect.arrayContaining([
      'sudo apt-get install -y iproute2 nftables',
      'sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0',
      `sudo apt-get install -y ${packages}`,
    ]),
  );
});

test.each([
  ['postgresql', /Did you mean `postgres`/i],
  ['mongodb', /adapter\.py/],
])('`--cluster %s` is rejected without writing a file', async (name, message) => {
  const { root, run } = tempProject({ 'adapter.py': 'mine' });
  expect(await run(`init --cluster ${name}`)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(message),
  });
  expect(readdirSync(root)).toEqual(['adapter.py']);
});

test('the default workflow says what a real service needs', async () => {
  const project = tempProject();
  await project.run('init');
  project.write(
    'cluster.yaml',
    'programs: { Mine: { command: sleep 9 } }\nhosts: { s1: { roles: Mine } }',
  );
  project.write(
    'first.yaml',
    'name: mine\ncluster: ./cluster.yaml\ntimeline: [{ host: s1, run: hostname }]',
  );

  const { code, stdout, stderr } = await project.run(
    recordWorkflow(project).at(-1)!.replace('npx quorate ', ''),
  );
  expect(code).toBe(2);
  expect(stdout + stderr).toMatch(/--allow-commands.*workflow.*--cluster\s+etcd/s);
});

test.skipIf(lacksEtcd)(
  'the etcd workflow fails for a lost write, and uploads the logs',
  async () => {
    const project = tempProject();
    await project.run('init --cluster etcd');
    project.write('first.yaml', project.read('first.yaml').replace(/at least \d+/g, 'at least 1'));
    project.edit(
      'first.yaml',
      'wait: 30s',
      'host: old, run: Etcdctl del --prefix items/, within: 1m',
    );

    // Strict mode would watch the cluster for another 30 s.
    const command = recordWorkflow(project).at(-2)!.replace('npx quorate ', '');
    // etcdctl rejects a variable that repeats one of its flags.
    const exported = { ETCDCTL_ENDPOINTS: 'http://elsewhere:2379' };
    const args = [...command.split(' '), '--no-strict'];
    const { code, stdout } = await quorate(args, exported, project.root);
    expect([code, stdout]).toEqual([1, expect.stringContaining('every acknowledged value')]);

    const [pack, upload] = workflowSteps(project).slice(-2);
    expect([pack, upload]).toMatchObject([{ if: 'always()' }, { if: 'always()' }]);
    const script = `${pack!.run} && tar -xzOf ${upload!.with!.path} logs/first/.quorate-run logs/first/e1/Etcd.log`;
    const packed = execFileSync('sh', ['-ec', script], { cwd: project.root, encoding: 'utf8' });
    expect(packed).toContain('elected leader');
    expect(project.read('logs/first/README.md')).toMatch(/Etcd: etcd Version: 3/);
  },
);

test('a project does not repeat the defaults', async () => {
  const project = tempProject();
  await project.run('init --cluster redis');
  expect(project.read('cluster.yaml')).not.toMatch(/isolated|inherit-env/);
  expect(parse(project.read('quorate.config.yaml'))).toEqual({ executor: 'inline' });
});

test('without FUSE, a note has the remedy and the weaker choice', () => {
  const obstacle = { why: '/dev/fuse does not exist', remedy: 'Load the module.' };
  expect(diskNotes(obstacle)).toEqual([expect.stringMatching(/Load the module.*synced: true/)]);
});

test('the PostgreSQL project finds the server beside a newer client', async () => {
  const { root, run, read, write } = tempProject({
    'lib/15/bin/initdb': '',
    'lib/99/bin/psql': '',
  });
  await run('init --cluster postgres');
  write('with-postgres.sh', read('with-postgres.sh').replace('/usr/lib/postgresql', 'lib'));

  const args = ['with-postgres.sh', 'printenv', 'PATH'];
  const path = execFileSync('sh', args, { cwd: root, env: { PATH: '/usr/bin:/bin' } });
  expect(String(path)).toBe('lib/15/bin:/usr/bin:/bin\n');
});
