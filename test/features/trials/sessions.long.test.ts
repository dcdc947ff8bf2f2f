/** `--session` of `assess` and `rehearse`. */

import { expect, test } from 'vitest';
import { project, zooCfg } from '../assess/project.ts';

const ensemble = () => project({ 'zoo.cfg': zooCfg(['a', 'b', 'c']).replace('=2000', '=500') });
const FLAGS = ['--session', '60s', '--session', '1s'];
const SESSIONS = [
  { requestedMs: 60_000, grantedMs: 10_000, expired: false },
  { requestedMs: 1_000, grantedMs: 1_000, expired: true },
];

test('an expiry fails a row', async () => {
  const here = ensemble();
  const { code, rows } = await here.assess('.', '--only', 'is killed', ...FLAGS);
  expect(code).toBe(1);
  expect(rows).toMatchObject([{ sessions: SESSIONS, problems: ['a session of 1 s expires'] }]);
});

test('an expiry fails a rolling restart', async () => {
  const flags = [...FLAGS, '--no-faults', '-j', '1', '--reporter', 'json'];
  const { code, stdout } = await ensemble().run('rehearse', '.', ...flags);
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({ sessions: SESSIONS, problems: [{ kind: 'session' }] });
});

test('a cluster without ZooKeeper is refused', async () => {
  const { code, stderr } = await ensemble().run(
    'assess',
    `${process.cwd()}/examples/node-kv/fixed.yaml`,
    ...FLAGS,
  );
  expect([code, stderr]).toEqual([2, expect.stringContaining('needs a cluster with ZooKeeper')]);
});
