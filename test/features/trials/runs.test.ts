/** Trials of a real cluster file in a pool that runs nothing, but answers as a script says. */

import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import {
  applyClusterLayers,
  requireFirstScenario,
  TrialRunner,
} from '../../../features/trials/runner.ts';
import { ClusterVariant, Interrupted } from '../../../features/trials/variant.ts';
import { findWorkingServices } from '../../../features/trials/working-services.ts';
import { failure, step } from './scripted.ts';
import { cluster, PLUGINS, pluginsWith, ROOT } from './scripted-cluster.ts';

const BROKEN = { failure: failure({ kind: 'invariant', by: 'intact' }) };

const scenario = (name: string, timeline = '[]') => ({
  name,
  text: `name: ${name}\ncluster: ./cluster.yaml\nseed: 7\ntimeline: ${timeline}`,
});

describe('a variant', () => {
  test('records each run, and saves one whose harm no claim shows', async () => {
    const { context, draft, requests } = await cluster(({ name }) =>
      name === 'fine' ? {} : BROKEN,
    );
    const variant = new ClusterVariant(context, draft, '');
    const changed = new ClusterVariant(context, draft, 'tried');
    await variant.run(scenario('fine'), { subject: 'old', withOutages: true });
    await changed.run(scenario('with a change'));
    expect(variant.verdict([{ holds: true }])).toMatchObject({
      status: 'pass',
      otherHarms: [{ subject: 'changed' }],
    });
    expect(await variant.run(scenario('Not so, fine'))).toMatchObject({
      harms: [{ of: 'intact' }],
    });
    expect(
      context.record.map(({ name, seed, subject, source }) => [name, seed, subject, source]),
    ).toEqual([
      ['fine', 7, 'old', undefined],
      ['with a change', 7, 'changed', undefined],
      ['Not so, fine', 7, 'judged', scenario('Not so, fine').text],
    ]);
    const usual = {
      seed: 7,
      executor: 'inline',
      windows: 'reach',
      ofSweep: true,
    };
    expect(requests.slice(0, 2)).toMatchObject(
      [true, false].map((outages) => ({
        options: {
          ...usual,
          collect: {
            chart: { withOperations: false },
            coverage: false,
            aborts: true,
            warnings: true,
            outages,
          },
        },
      })),
    );
    expect(variant.verdict([{ holds: true }])).toMatchObject({
      status: 'fail',
      otherHarms: [{ scenario: 'not-so-fine.yaml' }],
    });
    expect(variant.files.get('not-so-fine.yaml')).toBe(scenario('Not so, fine').text);
    expect(['a b', 'a-b', 'A B'].map((name) => changed.save(scenario(name)))).toEqual([
      'tried/a-b.yaml',
      'tried/a-b-2.yaml',
      'tried/a-b-3.yaml',
    ]);
  });

  test('throws for a run that was interrupted, and for a scenario that is wrong', async () => {
    const { context, draft } = await cluster(() => ({ interrupted: true }));
    const variant = new ClusterVariant(context, draft, '');
    await expect(variant.run(scenario('a'))).rejects.toBeInstanceOf(Interrupted);
    await expect(variant.run(scenario('a', '\n  - wiat: 1s'))).rejects.toMatchObject({
      code: 'assess/invalid-scenario',
      message: expect.stringMatching(/a\.yaml/),
      detail: '- wiat: 1s',
    });
  });
});

test('a runner loads scenarios of clusters with layers, and keeps each cluster apart', async () => {
  const { context } = await cluster(() => ({}));
  const runner = new TrialRunner(context.pool, 'storms', ROOT);
  const hostsOf = async (given: unknown) =>
    requireFirstScenario(await runner.load(given, { timeline: [] })).cluster.hosts.map(
      ({ name }) => name,
    );
  const base = { hosts: { a: {} } };
  expect(await hostsOf(base)).toEqual(['a']);
  expect(await hostsOf(applyClusterLayers(base, [{ hosts: { b: {} } }]))).toEqual(['a', 'b']);
  expect(await hostsOf(base)).toEqual(['a']);
  await expect(hostsOf({ hots: [] })).rejects.toMatchObject({
    code: 'explore/invalid-storm',
    message: expect.stringContaining('hots'),
  });
  expect([[], [{ name: 'b' }]].map((layers) => applyClusterLayers('./a.yaml', layers))).toEqual([
    './a.yaml',
    { extends: './a.yaml', name: 'b' },
  ]);
  await runner.run(requireFirstScenario(await runner.load(base, { timeline: [] })));
  expect(runner.record).toMatchObject([{ subject: 'judged', harms: [] }]);
});

describe('without a fault', () => {
  async function check(
    script: Parameters<typeof cluster>[0],
    without: string[] = [],
    plugins = PLUGINS,
  ) {
    const { context, draft } = await cluster(script, plugins);
    const found = await findWorkingServices(
      context,
      draft,
      { command: 'assess', client: 'a', seed: 1, limitMs: 1_000 },
      { without },
    );
    return { ...found, names: found.working?.services.map(({ name }) => name) };
  }
  const passed = (count: number) => [
    step('run', 0, { setup: true, depth: 1 }),
    ...Array.from({ length: count }, () => step('run', 0, { setup: true })),
  ];
  /** Fails the first step of the setup that `isBad` selects. */
  const stuckAt =
    (
      isBad: (title: string) => boolean,
      failed: Partial<StepResult> = {},
      more: Partial<Failure> = {},
    ) =>
    (model: ScenarioModel) => {
      const at = model.setup.findIndex(({ title }) => isBad(title));
      const steps = [...passed(at), step('run', 0, { setup: true, passed: false, ...failed })];
      return at < 0 ? {} : { steps, failure: failure(more) };
    };
  /** Fails the clients of these services, as long as they have any. */
  const unserved =
    (names: string[], more: object = {}) =>
    (model: ScenarioModel) => {
      const failing = model.workloads.filter(({ name }) => names.includes(name));
      const violations = failing.map(({ name }) => ({
        kind: 'measure',
        measure: `${name}.unserved`,
      }));
      const steps = [
        ...passed(model.setup.length),
        step('expect', 0),
        step('expect', 0, { passed: false }),
      ];
      return failing.length > 0
        ? { steps, failure: failure({ violations, ...more } as unknown as Failure) }
        : {};
    };

  test.each<Partial<ScenarioResult>>([
    {},
    { failure: failure({ step: 'end' }) },
    { failure: failure({ kind: 'history/no-read' }) },
  ])('services work if their clients get through the timeline: %#', async (run) =>
    expect(await check(() => run)).toMatchObject({
      names: ['Stores', 'Desks'],
      broken: [],
      files: new Map(),
    }),
  );

  test('a service that is known to be broken gets no clients', async () => {
    expect((await check(() => ({}), ['store'])).names).toEqual(['Desks']);
    expect((await check(() => ({}), ['store', 'desk'])).names).toEqual([]);
  });

  test('a service whose clients fail is left out, with their error and the files to repeat it', async () => {
    const outages = [
      { workload: 'other', said: 'no' },
      { workload: 'desk-calls', said: 'x'.repeat(1_001) },
    ];
    const { names, broken, files } = await check(unserved(['desk-calls'], { outages }));
    expect(names).toEqual(['Stores']);
    const scenario = 'broken-desk/without-a-fault.yaml';
    const why = "its clients' requests fail; no host runs a Clerk";
    expect(broken).toEqual([
      { service: 'Desks', why, log: ['x'.repeat(1_000)], keys: [], scenario },
    ]);
    expect([...files.keys()]).toEqual(['broken-desk/cluster.yaml', scenario]);
  });

  test.each([
    ['Store', ['a Store: first', 'second'], []],
    ['desk/desk-calls', [], ['a desk/desk-calls: first', 'second']],
  ])('the log of %s is quoted only for its own service', async (process, ofStores, ofDesks) => {
    const log = { host: 'a', process, lines: ['first', 'second'] };
    expect(await check(unserved(['store-calls', 'desk-calls'], { log }))).toMatchObject({
      working: undefined,
      broken: [
        { service: 'Stores', why: "its clients' requests fail", log: ofStores },
        { service: 'Desks', log: ofDesks },
      ],
    });
  });

  test('a service that does not start is taken out of the stages, with the end of its output', async () => {
    const text = '0\n1\n2 INFO x\n/**\nSTARTUP_MSG: a\n2 /a\n3 A_MSG\nINFORM\n5';
    const commands = [
      {},
      {},
      { host: 'a', text: 'start\nmore', output: [{ stream: 'stdout', text }] },
    ];
    const { names, broken, working } = await check(
      stuckAt((title) => title.includes('echo store'), { commands } as unknown as StepResult),
    );
    expect(names).toEqual(['Desks']);
    expect(broken).toMatchObject([
      {
        service: 'Stores',
        why: 'it fails to start: `start` fails on a',
        log: ['1', '2 /a', '3 A_MSG', 'INFORM', '5'],
      },
    ]);
    const { running } = parse(working!.variant.files.get('cluster.yaml')!).stages;
    expect(JSON.stringify(running)).toMatch(/^(?!.*store).*echo desk.*\{"wait":"1s"\}\]$/i);
  });

  test.each([
    [{ host: 'a', run: 'nohup Store >> /var/log/Store.log 2>&1 &' }, 'Stores'],
    [
      {
        expect: [
          { file: '/a', host: 'a' },
          {
            any: [
              { file: '/a', host: 'a' },
              { count: 'Store', is: 1 },
            ],
          },
        ],
      },
      'Stores',
    ],
    [{ expect: { count: 'Desk', is: 1 } }, 'Desks'],
    [{ expect: { file: '/a', host: 'a' } }, 'Desks'],
    [{ wait: '5s' }, 'Desks'],
  ])('the step %j of the desks is blamed on the %s', async (written, name) => {
    const failing = (model: ScenarioModel) => {
      const steps = [
        ...passed(model.setup.length - 1),
        step('run', 0, { setup: true, passed: false }),
      ];
      return model.workloads.length === 2 ? { steps, failure: failure({}) } : {};
    };
    const { broken } = await check(failing, [], pluginsWith(written));
    expect(broken).toMatchObject([
      { service: name, why: expect.stringMatching(/^it fails to start: it fails/) },
    ]);
  });

  test('services that do not start are found one after another', async () => {
    expect(
      await check(stuckAt((title) => title.includes('echo'), {}, { actual: 'none runs\nmore' })),
    ).toMatchObject({
      working: undefined,
      broken: [
        { service: 'Stores', why: 'it fails to start: none runs' },
        { service: 'Desks', why: 'it fails to start: none runs; no host runs a Clerk' },
      ],
    });
  });

  test('a failure that no service explains breaks the cluster, and keeps its harm', async () => {
    const log = { host: 'a', process: 'sh', lines: ['oh'] };
    const crash = failure({
      kind: 'machine/program-threw',
      step: 'end',
      exit: 3,
      log,
    } as unknown as Failure);
    expect(
      await check(({ setup }) => ({ steps: passed(setup.length), failure: crash })),
    ).toMatchObject({
      working: undefined,
      broken: [
        {
          service: 'The cluster',
          why: 'it fails',
          log: ['a sh: oh'],
          scenario: 'broken-cluster/without-a-fault.yaml',
          harms: [{ kind: 'crash' }],
        },
      ],
    });
  });
});
