/** The course of an exploration, on a role that is quick to run. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../../core/scenario/scenario-loader.ts';
import type { StormFinding } from '../../../features/explore/exploration.ts';
import { explore } from '../../../features/explore/explore.ts';
import { prepareScenarioUnderTest } from '../../../features/explore/open-subject.ts';
import { StormRunner } from '../../../features/explore/trial.ts';
import { project } from '../assess/project.ts';
import { runnerInThisThread } from './support.ts';

/** A server leads. After a restart it does so only for `leadsForMs`. */
const plugin = (leadsForMs: number) => `export default {
  name: 'tired', summary: 'Leads',
  roles: { Server: {
    summary: 'Leads', states: ['leading', 'tired'], standing: { leading: 'leads' },
    async main(sys) {
      const isRestart = sys.disk.exists('/root/started');
      sys.disk.append('/root/started', 'x');
      if (isRestart && ${leadsForMs === 0}) await sys.sleep(15000);
      sys.state('leading');
      if (isRestart && ${leadsForMs > 0}) { await sys.sleep(${leadsForMs}); sys.state('tired'); }
      await sys.forever();
    },
  } },
};`;

async function loadServer(leadsForMs: number, rest: string): Promise<LoadedScenario[]> {
  const { folder } = project({
    'tired.js': plugin(leadsForMs),
    'a.yaml': `cluster: { plugins: ./tired.js, hosts: { a: { roles: Server } } }\n${rest}`,
  });
  const { loaded, problems } = await loadScenarios([`${folder}/a.yaml`]);
  expect(problems).toEqual([]);
  return loaded as LoadedScenario[];
}

async function exploreServer(leadsForMs: number, rest: string) {
  const options = {
    ...{
      runs: 2,
      seed: 1,
      shard: undefined,
      jobs: 1,
      isGuided: false,
      hasOpening: false,
      vary: false,
    },
    ...{ verifiesDeterminism: false, isEnough: () => true, isOver: () => false },
  };
  const listener = { onStorm() {}, onFailure() {}, saveFile: String, removeFile() {} };
  return explore(await loadServer(leadsForMs, rest), runnerInThisThread(), options, listener);
}

async function expectPassOnceFixed({ scenario }: StormFinding): Promise<void> {
  const { folder } = project({ 'fixed.js': plugin(1e9) });
  const text = scenario!.text.replace(
    /[^\s[]*tired\.js["']?/,
    JSON.stringify(`${folder}/fixed.js`),
  );
  const runner = runnerInThisThread();
  const { scenarios } = await runner.read([['saved.yaml', text]]);
  expect((await runner.run(scenarios[0]!)).result.failure).toBeUndefined();
}

const KILLS = 'timeline: []\nnemesis: { kinds: kill, faults: 1, within: 10s }';

test('storms that give the same scenario are run once', async () => {
  const runner = runnerInThisThread();
  const [loaded] = await loadServer(0, KILLS);
  const trials = new StormRunner(runner, [
    await prepareScenarioUnderTest(loaded!, 0, runner, false),
  ]);
  const storm = { kind: 'base' as const, subject: 0, seed: 1, keys: [], actions: [] };
  const before = runner.record.length;
  await Promise.all([trials.run(storm), trials.attempt({ ...storm, skipsAudits: true })]);
  expect(runner.record.length).toBe(before + 1);
  await trials.attempt({ ...storm, seed: 2 });
  expect(runner.record.length).toBe(before + 2);
});

test('a limit that is shorter than the wait counts, and the finding does without the wait', async () => {
  const { findings } = await exploreServer(0, KILLS);
  expect(findings).toMatchObject([{ isMinimal: true, faults: { length: 1 } }]);
  expect(findings[0]!.scenario!.text).not.toContain('as: back');
  await expectPassOnceFixed(findings[0]!);
});

test.each([
  ['{ heal: everything }', 'no Server is leading after healing'],
  ['{ wait: 1s }', 'no Server is leading during a fault'],
  ['{ host: a, run: "true" }', '`any name` fails'],
])('a check of the service after %s is known by what it checks', async (step, title) => {
  const { findings } = await exploreServer(
    0,
    `timeline:
  - { fault: kill, process: Server, host: a }
  - ${step}
  - { name: any name, expect: { cluster: led }, within: 5s }`,
  );
  expect(findings).toMatchObject([{ first: 0, title }]);
});

test.each([
  [10_000, '5m', ['no Server is leading after healing']],
  [10_000, '10s', ['no Server is leading after healing']],
  [1e9, '5m', []],
  [1e9, '10s', []],
])(
  'a server that leads for %i ms after a restart, with %s to recover',
  async (ms, within, titles) => {
    const { findings, passed } = await exploreServer(ms, KILLS.replace('10s', within));
    expect([findings.map(({ title }) => title), passed]).toEqual([titles, titles.length === 0]);
    for (const finding of findings) await expectPassOnceFixed(finding);
  },
);
