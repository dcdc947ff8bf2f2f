/** The workflow that `init --conf` writes. */

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { NO_BASH } from '../../support/system.ts';
import { project, zooCfg } from './project.ts';

const WORKFLOW = '.github/workflows/assess.yml';
const ZOO = zooCfg(['a', 'b', 'c']);
const COMPOSE = {
  'ops/compose.yml': 'services:\n  zk:\n    image: zookeeper:3.8\n    env_file: ../zk.env\n',
  'zk.env': 'ZOO_SYNC_LIMIT=5\n',
};

test.each<[string, Record<string, string>, string, string[]]>([
  ['my etc', { 'my etc/zoo.cfg': ZOO }, "'base/my etc'", ['my etc/**']],
  ['.', { 'zoo.cfg': ZOO }, '../base', ['**']],
  ['ops/compose.yml', COMPOSE, 'base/ops/compose.yml', Object.keys(COMPOSE)],
])(
  "for `%s` compares the user's own files, when they change",
  async (source, files, words, paths) => {
    const here = project(files);
    await here.run('init', '--conf', source);
    const { on, jobs } = parse(here.read(WORKFLOW));
    const commands = jobs.assess.steps.map(({ run = '' }) => run).join('\n');
    expect(commands).toContain(`test -e ${words} `);
    expect(commands).not.toContain('exit 0');
    expect(commands.includes('mv base ..')).toBe(source === '.');
    expect(on.pull_request.paths).toEqual(expect.arrayContaining([...paths, 'cluster.yaml']));
  },
);

test('does not take the copies in a project for files that a change has deleted', async () => {
  const here = project({
    'base/zoo.cfg': ZOO,
    'own/zoo.cfg': ZOO,
    'now/cluster.yaml': 'hosts: [a, b, c]\nconf: ../own\n',
  });
  expect(await here.run('assess', 'now', '--against', 'base', '--only', 'is killed')).toMatchObject(
    {
      code: 2,
      stderr: expect.stringContaining('no longer has any'),
    },
  );
});

test('is left out, with a note, if the source is outside the project', async () => {
  const here = project({ 'etc/zoo.cfg': ZOO });
  expect((await here.run('init', 'labs', '--conf', 'etc')).stdout).toContain(
    'no workflow was created',
  );
  expect(here.files()).not.toContain(`labs/${WORKFLOW}`);
});

test.skipIf(NO_BASH)(
  'under bash, the first push is green for a cluster that fails, and stores its runs',
  async () => {
    const here = project({ 'etc/zoo.cfg': zooCfg(['a', 'b']), ...COMPOSE });
    await here.run('init', '--conf', 'etc');
    const { steps } = parse(here.read('.github/workflows/quorate.yml')).jobs.play;
    const [, , ...words] = steps.at(-1).run.split(' ');
    expect(await here.run(...words)).toMatchObject({ code: 0 });

    const { on, jobs } = parse(here.read(WORKFLOW));
    expect(on.push.paths).toEqual(on.pull_request.paths);
    const { run } = jobs.assess.steps.find((step: { if?: string }) => step.if?.endsWith("'push'"));
    expect(run).toContain('quorate assess cluster.yaml');
    const isGreen = (code: number) =>
      spawnSync('bash', ['-ec', `npx() { return ${code}; }; ${run}`]).status === 0;
    expect([0, 1, 2, 3].filter(isGreen)).toEqual([0, 1]);
  },
);
