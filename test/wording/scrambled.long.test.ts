/** No behaviour depends on our wording: a build whose English is scrambled gives the same results. */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { buildScrambled } from '../../tools/scramble/build.ts';
import { quorate } from '../support/cli.ts';
import { tempProject } from '../support/temp-project.ts';
import { useDefaultTiming } from '../support/timing.ts';

// The scrambled build runs as a child process, which has the defaults.
useDefaultTiming();

/** These follow the wording or the machine. */
const VARYING_FIELDS = ['messages', 'problemFacts', 'wallTimeMs'];
const ASSESS = '--no-advice --wait 2m --jobs 1';
const ENSEMBLE = readFileSync('test/fixtures/subcommands/etc/zoo.cfg', 'utf8');

let scrambledMain: string;
beforeAll(() => {
  scrambledMain = join(buildScrambled(), 'dist/cli/main.js');
});

function runScrambled(words: readonly string[], cwd: string) {
  const env = { NO_COLOR: '1', QUORATE_EXECUTOR: 'inline', QUORATE_RUN_CACHE: 'off' };
  const options = { cwd, env, encoding: 'utf8', maxBuffer: 2 ** 26 } as const;
  return spawnSync(process.execPath, [scrambledMain, ...words], options);
}

/** Keeps the structure of a report, and all its numbers, codes, names and hashes. */
function withoutSentences(json: string): unknown {
  return JSON.parse(json, (field, value) => {
    if (VARYING_FIELDS.includes(field)) return undefined;
    return typeof value === 'string' && value.includes(' ') ? 'a sentence' : value;
  });
}

/** Runs a command in both builds, and returns the result of the ordinary one. */
async function expectSameResult(command: string, cwd = '.') {
  const words = [...command.split(' '), '--json'];
  const { code, stdout, stderr } = await quorate(words, {}, cwd);
  const scrambled = runScrambled(words, cwd);
  expect(scrambled.status, scrambled.stderr).toBe(code);
  expect(stdout, stderr).not.toBe('');
  expect(withoutSentences(scrambled.stdout)).toEqual(withoutSentences(stdout));
  return { code, report: JSON.parse(stdout), scrambledReport: JSON.parse(scrambled.stdout) };
}

test('failing runs keep their verdicts, trace hashes and diagnoses', async () => {
  const { report, scrambledReport } = await expectSameResult(
    'run test/fixtures/failures test/fixtures/wording --jobs 1',
  );
  const messagesOf = ({ scenarios }: { scenarios: { failure?: { message: string } }[] }) =>
    scenarios.flatMap(({ failure }) => failure?.message ?? []);
  expect(messagesOf(report).length).toBeGreaterThan(20);
  expect(messagesOf(scrambledReport).filter((one) => messagesOf(report).includes(one))).toEqual([]);
});

test('the labs of all systems pass with the same trace hashes', async () => {
  const labs = ['zk-ensemble', 'ha-hdfs', 'yarn-ha', 'hbase'].map(
    (name) => `clusters/${name}/lab.yaml`,
  );
  expect((await expectSameResult(`run ${labs.join(' ')} --strict --jobs 1`)).code).toBe(0);
});

test('a saved real outcome still matches', async () => {
  const { code } = await expectSameResult(
    'compare clusters/zk-ensemble/leader-killed.yaml --saved',
  );
  expect(code).toBe(0);
});

test.each([
  ['nothing', [], 1],
  ['its identifier', ['missing-config-map-6c85fbfa'], 0],
  [
    'the sentence of 0.1.5',
    ['The manifests name `extras`, but have no such ConfigMap or Secret.'],
    0,
  ],
])('an assumption that is settled by %s gives the same verdict', async (_, settled, exitCode) => {
  const { root } = tempProject({
    'source/zk.yaml': readFileSync('test/fixtures/unmounted-config-map.yaml', 'utf8'),
    'cluster.yaml': JSON.stringify({ source: './source', settled }),
  });
  expect((await expectSameResult(`assess . --only kill ${ASSESS}`, root)).code).toBe(exitCode);
});

test.each([
  ['20m', 0],
  ['6s', 1],
])('a risk that is accepted up to %s gives the same verdict', async (limit, exitCode) => {
  const acceptedRisks = { 'the leader QuorumPeerMain pauses': { limit, reason: 'It is rare.' } };
  const { root } = tempProject({
    'etc/zoo.cfg': ENSEMBLE,
    'quorate.config.yaml': JSON.stringify({ acceptedRisks }),
  });
  const { code } = await expectSameResult(`assess etc --only pauses --limit 5s ${ASSESS}`, root);
  expect(code).toBe(exitCode);
});

test('`assess --against` a stored report finds the same changes, and only the new warning', async () => {
  const { root, run, write } = tempProject({ 'etc/zoo.cfg': `${ENSEMBLE}tickTimee=1\n` });
  const assess = `assess etc --only pauses --limit 5s ${ASSESS}`;
  await run(`${assess} --reporter json=old.json`);
  const unchanged = await expectSameResult(`${assess} --against old.json`, root);
  expect(unchanged.code).toBe(0);

  write('etc/zoo.cfg', `${ENSEMBLE}tickTimee=1\ninitLimitt=1\nforceSync=no\n`);
  const risky = await expectSameResult(`${assess} --against old.json`, root);
  expect(risky.code).toBe(1);
  const notes = risky.scrambledReport.against.notes.join();
  expect([notes.includes('initLimitt'), notes.includes('tickTimee')]).toEqual([true, false]);
  const accepted = `${assess} --against old.json --accept forceSync=batteries`;
  expect((await expectSameResult(accepted, root)).code).toBe(0);
});

test('`rehearse` finds the same plan and verdict', async () => {
  const command = 'rehearse etc slower --no-faults --jobs 1';
  const { report } = await expectSameResult(command, 'test/fixtures/subcommands');
  expect(report.steps.length).toBeGreaterThan(0);
});
