/** Notes of one kind are one line, and a project's ignored keys are named once. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { msg, render } from '../../../core/base/errors/message.ts';
import { shortNotes } from '../../../report/summary/short-notes.ts';
import { quorate } from '../../support/cli.ts';
import { scenario } from '../../support/results.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-notes-'));
afterAll(() => rmSync(folder, { recursive: true }));
const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
const here = (...words: string[]) => quorate(words, {}, folder);

test('caveats, checks and invariants of one kind share a note', () => {
  const names = ['a', 'b', 'c', 'd', 'e'];
  const caveats = names.map((name) =>
    render({
      kind: 'not-modelled' as const,
      name,
      text: msg`[not-modelled] ${name} is not modelled: ${msg`[differs] it may differ`}`,
      program: 'NameNode',
      atMs: 0,
      hosts: ['m1'],
    }),
  );
  const vacuous = [4, 9].map((line) => ({
    check: 'expect',
    at: { file: 's.yaml', line, column: 1, length: 1 },
    why: 'the check was true before',
    code: 'check/held-before-fault',
    effect: 'doubts',
    hint: 'Check more.',
  }));
  const without = names.map((invariant) => ({ invariant, because: 'data are deleted' }));
  expect(shortNotes(scenario({ caveats, vacuous, without })).map(({ text }) => text)).toEqual([
    'expect: the check was true before. Check more. [check/held-before-fault] (also at s.yaml:9)',
    'a, b, c and 2 more are not modelled: it may differ',
    'without 5 invariants: data are deleted',
  ]);
});

test('`init --conf` records the ignored keys; a run names new ones, and always a misspelling', async () => {
  const zooCfg =
    'dataDir=/data\nclientPort=2181\ninitLimit=5\nsyncLimit=2\nserver.1=m1:1:2\nserver.2=m2:1:2\nsnapshot.compression.method=gz\ntickTme=1\n';
  mkdirSync(join(folder, 'etc'));
  write('etc/zoo.cfg', zooCfg);
  const misspelling = 'etc/zoo.cfg:8: `tickTme` is probably misspelt';
  expect((await here('init', '--conf', 'etc')).stdout).toContain(misspelling);
  expect(readFileSync(join(folder, 'ignored-keys.txt'), 'utf8')).toMatch(
    /^(#.*\n)+snapshot.compression.method\n$/,
  );

  write('etc/zoo.cfg', `${zooCfg}snapshotSizeFactor=0.5\n`);
  write('s.yaml', 'cluster: ./cluster.yaml\ntimeline: [{ host: m1, run: "true" }]\n');
  const { stdout } = await here('run', 's.yaml', '--no-strict');
  expect(stdout).toMatch(/tickTme.*tickTime[\s\S]*snapshotSizeFactor[\s\S]*ignores 1 setting/);
  expect(stdout).toContain(misspelling);
  expect(stdout).not.toContain('snapshot.compression');
  expect((await here('run', 's.yaml', '-v')).stdout).toContain('snapshot.compression');
  // The list accepts no risk.
  expect((await here('run', 's.yaml')).stdout).toMatch(/UNKNOWN.*ignores `snapshot.compression/s);
});

test('a run whose reports all go to files says its verdict and their paths on stderr', async () => {
  write('f.yaml', 'cluster: { hosts: [m1] }\ntimeline: [{ host: m1, run: "false" }]\n');
  const files = ['--reporter', 'json=r.json', '--reporter', 'junit=r.xml'];
  expect(await here('run', 'f.yaml', ...files)).toMatchObject({
    stdout: '',
    stderr: ' FAIL  1 failed; see r.json, r.xml\n',
  });
  expect((await here('run', 'f.yaml', ...files, '--reporter', 'dot')).stderr).toBe('');
});

test('a list of ignored keys counts for its own cluster and those that extend it, and for no other', async () => {
  for (const name of ['listed', 'unlisted']) {
    mkdirSync(join(folder, name));
    write(
      `${name}/cluster.yaml`,
      'hosts: { m1: { roles: QuorumPeerMain } }\nconf: { zoo.cfg: { snapshotSizeFactor: 0.5 } }\n',
    );
    write(`${name}/s.yaml`, 'cluster: ./cluster.yaml\ntimeline: [wait: 1ms]\n');
  }
  write('listed/ignored-keys.txt', 'snapshotSizeFactor\n');
  mkdirSync(join(folder, 'more'));
  write('more/s.yaml', 'cluster: { extends: ../listed/cluster.yaml }\ntimeline: [wait: 1ms]\n');
  expect.soft((await here('run', 'more/s.yaml')).stdout).toContain('ignores 1 setting');
  const both = await here('run', 'listed/s.yaml', 'unlisted/s.yaml', '-j', '1');
  expect(both.stdout).toContain('snapshotSizeFactor');
});

test('`validate` omits the accepted keys as `run` does, and prints them with -v or in JSON', async () => {
  mkdirSync(join(folder, 'checked'));
  write(
    'checked/cluster.yaml',
    'hosts: { m1: { roles: QuorumPeerMain } }\nconf: { zoo.cfg: { snapshotSizeFactor: 0.5, snapshot.compression.method: gz, tikTme: 1 } }\n',
  );
  write('checked/ignored-keys.txt', 'snapshotSizeFactor\ntikTme\n');
  const { stdout } = await here('validate', 'checked');
  expect(stdout).not.toContain('`snapshotSizeFactor`');
  for (const text of ['`snapshot.compression.method`', '`tikTme`', 'ignores 1 setting'])
    expect(stdout).toContain(text);
  const annotations = (await here('validate', 'checked', '--reporter=github-actions')).stdout;
  expect(annotations).toContain('`tikTme`');
  expect(annotations).not.toContain('`snapshotSizeFactor`');
  for (const flag of ['-v', '--reporter=json'])
    expect((await here('validate', 'checked', flag)).stdout).toContain('`snapshotSizeFactor`');
});
