/** Which exits count as aborts. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { requireFirstScenario } from '../../../../features/trials/runner.ts';
import { runnerInThisThread } from '../../../features/explore/support.ts';
import { project } from '../../../plugins/node/support.ts';

const SCRIPT = `if (process.argv[2] === 'refuse') process.exit(1);
setInterval(() => {}, 1000);`;

test('a member aborts even if it was started by hand, but a client does not', async () => {
  const script = join(project({ 'store.js': SCRIPT }), 'store.js');
  const operations = { add: { run: 'Client refuse ${{ value }}' }, read: { run: 'Store refuse' } };
  const cluster = {
    plugins: ['linux', 'node'],
    programs: { Store: { script, workload: { model: 'set', operations } }, Client: { script } },
    hosts: { s1: { roles: 'Store' }, s2: {}, c1: {} },
  };
  const workloads = { users: { workload: 'node/clients', host: 'c1' } };
  const timeline = [
    { wait: '3s' },
    { host: 's2', run: 'Client refuse; Store refuse', exit: 1 },
    // Ends the run before the final reads, which would be retried for long.
    { host: 's2', run: 'false' },
  ];

  const runner = runnerInThisThread();
  const scenario = requireFirstScenario(await runner.load(cluster, { workloads, timeline }));
  const { result } = await runner.run(scenario);

  expect(result.aborts).toMatchObject([{ role: 'Store', host: 's2' }]);
});
