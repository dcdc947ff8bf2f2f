/** A run without a step or a key must stay comparable with the run that failed. */

import { expect, test } from 'vitest';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { Sources } from '../../../core/scenario/load/sources.ts';
import type { Step } from '../../../core/scenario/model.ts';
import { ClusterKeys } from '../../../features/why/cluster-keys.ts';
import { withoutSteps } from '../../../features/why/steps.ts';
import { load } from '../../core/scenario/validate/by-roles.ts';

test('a step that is left out becomes a pause as long as it took', async () => {
  const { scenarios } = await load(
    'cluster: { hosts: [m1] }\ntimeline: [{ host: m1, run: sleep 7 }]',
  );
  const step = scenarios[0]!.timeline[0]!;
  const run = new Map([[step, { startMs: 1_000, endMs: 8_000 } as StepResult]]);
  const changed = withoutSteps(scenarios[0]!, [{ steps: [step], ran: [step], at: step.at }], run);
  expect(changed?.timeline).toMatchObject([{ verb: 'wait', until: { duration: 7_000_000 } }]);
});

test('a key without which a host loses its daemon is not left out', async () => {
  const { scenarios, loaded, sources } = await load(`cluster:
  plugins: [zookeeper]
  hosts: [a, b, c]
  conf:
    zoo.cfg: |
      tickTime=2000
      initLimit=10
      syncLimit=5
      maxClientCnxns=70
      dataDir=/z
      clientPort=2181
      server.1=a:2888:3888
      server.2=b:2888:3888
      server.3=c:2888:3888
timeline: [{ wait: 1s }]`);
  const [first] = loaded;
  const cluster = 'cluster' in first! ? first.cluster : first!;
  const keys = new ClusterKeys(
    cluster,
    new Sources(DISK_FILES, process.cwd(), sources),
    IMPORT_SOURCE,
  );
  const without = (name: string) =>
    keys.without(
      scenarios[0]!,
      keys.candidates().filter(({ key }) => key === name),
    );
  expect(await without('maxClientCnxns')).toBeDefined();
  expect(await without('server.3')).toBeUndefined();
});

test.for([
  { passed: true, maySkip: true },
  { passed: false, maySkip: false },
])('without a fault, only a `heal` that passed may skip: %o', async ({ passed, maySkip }) => {
  const { scenarios } = await load(
    'cluster: { hosts: [m1] }\ntimeline: [{ fault: power-off, host: m1 }, { heal: all }]',
  );
  const [fault, heal] = scenarios[0]!.timeline as [Step, Step];
  const run = new Map([[heal, { passed } as StepResult]]);

  const candidate = { steps: [fault], ran: [fault], at: fault.at };
  const changed = withoutSteps(scenarios[0]!, [candidate], run)!.timeline[1]!;

  expect('orSkip' in changed && changed.orSkip === true).toBe(maySkip);
});
