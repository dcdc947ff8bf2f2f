/** Rows hit the leader in ensembles with an even number of voters, or with weights. */

import { expect, test } from 'vitest';
import { truthOfOutcome } from '../../../features/assess/rows/outcome.ts';
import { project, zooCfg } from './project.ts';

const HOSTS = ['ash', 'elm', 'fir', 'oak'];
const FLAGS = ['--no-advice', '--wait', '2m', '--out', 'out'];

test('with four voters, the power loss hits the leader, and its saved scenario fails too', async () => {
  const here = project({ 'etc/zoo.cfg': zooCfg(HOSTS, 'syncLimit=100') });
  const { rows } = await here.assess('etc', '--only', 'loses power', ...FLAGS);
  expect(rows.map(truthOfOutcome)).toEqual([false]);
  expect((await here.run('run', `out/${rows[0]!.cells[0]!.scenario}`)).code).toBe(1);
});

test.each([
  ['elm', true, ''],
  // The lowest id loses every tie.
  ['ash', 'unknown', ''],
  ['ash', true, 'group.1=1:2:3:4\nweight.4=2'],
])('the row of %s, which is like no other host, holds: %s %j', async (host, truth, weights) => {
  const here = project({
    'etc/zoo.cfg': zooCfg(HOSTS, `syncLimit=5\n${weights}`),
    'cluster.yaml': JSON.stringify({
      hosts: Object.fromEntries(HOSTS.map((name) => [name, { site: name }])),
      conf: './etc',
      uptime: '0s',
    }),
  });
  const { rows } = await here.assess('cluster.yaml', '--only', `site ${host} loses`, ...FLAGS);
  expect(rows.map(truthOfOutcome)).toEqual([truth]);
  expect(rows[0]!.cells[0]!.takeover !== undefined).toBe(truth === true);
});
