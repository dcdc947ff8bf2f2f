/** `quorate compare` and `--executor real`, as far as they go without Java: saved outcomes, refusals. */

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { isExplainedBySlowMachine } from '../../../features/compare/compare.ts';
import { comparableLines } from '../../../features/compare/outcome.ts';
import { findSavedOutcome, type SavedOutcome } from '../../../features/compare/saved.ts';
import { differencesFrom } from '../../real/saved.ts';
import { quorate } from '../../support/cli.ts';
import { play } from '../../support/ways.ts';

const FILE = 'leader-powered-off.yaml';
const SAVED = join('real', 'leader-powered-off.json');

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-compare-'));
  for (const name of ['cluster.yaml', FILE, SAVED]) {
    cpSync(join('clusters/zk-ensemble', name), join(folder, name));
  }
});
afterEach(() => rmSync(folder, { recursive: true }));

function edit(name: string, change: (text: string) => string): void {
  const before = readFileSync(join(folder, name), 'utf8');
  expect(change(before)).not.toBe(before);
  writeFileSync(join(folder, name), change(before));
}

const withSyncLimit = (ticks) => (text) =>
  text.replace('zoo.cfg:\n', `$&    syncLimit: ${ticks}\n`);

const compareSaved = () => quorate(['compare', FILE, '--saved'], { PATH: '' }, folder);

describe('a saved outcome', () => {
  it('stands in for the real software, also after comments and names have changed', async () => {
    edit(FILE, (text) => `# A comment.\n${text.replace(/^name: .*/m, 'name: another name')}`);
    const { code, stdout } = await compareSaved();
    expect(stdout).toMatch(/simulated +real\n = start: running/);
    expect(stdout).toContain(' SAME  another name');
    expect(code).toBe(0);
  });

  it('is out of date when a setting of the cluster has changed', async () => {
    edit('cluster.yaml', withSyncLimit(6));
    const { code, stdout } = await compareSaved();
    expect(stdout).toContain(`${SAVED} has the outcome of other steps or settings`);
    expect(code).toBe(1);
  });

  it('that has lost steps is not the same', async () => {
    edit(SAVED, (text) => {
      const saved = JSON.parse(text);
      saved.scenarios[0].outcome.steps.length = 2;
      return JSON.stringify(saved);
    });
    const { code, stdout } = await compareSaved();
    expect([code, stdout.includes(' SAME ')]).toEqual([1, false]);
  });

  it('differs from a simulation with another time-out, even one that passes', async () => {
    const load = async () => (await loadScenarios([join(folder, FILE)])).scenarios[0]!;
    const saved = findSavedOutcome(await load()) as SavedOutcome;
    edit('cluster.yaml', withSyncLimit(10));
    edit(FILE, (text) => text.replaceAll(/within: [\w.]+/g, 'within: 60s'));
    const slower = await load();
    const { result } = await play(slower, 1);
    expect(result.passed).toBe(true);
    const differences = await differencesFrom(saved, slower, result);
    expect(differences).toMatchObject([{ what: 'time' }]);
    // No slow machine makes the real side sooner.
    expect(differences.map(isExplainedBySlowMachine)).toEqual([false]);
  });

  it('differs in an exit code and in a line of output', async () => {
    edit(SAVED, (text) => text.replace('"exit": 0', '"exit": 7').replace('Created', 'Made'));
    const { code, stdout } = await compareSaved();
    expect(stdout).toMatch(/different exit code:\n +simulated │ 0\n +real +│ 7/);
    expect(stdout).toMatch(
      /different output:\n +simulated │ stderr: Created \S+\n +real +│ stderr: Made/,
    );
    expect(stdout).toContain(' DIFFERS in result, output ');
    expect(code).toBe(1);
  });

  it('from an earlier release does not vouch for a check that was added', async () => {
    edit(FILE, (text) => `sometimes: { cluster: led }\n${text}`);
    const { code, stdout } = await compareSaved();
    expect(stdout).toMatch(/ PARTLY SAME .*\n(.*\n)? +not confirmed, line 1: cluster: led\n/);
    expect(code).toBe(1);
  });

  it('from an earlier release is out of date if a step ran before its `at`', async () => {
    edit(FILE, (text) => text.replace('{ fault: power-off', '{ at: 10m, fault: power-off'));
    const { scenarios } = await loadScenarios([join(folder, FILE)]);
    expect(findSavedOutcome(scenarios[0]!)).toBe('out of date');
  });

  it.each([
    ['{', 'JSON'],
    ['null', 'cannot use the saved outcome'],
    ['{ "format": 1, "scenarios": [{}] }', '`scenarios[0].name` is missing'],
    ['{ "format": 2 }', 'a newer Quorate wrote it'],
  ])('is refused if it is %s', async (text, why) => {
    writeFileSync(join(folder, SAVED), text);
    const { code, stderr } = await compareSaved();
    expect(stderr).toContain(why);
    expect(code).toBe(2);
  });
});

describe('before a JVM starts', () => {
  const REFUSED = `name: refused
cluster: ./cluster.yaml
timeline:
  - { fault: disk, host: m1, is: hung }
  - { host: m1, run: echo ping; su hdfs -c id }
  - expect: { event: zookeeper/elected, round: 1 }
  - { fault: expire-session, host: m1 }
never: { event: zookeeper/delivered }
`;

  it('each feature that real hosts do not support is refused, with its location', async () => {
    writeFileSync(join(folder, 'refused.yaml'), REFUSED);
    const { code, stdout } = await quorate(
      ['run', 'refused.yaml', '--executor', 'real'],
      { PATH: '' },
      folder,
    );
    expect(
      [...stdout.matchAll(/yaml:(\d+):\d+ +real hosts do not support (.*?) {2}/g)].map((one) =>
        one.slice(1),
      ),
    ).toEqual([
      ['4', '`is: hung` of the fault `disk`'],
      ['5', 'the command `su`'],
      ['6', '`round` of the event `zookeeper/elected`'],
      ['7', '`host` of the fault `expire-session`'],
      ['8', 'the event `zookeeper/delivered`'],
    ]);
    expect(code).toBe(2);
  });

  it('`compare` exits with 1 if it leaves out a scenario, and with 2 if it compares none', async () => {
    writeFileSync(join(folder, 'refused.yaml'), REFUSED);
    const both = await quorate(['compare', '--saved'], {}, folder);
    expect(both.stdout).toContain('1 same, 0 differ, 1 not compared');
    expect(both.code).toBe(1);
    expect((await quorate(['compare', 'refused.yaml'], {}, folder)).code).toBe(2);
  });

  it('`compare` rejects a command that only the simulated run reveals', async () => {
    const step = '{ host: m1, run: ssh m2 chown root /tmp }';
    writeFileSync(join(folder, 'a.yaml'), `name: a\ncluster: ./cluster.yaml\ntimeline: [${step}]`);
    const { code, stdout } = await quorate(['compare', 'a.yaml'], { PATH: '' }, folder);
    expect(stdout).toContain('real hosts do not support the command `chown`');
    expect(code).toBe(2);
  });

  it.runIf(process.platform === 'linux')(
    'one message names all that the machine lacks',
    async () => {
      const bare = { PATH: folder, JAVA_HOME: undefined, XDG_CACHE_HOME: folder };
      edit(FILE, (text) => text.replace('fault: power-off', '$&, synced: true'));
      const { code, stderr } = await quorate(['compare', FILE], bare, folder);
      expect(stderr).toMatch(/^1 real run will take about \d0 s\n/);
      expect(stderr).toMatch(/lacks .*`unshare`.*`bwrap` \(bubblewrap\), `mvn` \(maven\)/);
      expect(stderr).toContain('the names in parentheses are Debian packages');
      expect(code).toBe(2);
    },
  );

  it('releases for which no JDK can be found are named beside whatever else is missing', async () => {
    const cluster =
      '{ extends: quorate/hdfs-ha-tuned, software: { zookeeper: 3.10.0, hadoop: 2.10.2 } }';
    writeFileSync(join(folder, 'a.yaml'), `name: a\ncluster: ${cluster}\ntimeline: [{ wait: 1s }]`);
    const bare = { PATH: folder, XDG_CACHE_HOME: folder };

    const { code, stderr } = await quorate(['compare', 'a.yaml'], bare, folder);
    expect(stderr).toMatch(/lacks .*`mvn` \(maven\), .*hadoop 2.10.2 needs JDK 11/);
    expect(stderr).toContain('Debian packages. Select releases that share a JDK.');
    expect(code).toBe(2);
  });

  it('a version of an unknown product is refused', async () => {
    const { code, stderr } = await quorate(
      ['compare', FILE, '--software', 'hadop=3.4.1'],
      {},
      folder,
    );
    expect(stderr).toContain('`hadop=3.4.1` is not of the form product=version');
    expect(code).toBe(2);
  });
});

it('log lines and stack frames anywhere in an output leave its other lines as they are', async () => {
  const plain = fc.stringMatching(/^[a-z][a-z :]{0,20}[a-z]$/);
  const noise = fc.constantFrom(
    '',
    '\tat org.apache.hadoop.ipc.Client.call(Client.java:1513)',
    '2026-01-05 10:00:00,123 [myid:] - WARN  [main:ClientCnxn] - Session 0x0',
    '2026-01-05 10:00:00,123 INFO retry.Handler: failed\njava.net.ConnectException: refused\n\t... 3 more',
  );
  const property = fc.property(fc.array(fc.tuple(noise, plain)), (pairs) => {
    expect(comparableLines(pairs.flat().join('\r\n'))).toEqual(pairs.map(([, line]) => line));
  });
  await fc.assert(property, { seed: 1 });
});
