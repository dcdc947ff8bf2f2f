/** The order of `.ci/run`, and where it stops. A copy of it runs with stubs for all programs that do work. */

import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { tempProject } from '../support/temp-project.ts';

/** Records the calls of scripts, and fails the one that is `$FAILING`. */
const NPM = `
call=$(echo $LONG_KIND "$@" | sed 's/run //; s/--silent //; s/ --$//; s/ -- / /')
case $call in *install*|tool*|'test test/'*) exit 0 ;; esac
echo "$call" >>calls
[ "$call" != "$FAILING" ]`;

/**
 * The unsafe Redis must lose writes. The search on etcd must fail too, and leave a history in the directory that is its
 * last argument.
 */
const NODE = `
case $* in
  *redis-unsafe*) echo '9 acknowledged writes of \`users\` are lost'; exit 1 ;;
  *serializable*) ;;
  *) exit 0 ;;
esac
for out; do :; done
mkdir -p "$out/logs/linearizability"
echo '[]' >"$out/logs/linearizability/clients.history.json"
exit 1`;

const STUBS = {
  npm: NPM,
  node: NODE,
  setpriv: 'exit 1',
  actionlint: '',
  'apt-get': '',
  dpkg: '',
  go: '',
  micromamba: '',
};

const EARLY = ['check', 'test', 'golden test:long'];
const WAITING = 'waiting test:long --maxWorkers=1';
const COMPUTING = 'computing test:long';

function runCi(words: readonly string[], failingCall = '') {
  const { root, read, write } = tempProject({
    '.ci/run': readFileSync('.ci/run', 'utf8'),
    'test/features/serve/clients/go/main.go': '',
    calls: '',
  });
  for (const [name, script] of Object.entries(STUBS)) {
    write(`stubs/${name}`, `#!/bin/sh\n${script}\n`);
    chmodSync(join(root, 'stubs', name), 0o755);
  }

  const PATH = `${root}/stubs:${process.env.PATH}`;
  const env = { PATH, TMPDIR: root, CI_SKIP_INSTALL: '1', FAILING: failingCall };
  const options = { cwd: root, env, encoding: 'utf8' } as const;
  const { status, stdout } = spawnSync('bash', ['--norc', '.ci/run', ...words], options);

  const calls = read('calls').split('\n').filter(Boolean);
  const passedSteps = stdout.match(/^-- .*(?=: passed)/gm) ?? [];
  return { status, stdout, calls, passedSteps };
}

test('the checks, the short tests and the golden tests come first, and each kind runs once', () => {
  const { status, stdout, calls } = runCi([]);
  expect(status, stdout).toBe(0);
  expect(calls.slice(0, 4)).toEqual(['build', ...EARLY]);
  expect(calls.slice(4).sort()).toEqual([COMPUTING, WAITING]);
});

test('a failed build ends the run', () => {
  expect(runCi([], 'build')).toMatchObject({ status: 1, calls: ['build'] });
});

test.each(EARLY)('a failure of `%s` ends the run after the early part', (call) => {
  expect(runCi([], call)).toMatchObject({ status: 1, calls: ['build', ...EARLY] });
});

test.each([WAITING, COMPUTING])('a failure of `%s` fails the run', (call) => {
  expect(runCi([], call).status).toBe(1);
});

test('a shard has its share of both late kinds', () => {
  const { calls } = runCi(['long', '2/3']);
  expect(calls.sort()).toEqual(['build', `${COMPUTING} --shard=2/3`, `${WAITING} --shard=2/3`]);
});

test.each(['late', 'early 1/2', 'long 2'])('`%s` is rejected before anything runs', (line) => {
  expect(runCi(line.split(' '))).toMatchObject({ status: 2, calls: [] });
});

test("the workflow's jobs together have every step and every shard", () => {
  const { jobs } = parse(readFileSync('.github/workflows/ci.yml', 'utf8'));
  const parts: string[] = jobs.tests.strategy.matrix.part;

  const steps = parts.flatMap((part) => runCi(part.split(' ')).passedSteps);
  expect(new Set(steps)).toEqual(new Set(runCi([]).passedSteps));

  const shards = parts.filter((part) => part.startsWith('long'));
  expect(shards).toEqual(shards.map((_, at) => `long ${at + 1}/${shards.length}`));
});
