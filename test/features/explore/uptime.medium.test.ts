/** Some storms strike a cluster that has been up for minutes, and a finding keeps its uptime only if it needs it. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { shrink } from '../../../features/explore/finding/shrink.ts';
import { prepareScenarioUnderTest } from '../../../features/explore/open-subject.ts';
import { StormGenerator } from '../../../features/explore/storm/storm-generator.ts';
import { StormRunner } from '../../../features/explore/trial.ts';
import { project } from '../assess/project.ts';
import { runnerInThisThread } from './support.ts';

/** A server that cannot restart once it has compacted its log. */
const plugin = (compactsAfterMs: number) => `export default {
  name: 'compacting', summary: 'Leads',
  roles: { Server: {
    summary: 'Leads', states: ['leading', 'stuck'], standing: { leading: 'leads' },
    async main(sys) {
      sys.state(sys.disk.exists('/root/compacted') ? 'stuck' : 'leading');
      await sys.sleep(${compactsAfterMs});
      sys.disk.append('/root/compacted', 'x');
      await sys.forever();
    },
  } },
};`;

async function drawStorms(compactsAfterMs: number, keys = '') {
  const { folder } = project({
    'p.js': plugin(compactsAfterMs),
    'a.yaml': `cluster: { plugins: ./p.js, hosts: { a: { roles: Server } } }
timeline: []
nemesis: { kinds: kill, faults: 1, within: 10s }
${keys}`,
  });
  const [loaded] = (await loadScenarios([`${folder}/a.yaml`])).loaded as LoadedScenario[];
  const runner = runnerInThisThread();
  const subject = await prepareScenarioUnderTest(loaded!, 0, runner, false);
  // Without `own`, most storms are long ones, as for a built-in role.
  const generator = new StormGenerator({ ...subject, own: undefined });
  const draw = (_: unknown, at: number) => generator.next(new RandomStream(at, 'storm'), false);
  return { storms: Array.from({ length: 12 }, draw), trials: new StormRunner(runner, [subject]) };
}

test.each([
  [180_000, true],
  [0, false],
])('a bug that needs %d ms of uptime is found', async (afterMs, keepsUptime) => {
  const { storms, trials } = await drawStorms(afterMs);
  const failed = await trials.run(storms.find(({ uptimeUs = 0 }) => uptimeUs > 180e6)!);
  expect(failed.result.passed).toBe(false);
  const { trial } = await shrink(failed, trials, () => {});
  expect(trial.result.uptimeMs !== undefined).toBe(keepsUptime);
});

test.each([
  ['uptime: 20m', 1_200_000],
  ['uptime: 0s', 0],
])('`%s` in the scenario applies to every storm', async (keys, uptimeMs) => {
  const { storms, trials } = await drawStorms(0, keys);
  expect(storms.filter(({ uptimeUs }) => uptimeUs !== undefined)).toEqual([]);
  expect((await trials.run(storms[0]!)).result.uptimeMs).toBe(uptimeMs);
});
