/** How a Node program is started. */

import { join } from 'node:path';
import { test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';
import { project, scenarioOf } from './support.ts';

test('`configure` changes the arguments and variables of later starts on its hosts', async () => {
  const folder = project({
    'app.js': 'console.log(process.argv[2], process.env.A, process.env.B)',
  });
  const program = { script: join(folder, 'app.js'), args: 'old', env: { A: 1, B: 1 } };
  const timeline = [
    { configure: 'App', host: 'm1', args: 'new', env: { A: 2 }, unset: 'B' },
    { host: 'm1', run: 'App', expect: 'new 2 undefined' },
    { host: 'm2', run: 'App', expect: 'old 1 1' },
  ];
  (await play(scenarioOf(program, timeline))).expectPassed();
});
