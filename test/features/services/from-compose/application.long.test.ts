/** From two requests to a table of verdicts, with a real API and a real Redis. */

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { quorate, start } from '../../../support/cli.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { missing } from '../../serve/clients/missing.ts';
import { buildImage, imageProject } from '../members/containers/support.ts';

const cannotRun = lacksDisks || missing('redis-server', 'redis-server', '--version') !== undefined;

test.skipIf(cannotRun)(
  'an API without a timeout hangs when its store is paused, and survives its own power cut',
  async () => {
    const { root } = imageProject({ '.env': 'BUG=no-timeout' });
    cpSync('examples/services/orders', root, { recursive: true });
    buildImage('redis', join(root, 'images/redis_8.tar'));
    buildImage('node', join(root, 'images/node_26-slim.tar'));

    const requests = ['--write', 'POST api/orders/${{ value }}', '--read', 'GET api/orders'];
    await quorate(['init', 'faults', '--compose', '.', ...requests], {}, root);
    // Strict mode would watch for 30 s more, and doubt a busy machine.
    const flags = ['--allow-commands', '--no-strict', '--param', 'limit=2s'];
    const cells = ['-t', '/db, long pause|api, power cut/'];
    const run = start(['run', 'faults/application.yaml', ...flags, ...cells], {}, root);
    const { code, stdout } = await run.ended;

    expect(stdout).toMatch(/service +long pause +power cut\n +db +✗\n +api +✓\n/);
    expect(stdout).toMatch(/✗ db, long pause: users.timed-out is/);
    expect(stdout).not.toContain('check/real-disk');
    expect(code).toBe(1);
  },
  300_000,
);
