/** A run that fails on Apache's defaults names the settings of the tuned cluster that let it pass. */

import { expect, test } from 'vitest';
import type { ScenarioResult } from '../../../../core/result/result.ts';
import type { Replayer } from '../../../../core/runner/replay/replay.ts';
import { findHelpfulTuning } from '../../../../core/runner/verdict/helpful-tuning.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { play } from '../../../support/play.ts';

const CALL_LIMIT = 'ipc.client.rpc-timeout.ms';
const SOCKET_TIMEOUT = 'dfs.client.socket-timeout';
const SESSION_TIMEOUT = 'zookeeper.session.timeout';
const FAILED = { passed: false, failure: { exit: 1, kind: 'step' } } as unknown as ScenarioResult;

/** Searches with replays that pass if they have all of the `needed` keys. */
async function search(cluster: string, needed: readonly string[], step = '{ wait: 1s }') {
  const texts = new Map([['s.yaml', `cluster: ${cluster}\ntimeline: [${step}]`]]);
  const { scenarios } = await loadScenarios(['s.yaml'], { texts });
  let replays = 0;
  const replay: Replayer = async (request) => {
    replays += 1;
    const passed = request.next === 'reconfigure' && needed.every((key) => key in request.keys);
    return { ...FAILED, passed };
  };
  const settings = await findHelpfulTuning(FAILED, scenarios[0]!, replay);
  return { keys: settings.map((setting) => 'key' in setting && setting.key), replays };
}

test.each([[[CALL_LIMIT]], [[SESSION_TIMEOUT]], [[SOCKET_TIMEOUT, SESSION_TIMEOUT]]])(
  'the search names exactly %j, in a few replays',
  async (needed) => {
    const { keys, replays } = await search('quorate/full-stack', needed);
    expect(keys).toEqual(needed);
    expect(replays).toBeLessThanOrEqual(1 + 5 * needed.length);
  },
);

test.each([
  ['quorate/hdfs-ha', 1],
  ['quorate/hdfs-ha-defaults', 1],
  ['quorate/hdfs-ha-tuned', 0],
  ['quorate/zookeeper', 0],
])('a failure on %s that no setting prevents costs %i replays', async (cluster, replays) => {
  expect(await search(cluster, ['something else'])).toEqual({ keys: [], replays });
});

test('a property that the scenario sets itself is not named', async () => {
  const set = `{ ${SOCKET_TIMEOUT}: 30000 }`;
  const cluster = `{ extends: quorate/hdfs-ha, conf: { hdfs-site.xml: ${set} } }`;
  expect((await search(cluster, [SOCKET_TIMEOUT])).keys).toEqual([]);

  const step = `{ configure: hdfs-site.xml, host: c1, set: ${set} }`;
  expect((await search('quorate/hdfs-ha', [SOCKET_TIMEOUT], step)).keys).toEqual([]);
});

test('the report names the timeout that gets a reader past a frozen DataNode', async () => {
  const run = await play(`cluster: quorate/hdfs-ha
timeline:
  - { host: m4, run: echo invoice | hdfs dfs -put - /invoice }
  - { fault: pause, process: DataNode, host: m4 }
  - { host: m4, run: hdfs dfs -cat /invoice, expect: { stdout: invoice, took: at most 30s } }
`);
  expect(run.passed).toBe(false);
  expect(run.report()).toContain(`hdfs-site.xml: { ${SOCKET_TIMEOUT}: 10000 }`);
});

test("a failure that a mistake in the user's configuration explains costs no replay", async () => {
  const conf = { 'hdfs-site.xml': { 'dfs.ha.fencing.methods': 'sshfence' } };
  const texts = new Map([
    [
      's.yaml',
      JSON.stringify({ cluster: { extends: 'quorate/hdfs-ha', conf }, timeline: [{ wait: '1s' }] }),
    ],
  ]);
  const [scenario] = (await loadScenarios(['s.yaml'], { texts })).scenarios;
  const failure = { ...FAILED.failure!, warning: scenario!.clusterWarnings![0] };
  const replay = () => Promise.reject(new Error('replayed'));

  expect(await findHelpfulTuning({ ...FAILED, failure }, scenario!, replay)).toEqual([]);
});
