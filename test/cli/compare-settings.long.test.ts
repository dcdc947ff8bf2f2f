/** A matrix over a setting, as a user runs it: what is compared, and what each cell has waited for. */

import { expect, test } from 'vitest';
import { project } from '../features/assess/project.ts';

const scenario = (limits: string, rest: string) => `
matrix: { limit: [${limits}] }
cluster:
  extends: quorate/zookeeper
  conf: { zoo.cfg: { syncLimit: "\${{ matrix.limit }}" } }
${rest}`;

const WITH_CLIENTS = `
workloads: { users: { workload: zookeeper/counters, host: c1, every: 1s } }
timeline:
  - { wait: 2s }
  - { fault: power-off, host: leader QuorumPeerMain, as: cut }
  - { wait: 30s }
eventually: { measure: users.longest-outage, since: cut, is: at most 1m }
`;

test('passing cells are compared by the checked measure, and name their longest wait', async () => {
  const here = project({ 'a.yaml': scenario('2, 10', WITH_CLIENTS) });
  const { stdout, code } = await here.run('run', 'a.yaml', '--seeds', '1..2');
  expect(stdout).toMatch(/✓ 10 +[\d.]+ s to [\d.]+ s +[\d.]+ s, .*syncLimit/);
  expect(stdout).toContain('users.longest-outage since cut: lower with limit 2 than with 10.');
  expect(stdout).not.toContain('users.acknowledged');
  expect(code).toBe(0);
});

test('a run that passes explains its outage with -v', async () => {
  const here = project({ 'a.yaml': `cluster: quorate/zookeeper${WITH_CLIENTS}` });
  expect((await here.run('run', 'a.yaml', '-v')).stdout).toMatch(
    /users: .* went unserved .*\n.*syncLimit/,
  );
});

test('without clients, a cell names the time-out that a step waited for', async () => {
  const steps = `timeline:
  - { fault: power-off, host: leader QuorumPeerMain }
  - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 1m }`;
  const { stdout } = await project({ 'a.yaml': scenario('2, 5', steps) }).run('run', 'a.yaml');
  expect(stdout).toMatch(/✓ 2 .* 4\.0 s, .*syncLimit.*\n.*✓ 5 .* 10\.0 s, .*syncLimit/);
});
