import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

test('the wait of an ApplicationMaster on an isolated host does not explain the outage of its job', async () => {
  const expiries = {
    'yarn.nm.liveness-monitor.expiry-interval-ms': 600_000,
    'yarn.am.liveness-monitor.expiry-interval-ms': 600_000,
  };
  const { result } = await play({
    cluster: { extends: 'clusters/yarn-ha/cluster.yaml', conf: { 'yarn-site.xml': expiries } },
    workloads: { jobs: { workload: 'yarn-ha/jobs', host: 'm1', every: '10s' } },
    timeline: [
      { expect: { role: 'MRAppMaster', host: 'm3', is: 'running' }, within: '5m' },
      { fault: 'partition', between: ['m3', 'rest'] },
      { wait: '90s' },
      { expect: { measure: 'jobs.longest-outage', is: 'at most 30s' } },
    ],
  });

  const [outage] = result.failure!.outages!;
  expect(outage).toMatchObject({ isOpen: true });
  expect(outage!.spent.map(({ program }) => program)).not.toContain('MRAppMaster');
});
