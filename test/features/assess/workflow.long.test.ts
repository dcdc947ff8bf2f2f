/** The commands of the workflow that `init --conf` writes, on the branches of a git repository. */

import { execFileSync, spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { NO_BASH } from '../../support/system.ts';
import { project, zooCfg } from './project.ts';

const NPX = `npx() { shift; node "${resolve('dist/cli/main.js')}" "$@" --only rack --wait 3m -j 1; }`;
const HOSTS = ['ash', 'elm', 'oak'];

test.skipIf(NO_BASH).each(['etc', '.'])(
  'with the source `%s`, both sides of a pull request have corrections',
  async (source) => {
    const here = project({ [`repo/${source}/zoo.cfg`]: zooCfg(HOSTS) });
    const cwd = join(here.folder, 'repo');
    const git = (...words: string[]) =>
      execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.com', ...words], {
        cwd,
      });
    const commit = () => {
      git('add', '-A');
      git('commit', '-qm', 'Change');
    };
    const pullRequest = () => {
      const { steps } = parse(here.read('repo/.github/workflows/assess.yml')).jobs.assess;
      const script = steps
        .filter((step: { if?: string }) => step.if?.endsWith("'pull_request'"))
        .map(({ run = 'git clone -q . base' }) => run);
      const ended = spawnSync('bash', ['-ec', [NPX, ...script].join('\n')], { cwd });
      for (const made of ['base', 'repo/base', 'repo/comment.md'])
        rmSync(join(here.folder, made), { recursive: true, force: true });
      return { code: ended.status, text: `${ended.stdout}${ended.stderr}` };
    };
    const withRacks = (...racks: string[]) => {
      const hosts = HOSTS.map((host, at) => `  ${host}: { rack: ${racks[at]} }\n`);
      here.write('repo/cluster.yaml', `source: ${source}\nhosts:\n${hosts.join('')}`);
    };
    git('init', '-q');
    commit();

    // The base has no project yet. With the same racks, it has the same risk.
    await here.run('init', 'repo', '--conf', `repo/${source}`);
    withRacks('/a', '/a', '/b');
    expect(pullRequest()).toMatchObject({ code: 0 });

    withRacks('/a', '/b', '/c');
    commit();
    withRacks('/a', '/a', '/c');
    expect(pullRequest()).toMatchObject({ code: 1, text: expect.stringContaining('FAIL') });
  },
);
