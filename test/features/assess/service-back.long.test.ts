/** Beside the longest wait of a client, the report says when the service was back. */

import { expect, test } from 'vitest';
import type { Assessment } from '../../../features/assess/assessment.ts';
import { project, zooCfg } from './project.ts';

async function assessPowerLoss(hosts: string[]) {
  const here = project({ 'etc/zoo.cfg': zooCfg(hosts) });
  const flags = ['--only', 'loses power', '--limit', '5s', '--wait', '2m', '--no-advice'];
  const reporters = ['--reporter', 'markdown', '--reporter', 'json=report.json'];
  const { stdout } = await here.run('assess', 'etc', ...flags, ...reporters);
  const { rows }: Assessment = JSON.parse(here.read('report.json'));
  return { stdout, cell: rows[0]!.cells[0]! };
}

test('a new leader takes over after `syncLimit`, before the last client is served', async () => {
  const { stdout, cell } = await assessPowerLoss(['a', 'b', 'c']);
  expect(cell.takeover?.afterMs).toBeGreaterThan(8_000);
  expect(cell.takeover?.afterMs).toBeLessThan(cell.outageMs!);
  expect(stdout).toMatch(/clients wait \d+ s; another QuorumPeerMain took over after \d+ s/);
});

test('a service without a majority is not said to be back', async () => {
  const { stdout, cell } = await assessPowerLoss(['a', 'b']);
  expect(cell.needsOperator).toBe(true);
  expect(stdout).not.toMatch(/took over|as a whole/);
});
