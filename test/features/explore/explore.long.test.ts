/** `quorate explore` from a cluster to a found, shrunk and explained failure. */

import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { start } from '../../support/cli.ts';
import { ensemble, explorer } from './support.ts';

/** It takes two faults at one time. */
const TWO_FAULTS = `never:
  all:
    - { process: QuorumPeerMain, host: m1, is: gone }
    - { process: QuorumPeerMain, host: m2, is: paused }
nemesis: { kinds: [kill, pause, delay, clock] }`;

const timeless = <T>(report: T) => ({ ...report, wallTimeMs: 0, stderr: '' });

describe('a failure that takes two faults', () => {
  test('is found, shrunk to these two, and saved as a scenario that fails for the same reason', async () => {
    const here = explorer({ 'a.yaml': ensemble(TWO_FAULTS) });
    const { code, findings, coverage } = await here.explore(
      'a.yaml',
      '--bail',
      '--out',
      'out/here',
    );
    expect(code).toBe(1);
    const [{ faults, scenario } = undefined as never, another] = findings;
    expect(another).toBeUndefined();
    expect(faults.map((line) => /fault: (\w+)/.exec(line)?.[1]).sort()).toEqual(['kill', 'pause']);
    expect(scenario?.steps).toBeLessThanOrEqual(8);
    expect(here.files()).toEqual(['a.yaml', scenario?.file]);
    expect(await here.run('run', scenario!.file)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('a `never` check became true: all'),
    });
    for (const kind of ['kill', 'pause']) {
      here.write(
        'out/here/less.yaml',
        scenario!.text.replace(new RegExp(`  - (\\{ )?fault: ${kind}.*\\n(    .*\\n)*`), ''),
      );
      const { code, stdout } = await here.run('run', 'out/here/less.yaml');
      expect(code, stdout).toBe(0);
    }
    expect(coverage.states.QuorumPeerMain).toMatchObject({
      observer: 0,
      leader: expect.any(Number),
    });
    expect(Object.keys(coverage.kinds)).toEqual(['kill', 'pause', 'delay', 'clock']);
  });

  test('is not found within a budget that forbids it', async () => {
    const spared = TWO_FAULTS.replace(
      'nemesis: {',
      'nemesis: { spare: majority of QuorumPeerMain,',
    );
    const here = explorer({ 'a.yaml': ensemble(spared) });
    expect(await here.explore('a.yaml', '--no-opening', '--runs', '10')).toMatchObject({
      code: 0,
      storms: 10,
      failed: 0,
    });
    expect(here.files()).toEqual(['a.yaml']);
  });
});

describe('a failure that each kill causes', () => {
  const KILLED =
    'never: { process: QuorumPeerMain, host: m1, is: gone }\nnemesis: { kinds: kill, faults: 2';
  const CAUSE = 'never-process-quorumpeermain-host-m1-is-gone';

  test('is one finding, whatever the number of threads, also when storms are varied', async () => {
    const here = explorer({ 'a.yaml': ensemble(`${KILLED} }`) });
    const one = await here.explore('a.yaml', '--no-opening', '--runs', '40');
    expect(one.findings).toMatchObject([{ cause: CAUSE, storms: one.failed }]);
    expect(one.failed).toBeGreaterThan(5);
    expect(
      timeless(await here.explore('a.yaml', '--no-opening', '--runs', '40', '-j', '2')),
    ).toEqual(timeless(one));
  });

  test('can be accepted with a reason', async () => {
    const here = explorer({
      'a.yaml': ensemble(`${KILLED}, accept: { cause: ${CAUSE}, because: we know } }`),
    });
    expect(await here.explore('a.yaml', '--no-opening', '--runs', '6')).toMatchObject({
      code: 0,
      findings: [{ cause: CAUSE, accepted: 'we know' }],
    });
    expect(here.files()).toEqual(['a.yaml']);
  });

  test('is joined from shards, which must be complete and belong together', async () => {
    const here = explorer({ 'a.yaml': ensemble(`${KILLED} }`) });
    const shard = (name: string, ...words: string[]) =>
      here.run(
        'explore',
        'a.yaml',
        '-j',
        '1',
        '--no-opening',
        '--runs',
        '9',
        ...words,
        '--reporter',
        `json=${name}`,
      );
    await shard('reports/1.json', '--shard', '1/2');
    expect(await here.run('merge-reports', 'reports')).toMatchObject({ code: 2 });
    await shard('reports/2.json', '--shard', '2/2');
    const there = explorer({
      '1.json': here.read('reports/1.json'),
      '2.json': here.read('reports/2.json'),
    });
    const { code, stdout } = await there.run('merge-reports', '.', '--reporter', 'json');
    expect({ code, ...JSON.parse(stdout) }).toMatchObject({
      code: 1,
      storms: 9,
      findings: [{ cause: CAUSE }],
    });
    expect(there.files()).toContain(`findings/${CAUSE}.yaml`);
    here.write('reports/2.json', here.read('reports/2.json').replace(/"id": "/, '"id": "x'));
    expect((await here.run('merge-reports', 'reports')).stderr).toContain(
      'are reports from different sweeps',
    );
  });

  test('is kept after Ctrl-C', async () => {
    const here = explorer({ 'a.yaml': ensemble(`${KILLED} }`) });
    const exploring = start(['explore', 'a.yaml', '--for', '1h', '-j', '1'], {}, here.folder);
    await exploring.heard('shrinking it');
    exploring.child.kill('SIGINT');
    expect(await exploring.ended).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('stopped after'),
    });
    expect(await here.run('run', `findings/${CAUSE}.yaml`)).toMatchObject({ code: 1 });
  });
});

test('a finding keeps the setup step of a final check that its failure hides', async () => {
  const here = explorer({
    'a.yaml': ensemble(`timeline:
  - { host: m1, run: touch /ready }
  - { fault: kill, process: QuorumPeerMain, host: m1 }
never: { process: QuorumPeerMain, host: m1, is: gone }
eventually: { file: /ready, host: m1 }`),
  });
  const { file, text } = (await here.explore('a.yaml', '--bail')).findings[0]!.scenario!;
  here.write(file, text.replace(/^never: .*/m, ''));
  expect(await here.run('run', file, '--executor', 'inline')).toMatchObject({ code: 0 });
});

test("the user's own timeline is shrunk, with its choices frozen and what its checks need", async () => {
  const here = explorer({
    'lab/steps.yaml':
      'steps: [{ wait: 1s }, { fault: delay, between: [any QuorumPeerMain, rest], by: 5ms, for: 1s }]',
    'lab/motd': 'a path in the cluster must still be found from the folder of the findings',
    'lab/a.yaml': ensemble(`let: { old: leader QuorumPeerMain }
timeline:
  - { host: m1, run: zkCli.sh create /a }
  - { repeat: 3, steps: [{ use: ./steps.yaml }] }
  - { fault: kill, process: any follower QuorumPeerMain }
  - choose: 1
    steps: [{ fault: kill, process: any follower QuorumPeerMain }, { fault: stop, process: any follower QuorumPeerMain }]
  - { wait: 20s }
  - { host: old, run: zkCli.sh get /a }`).replace('hosts:', 'conf: { /etc/motd: ./motd }, hosts:'),
  });
  const { findings, storms } = await here.explore('lab/a.yaml');
  const { text, file } = findings[0]!.scenario!;
  expect(storms).toBe(0);
  expect(findings[0]!.faults).toHaveLength(2);
  expect(text).not.toMatch(/any |choose|delay/);
  expect(text).toContain('zkCli.sh create /a');
  expect(await here.run('run', file)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('get /a'),
  });
});

test("a user's fault overlaps with the others, and finds the planted bug", async () => {
  const here = explorer({
    'a.yaml': `cluster: ${JSON.stringify(resolve('clusters/custom-role/cluster.yaml'))}
timeline: []
nemesis: { kinds: [pause, scheduler/forget-token], targets: Scheduler, faults: 3 }`,
  });
  const reports = ['html', 'junit', 'markdown'].flatMap((name) => [
    '--reporter',
    `${name}=report.${name}`,
  ]);
  const { findings } = await here.explore(
    'a.yaml',
    '--bail',
    '--runs',
    '300',
    '--seed',
    '2',
    ...reports,
  );
  expect(findings).toMatchObject([{ cause: 'scheduler/one-run-per-job', faults: { length: 2 } }]);
  expect(findings[0]!.faults.join()).toContain('fault: scheduler/forget-token');
  expect(here.read('report.html')).toContain(
    'href="#/run/findings/scheduler-one-run-per-job.yaml"',
  );
  expect(here.read('report.junit')).toContain('failures="1"');
  expect(here.read('report.markdown')).toContain('scheduler/forget-token');
});

describe("an operator's command", () => {
  /** `drain` makes the server on b idle, by a file that it does not sync. */
  const pair = (fault: string, { timeline = '', isUndone = true } = {}) =>
    explorer({
      'pair.js': `export default {
        name: 'pair', summary: 'Two servers',
        roles: { Server: {
          summary: 'Serves', states: ['serving', 'idle'], standing: { serving: 'leads' },
          async main(sys) {
            for (let state; ; await sys.sleep(500)) {
              const next = sys.disk.exists('/root/drained') ? 'idle' : 'serving';
              if (next !== state) sys.state((state = next));
            }
          },
        } },
        storms: { commands: () => [{
          kind: 'drain',
          step: { host: 'b', run: 'echo yes > /root/drained', exit: 'any' },
          audit: { name: 'b is drained', host: 'b', run: 'test -s /root/drained', every: '5s' },
          undo: ${isUndone} ? { host: 'b', run: 'rm -f /root/drained' } : undefined,
        }] },
      };`,
      'cluster.yaml': 'plugins: ./pair.js\nhosts: { a: { roles: Server }, b: { roles: Server } }\n',
      'a.yaml': `cluster: ./cluster.yaml
timeline: [${timeline}]
nemesis: { within: 10s, faults: 2, kinds: [drain, ${fault}] }`,
    });

  test('that must be undone may have drained the spare, so no service is demanded after a loss', async () => {
    const { findings, coverage } = await pair('kill').explore('a.yaml', '--runs', '15');
    expect(coverage.opening).toMatchObject({ 'drain, then kill of Server on a': 1 });
    expect(findings).toEqual([]);
  });

  test('overlaps with the loss of a daemon', async () => {
    const timeline = '{ fault: pause, process: Server, host: a, for: 1s }';
    const here = pair('kill', { timeline, isUndone: false });
    const { findings } = await here.explore('a.yaml', '--runs', '100', '--bail');
    expect(findings).toMatchObject([
      {
        title: 'no Server is serving during a fault',
        faults: [
          expect.stringContaining('echo yes'),
          expect.stringContaining('kill, process: Server, host: a'),
        ],
      },
    ]);
    expect(await here.run('run', findings[0]!.scenario!.file)).toMatchObject({ code: 1 });
  });

  test('must outlast the storm', async () => {
    const here = pair('power-off');
    const { findings } = await here.explore('a.yaml', '--no-opening', '--runs', '100', '--bail');
    expect(findings).toMatchObject([{ cause: 'b-is-drained-after-drain-and-power-off' }]);
  });
});

test('a run that spins ends at the limit of events, and is a finding', async () => {
  const here = explorer({
    'spins.js': `export default {
      name: 'spins', summary: 'Retries without a pause',
      roles: { Spinner: { summary: 'Writes', states: [], async main(sys) {
        for (;;) {
          try { sys.disk.append('/root/log', 'x'.repeat(9000)); await sys.sleep(1000); }
          catch { await sys.sleep(0.01); }
        }
      } } },
    };`,
    'cluster.yaml':
      'plugins: ./spins.js\nhosts: { a: { roles: Spinner }, b: {} }\nlimits: { events: 5000 }\n',
    'a.yaml': 'cluster: ./cluster.yaml\ntimeline: []\nnemesis: { kinds: disk, faults: 1 }\n',
  });
  const [{ cause, faults, scenario } = undefined as never] = (
    await here.explore('a.yaml', '--bail')
  ).findings;
  expect([cause, faults]).toEqual([
    'kernel-too-many-events',
    [expect.stringMatching(/is: (full|failing)/)],
  ]);
  expect(await here.run('run', scenario!.file)).toMatchObject({ code: 3 });
});
