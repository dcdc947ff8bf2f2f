/** How flags, the environment and the configuration select strict mode, and how each reporter shows the three verdicts. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { play } from '../../../../features/test-api/index.ts';
import { quorate } from '../../../support/cli.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { tempProject } from '../../../support/temp-project.ts';

const scenario = (timeline: string) => `cluster: { hosts: [m1, m2] }\ntimeline: ${timeline}\n`;
const WAIVER = 'without: { warning: check/script-incomplete, because: psql is optional }';

const UNPROVED = scenario('[{ host: m1, run: psql || hostname }]');
const WAIVED = scenario(`[{ host: m1, run: psql || hostname, ${WAIVER} }]`);
const FALSE = scenario('[{ host: m1, run: hostname, expect: m2 }]');

function project(text: string, config = '') {
  const folder = scratchDirectory();
  writeFileSync(join(folder, 's.yaml'), text);
  writeFileSync(join(folder, 'quorate.config.yaml'), `executor: inline\n${config}\n`);
  return {
    run: (flags: string[] = [], env = {}) => quorate(['run', 's.yaml', ...flags], env, folder),
    read: (file: string) => readFileSync(join(folder, file), 'utf8'),
    folder,
  };
}

test.each<[string[], string | undefined, string, string]>([
  [[], undefined, '', 'UNKNOWN'],
  [['--strict'], undefined, 'strict: false', 'UNKNOWN'],
  [['--strict-level', '1'], undefined, 'strict: false', 'UNKNOWN'],
  [[], '2', 'strict: false', 'UNKNOWN'],
  [[], undefined, 'strictLevel: 1', 'UNKNOWN'],
  [['--no-strict'], '2', 'strictLevel: 5', 'PASS, not strict'],
  [[], undefined, 'strictLevel: 2\nstrict: false', 'PASS, not strict'],
])('flags %j, level %s and configuration %j give %s', async (flags, level, config, verdict) => {
  const { code, stdout } = await project(UNPROVED, config).run(flags, {
    QUORATE_STRICT_LEVEL: level,
  });
  expect(stdout).toContain(` ${verdict}  `);
  expect(code).toBe(verdict === 'UNKNOWN' ? 1 : 0);
});

test('a level that is no number is an input error', async () => {
  expect((await project(UNPROVED).run(['--strict-level', 'high'])).code).toBe(2);
  expect((await project(UNPROVED, 'strictLevel: off').run()).code).toBe(2);
});

test('`play` is strict unless it is told otherwise', async () => {
  expect(await play(UNPROVED)).toMatchObject({ passed: false, verdict: 'unknown' });
  expect(await play(UNPROVED, { strictLevel: 1 })).toMatchObject({ verdict: 'unknown' });
  expect(await play(UNPROVED, { strict: false })).toMatchObject({ passed: true, verdict: 'pass' });
  expect(await play(FALSE)).toMatchObject({ passed: false, verdict: 'fail' });
});

test('a scenario in a test may leave its assertions to the test, but a file may not', async () => {
  const text = scenario('[{ fault: power-off, host: m1 }]');
  expect((await play(text)).verdict).toBe('pass');
  expect((await play('s.yaml', { folder: project(text).folder })).verdict).toBe('unknown');
});

test('a doubt does not satisfy `fails`', async () => {
  const doubted = scenario('[{ host: m1, run: psql || true, as: query }]');
  expect((await project(`${doubted}fails: { by: query }\n`).run()).code).toBe(1);

  const { code, stdout } = await project(
    `${doubted}fails: { by: check/script-incomplete }\n`,
  ).run();
  expect(code, stdout).toBe(2);
});

describe('the reporters', () => {
  const FILES = ['json=r.json', 'junit=r.xml', 'tap=r.tap'].flatMap((to) => ['--reporter', to]);

  test('show UNKNOWN as a failure, with the change that would settle it', async () => {
    const { run, read } = project(UNPROVED);
    const { code } = await run(FILES);
    const report = JSON.parse(read('r.json'));

    expect(code).toBe(1);
    expect(report).toMatchObject({ passed: false, scenarios: [{ verdict: 'unknown' }] });
    expect(read('r.xml')).toMatch(/<failure [^>]*type="unknown"/);
    expect(read('r.tap')).toMatch(/^not ok 1/m);
    for (const file of ['r.json', 'r.xml', 'r.tap'])
      expect(read(file)).toContain('absent-programs');
    expect(read('r.xml') + read('r.tap')).not.toMatch(/<skipped|# SKIP/);
  });

  test('show a waiver with its reason', async () => {
    const { run, read } = project(WAIVED);
    const { code, stdout } = await run([...FILES, '--reporter', 'pretty']);

    expect(code).toBe(0);
    expect(stdout).toContain(' PASS, 1 waived  ');
    expect(JSON.parse(read('r.json')).scenarios[0].waived).toMatchObject([
      { code: 'check/script-incomplete', because: 'psql is optional' },
    ]);
  });
});

describe('a waiver', () => {
  test('on a step does not cover another step', async () => {
    const text = scenario(
      `[{ host: m1, run: psql || hostname, ${WAIVER} }, { host: m2, run: psql || true }]`,
    );
    expect((await play(text)).verdict).toBe('unknown');
  });

  test('on the scenario covers all steps', async () => {
    expect((await play(`${UNPROVED}${WAIVER}\n`)).verdict).toBe('pass');
  });

  test('that nothing needs gets a warning', async () => {
    const { code, stdout } = await project(scenario(`[{ host: m1, run: id, ${WAIVER} }]`)).run();
    expect(stdout).toContain('nothing needed the waiver of `check/script-incomplete`');
    expect(code).toBe(0);
  });
});

test('merged shards are as strict as they were run', async () => {
  const text = `${scenario('[{ host: m1, run: id }]')}whenever: { when: { event: process/started, program: uname }, then: { count: all, is: 2 }, within: 1s }\n`;
  const { run, folder } = project(text, 'seeds: 1..2\njobs: 1');
  const merged = async (...flags: string[]) => {
    expect((await run(['--shard', '1/1', '--reporter', 'json=a.json', ...flags])).code).toBe(0);
    return (await quorate(['merge-reports', 'a.json'], {}, folder)).code;
  };
  expect(await merged()).toBe(1);
  expect(await merged('--no-strict')).toBe(0);
});

test('the replay command omits the line if running up to it could leave a job pending', async () => {
  const { run, folder } = project(`cluster: { hosts: [m1] }
timeline:
  - { host: m1, run: "(sleep 9; reboot) &" }
  - { wait: 1s }
`);
  expect((await quorate(['run', 's.yaml:3'], {}, folder)).code).toBe(0);
  expect((await run()).stdout).toContain('run s.yaml --seed 1');
});

test('a waiver on one use of a file does not cover another', async () => {
  const use = (waiver = '') => `{ use: ./query.yaml, ${waiver} }`;
  const verdictOf = async (...steps: string[]) => {
    const { root } = tempProject({
      'query.yaml': 'steps: [{ host: m1, run: psql || echo none, expect: none }]',
      's.yaml': scenario(`[${steps.join(', ')}]`),
    });
    return (await play('s.yaml', { folder: root })).verdict;
  };

  expect(await verdictOf(use(WAIVER), use())).toBe('unknown');
  expect(await verdictOf(use(WAIVER), use(WAIVER))).toBe('pass');
});

test("a group's waiver does not cover an alias of its step", async () => {
  const group = `{ steps: [&query { host: m1, run: psql || hostname }], ${WAIVER} }`;
  expect((await play(scenario(`[${group}]`))).verdict).toBe('pass');
  expect((await play(scenario(`[${group}, *query]`))).verdict).toBe('unknown');
});

test.each([
  ['run: sleep 30', 'unknown'],
  ['run: false || true', 'unknown'],
  ['run: false &', 'unknown'],
  ['run: false || echo failed', 'unknown'],
  ['run: hostname, exit: any', 'unknown'],
  ['run: hostname, exit: any, expect: m1', 'pass'],
  ['run: hostname', 'pass'],
])('a scenario whose only check after a fault is `%s` gives %s', async (step, verdict) => {
  const { folder } = project(scenario(`[{ fault: power-off, host: m2 }, { host: m1, ${step} }]`));
  expect((await play('s.yaml', { folder })).verdict).toBe(verdict);
});

describe('on an ensemble', () => {
  const ZK = 'QuorumPeerMain';
  const logs = (host: string, contains: string) => ({ log: ZK, host, contains });

  test.each(['zkServer.sh stop', 'pkill -9 java'])(
    'an old log line does not satisfy a check after `%s`',
    async (run) => {
      const timeline = [{ host: 'm1', run }, { expect: logs('m1', 'FOLLOWING') }];
      expect((await play({ cluster: 'quorate/zookeeper', timeline })).verdict).toBe('fail');
    },
  );

  test('a check before a command that stops the servers checks nothing about that', async () => {
    const timeline = [
      { expect: { cluster: 'led' } },
      { host: ['m1', 'm2'], run: 'zkServer.sh stop', exit: 'any' },
    ];
    const { folder } = project(JSON.stringify({ cluster: 'quorate/zookeeper', timeline }));
    (await play('s.yaml', { folder })).expectFailed('check/no-checks');
  });

  test.each([
    ['m1', 'pkill -9 java'],
    ['c1', 'ssh m1 pkill -9 java'],
  ])('an old log line does not count after a job on %s has run `%s`', async (host, command) => {
    const timeline = [
      { host, run: `(sleep 2; ${command}) >/dev/null 2>&1 &` },
      { wait: '5s' },
      { expect: logs('m1', 'FOLLOWING') },
    ];
    expect((await play({ cluster: 'quorate/zookeeper', timeline })).verdict).toBe('fail');
  });

  test.each([
    ['kill', 'fail'],
    ['restart', 'pass'],
  ])('`sometimes` counts no line of the start: after a %s, it gives %s', async (fault, verdict) => {
    const timeline = [{ fault, process: ZK, host: 'm1' }, { wait: '10s' }];
    const sometimes = logs('m1', 'FOLLOWING');
    const { passed } = await play({ cluster: 'quorate/zookeeper', timeline, sometimes });
    expect(passed ? 'pass' : 'fail').toBe(verdict);
  });

  test('a property that only tunes ZooKeeper raises no doubt', async () => {
    const conf = {
      'zoo.cfg': { 'metricsProvider.exportJvmInfo': true, 'nio.numWorkerThreads': 4 },
    };
    const cluster = { extends: 'quorate/zookeeper', conf };
    (await play({ cluster, timeline: [{ expect: { cluster: 'led' } }] })).expectPassed();
  });

  test('a property that ZooKeeper does not have leaves the run unknown', async () => {
    const cluster = { extends: 'quorate/zookeeper', conf: { 'zoo.cfg': { fastFailover: true } } };
    const run = await play({ cluster, timeline: [{ expect: { cluster: 'led' } }] });
    run.expectFailed('check/ignored-property');
  });

  test('the line that announces a change answers its `whenever`', async () => {
    const when = { role: ZK, host: 'm3', is: 'leader' };
    // biome-ignore lint/suspicious/noThenProperty: a key of the language
    const whenever = { when, then: logs('m3', 'LEADING'), within: '5s' };
    const timeline = [{ fault: 'kill', process: ZK, host: 'm2' }, { wait: '10s' }];
    (await play({ cluster: 'quorate/zookeeper', whenever, timeline })).expectPassed();
  });

  test('an unrelated caveat does not soften a failure', async () => {
    const timeline = [
      { host: 'm1', run: 'mountpoint /tmp || true' },
      { expect: { count: ZK, is: 0 } },
    ];
    expect((await play({ cluster: 'quorate/zookeeper', timeline })).verdict).toBe('fail');
  });

  test('an ignored property may explain a failed check', async () => {
    const cluster = {
      extends: 'quorate/zookeeper',
      conf: { 'zoo.cfg': { tcpKeepAlive: true } },
    };
    const run = await play({ cluster, timeline: [{ expect: { count: ZK, is: 0 } }] });
    expect(run.verdict).toBe('unknown');
    expect(() => run.expectFailed('expectation')).toThrow('without a verdict');
  });

  test('a znode that survives a fault needs no `for`', async () => {
    const timeline = [
      { host: 'm1', run: 'zkCli.sh create /a' },
      { fault: 'kill', process: `any follower ${ZK}` },
      { expect: { znode: '/a', exists: true }, within: '5s' },
    ];
    (await play({ cluster: 'quorate/zookeeper', timeline })).expectPassed();
  });

  test.each([
    [{ znode: '/zookeeper' }, 'pass'],
    [{ file: '/etc/hostname', host: 'c1' }, 'unknown'],
    [{ count: `leader ${ZK}`, except: 'c1', is: 1 }, 'unknown'],
  ])('an old file beside %j gives %s', async (other, verdict) => {
    const timeline = [
      { fault: 'kill', process: `any follower ${ZK}` },
      { expect: [{ file: '/etc/hosts', host: 'c1' }, other], within: '5s' },
    ];
    expect((await play({ cluster: 'quorate/zookeeper', timeline })).verdict).toBe(verdict);
  });

  test('a misspelt property that is let through counts as waived', async () => {
    const cluster = {
      extends: 'quorate/zookeeper',
      conf: { 'zoo.cfg': { syncLimt: 1 } },
      without: { warning: 'conf/unknown-key', because: 'production has it' },
    };
    const { result } = await play({ cluster, timeline: [{ expect: { cluster: 'led' } }] });
    expect(result).toMatchObject({ passed: true, waived: [{ because: 'production has it' }] });
  });
});

test.each([
  ['true', 'pass'],
  ['echo m2 > $HADOOP_HOME/etc/hadoop/slaves', 'unknown'],
])('`stop-dfs.sh` on Hadoop 2 after `%s` gives %s', async (prepare, verdict) => {
  const hosts = { m1: { roles: ['NameNode', 'DataNode'] } };
  const timeline = [prepare, 'stop-dfs.sh'].map((run) => ({ host: 'm1', run }));
  const run = await play({ cluster: { software: { hadoop: '2.7.7' }, hosts }, timeline });
  expect(run.verdict, run.report()).toBe(verdict);
});
