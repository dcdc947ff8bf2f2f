/** `compare --saved` with a real outcome that release 0.1.6 saved on `quorate/yarn-ha`, where the job lost its first attempt. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { saveOutcome } from '../../../features/compare/saved.ts';
import { formerClusterTexts } from '../../../features/compare/upgrade/legacy-clusters.ts';
import { play } from '../../support/ways.ts';
import { project } from '../assess/project.ts';

const RETRY_INTERVAL = 'yarn.resourcemanager.connect.retry-interval.ms';
const fixture = (name: string) => readFileSync(`test/fixtures/former-cluster/${name}`, 'utf8');

function compareOn(cluster: string) {
  const here = project({
    'failover.yaml': fixture('failover.yaml').replace('quorate/yarn-ha', cluster),
    'real/failover.json': fixture('real/failover.json'),
  });
  return here.run('compare', 'failover.yaml', '--saved');
}

test('the outcome is compared with the cluster on which it ran, and the report says so', async () => {
  const { code, stdout } = await compareOn('quorate/yarn-ha');
  expect(stdout).toContain(
    'an earlier quorate/yarn-ha, which was tuned like quorate/yarn-ha-tuned',
  );
  expect(stdout).toContain(`did not set ${RETRY_INTERVAL}`);
  expect(stdout).toContain('both sides fail at the same step');
  expect(code).toBe(0);
});

test('the outcome is stale if the user sets the property that the cluster has gained', async () => {
  const conf = `{ yarn-site.xml: { ${RETRY_INTERVAL}: 2000 } }`;
  const { code, stdout } = await compareOn(`{ extends: quorate/yarn-ha, conf: ${conf} }`);
  expect(stdout).toContain('has the outcome of other steps or settings');
  expect(code).toBe(1);
});

test.each([
  { name: 'quorate/hdfs-ha', tunedName: 'quorate/hdfs-ha-tuned', lacks: [] },
  { name: 'quorate/full-stack-tuned', lacks: [RETRY_INTERVAL] },
])(
  'a cluster that extends $name counts as former until its outcome is saved again',
  async (former) => {
    const cluster = { extends: former.name, hosts: { c2: {} } };
    const timeline = [{ host: 'c2', run: 'hostname', expect: 'c2' }];
    const here = project({ 's.yaml': JSON.stringify({ cluster, timeline }) });
    const saveAndCompare = async (texts?: ReadonlyMap<string, string>) => {
      const scenario = (await loadScenarios([join(here.folder, 's.yaml')], { texts }))
        .scenarios[0]!;
      const outcome = outcomeOf((await play(scenario, 1)).result);
      saveOutcome(scenario, { versions: {}, slackMs: 0, simulationMs: 1, outcome });
      const { stdout } = await here.run('compare', 's.yaml', '--saved', '--json');
      const [{ verdict, formerCluster }] = JSON.parse(stdout);
      return { verdict, formerCluster };
    };
    expect(await saveAndCompare(formerClusterTexts(former))).toEqual({
      verdict: 'same',
      formerCluster: former,
    });
    expect(await saveAndCompare()).toEqual({ verdict: 'same' });
  },
);
