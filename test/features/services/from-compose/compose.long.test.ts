/** From a Compose file to a verdict, with an image of Redis. `projects/` has three more services to try by hand. */

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { start } from '../../../support/cli.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { missing } from '../../serve/clients/missing.ts';
import { buildImage, imageProject, PROJECTS } from '../members/containers/support.ts';

const cannotRun = lacksDisks || missing('redis-server', 'redis-server', '--version') !== undefined;

async function initAndRun(dotenv: string, ...args: string[]) {
  const { root, run } = imageProject({ '.env': dotenv });
  cpSync(join(PROJECTS, 'redis'), root, { recursive: true });
  buildImage('redis', join(root, 'images/redis.tar'));

  expect(await run('init --compose compose.yaml')).toMatchObject({ code: 0 });
  // Strict mode would watch for 30 s more, and doubt a busy machine.
  return start(['run', '--allow-commands', '--no-strict', ...args], {}, root).ended;
}

test.skipIf(cannotRun)(
  'the first scenario passes as it is',
  async () => {
    const { code, stdout } = await initAndRun(
      '',
      'first.yaml',
      '--param',
      'outage=200ms',
      '--param',
      'aftermath=1s',
    );
    expect(stdout).toContain('fault: power-off, host: sentinel3');
    expect(code).toBe(0);
  },
  300_000,
);

test.skipIf(cannotRun)(
  'without fsync, a write is lost',
  async () => {
    const { code, stdout } = await initAndRun('FSYNC=no', 'writes.yaml');
    expect(stdout).toMatch(/acknowledged writes? of `users` (is|are) lost/);
    expect(code).toBe(1);
  },
  300_000,
);

test.skipIf(cannotRun)(
  'a member that writes nothing gets no note that would fail a strict run',
  async () => {
    const compose =
      'services: { app: { image: app, command: sleep 600, healthcheck: { test: exit 0, interval: 1s } } }';
    const { root, run } = imageProject({ 'compose.yaml': compose });
    buildImage('redis', join(root, 'images/app.tar'));
    await run('init --compose compose.yaml');

    const { code, stdout } = await run(
      'run --allow-commands --no-strict --param outage=200ms --param aftermath=1s',
    );
    expect(code).toBe(0);
    expect(stdout).not.toContain('check/real-disk');
  },
);
