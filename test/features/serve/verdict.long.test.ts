/** The verdict of a served timeline, and the invariants that neighbours leave on. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import {
  loadServedScenario,
  type ServedScenario,
} from '../../../features/interactive/load-served.ts';
import { findUncheckableInvariants } from '../../../features/serve/neighbour-invariants.ts';
import { planPorts } from '../../../features/serve/ports.ts';
import { serve } from '../../../features/test-api/index.ts';
import type { ServeOptions } from '../../../features/test-api/serve.ts';
import { quorate, start } from '../../support/cli.ts';
import { waitForStdout } from '../../support/serve.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-verdict-'));
afterAll(() => rmSync(folder, { recursive: true }));
const cluster = join(folder, 'cluster.yaml');
writeFileSync(cluster, 'hosts: { z1: {} }\n');

const MISSING = { znode: '/leader', exists: true };
const ROOT = { znode: '/', exists: true };
const NO_ROOT = { znode: '/', exists: false };
const WAIT = { wait: '50m' };
const KILL = { fault: 'kill', process: 'QuorumPeerMain', host: 'z1' };
const SHORT = [{ wait: '10ms' }];

function serveTimeline(scenario: object, options: ServeOptions = {}) {
  return serve(cluster, {
    timeline: { cluster: './cluster.yaml', ...scenario },
    folder,
    ...options,
  });
}

test('a check that is undecided at the stop fails the run and its replay', async () => {
  const record = join(folder, 'stopped.rec');
  const timeline = [{ expect: MISSING, within: '50m' }];
  const served = await serveTimeline({ timeline }, { record, neighbours: { other: { 2181: 1 } } });
  expect(served.disabledInvariants).not.toEqual([]);
  await expect(served.close()).rejects.toThrow(/before this check was decided: .*\/leader/s);
  const replay = await quorate(['run', '--replay', record]);
  expect(replay).toMatchObject({ code: 1, stdout: expect.stringContaining('was decided') });
  expect(replay.stderr).toContain('the trace matches');
});

test.each([
  ['`eventually`', { timeline: [{ wait: '50m' }], eventually: MISSING }],
  ['`never` with a fault to come', { timeline: [WAIT, KILL], never: MISSING }],
  ['`never` of a later group', { timeline: [WAIT, { steps: [WAIT], never: MISSING }] }],
  ['a later check beside `always`', { timeline: [WAIT, { expect: MISSING }], always: ROOT }],
  ['`sometimes`', { timeline: SHORT, sometimes: MISSING }],
])('%s is undecided until the timeline has ended', async (_, scenario) => {
  const served = await serveTimeline(scenario);
  await expect(served.close()).rejects.toThrow(/was decided: .*\/leader/s);
});

test.each([
  ['a timeline', { timeline: [WAIT], always: ROOT, never: NO_ROOT }],
  ['a group', { timeline: [{ steps: [WAIT], always: ROOT, never: NO_ROOT }, WAIT] }],
])(
  '`always` and `never` of %s have held until a stop during the final `wait`',
  async (_, scenario) => {
    const record = join(folder, 'held.rec');
    await (await serveTimeline(scenario, { record })).close();
    const replay = await quorate(['run', '--replay', record]);
    expect(replay).toMatchObject({ code: 0, stderr: expect.stringContaining('the trace matches') });
  },
);

test('steps that will never run leave no `always` undecided', async () => {
  const chosen = { choose: 1, steps: [{ expect: ROOT }, { expect: ROOT }] };
  const timeline = [chosen, WAIT, { steps: [KILL], skip: 'not today' }];
  const served = await serveTimeline({ timeline, always: ROOT });
  await served.step({ wait: '10ms' });
  await served.close();
});

test('an `always` that cannot be evaluated at the stop is undecided', async () => {
  const served = await serveTimeline({ timeline: [WAIT], always: ROOT });
  await served.step(KILL);
  await served.step({ wait: '10ms' });
  await expect(served.close()).rejects.toThrow('before this check was decided');
});

test.each([
  [
    'needs a replay',
    { timeline: [{ expect: { cluster: 'serving' } }] },
    'Replace `cluster: serving`',
  ],
  [
    'is never triggered',
    { timeline: SHORT, whenever: [{ when: MISSING, ['then' as string]: ROOT, within: '1s' }] },
    'never became true',
  ],
])('a check that %s is UNKNOWN, in the replay too', async (_, scenario, why) => {
  const record = join(folder, 'unknown.rec');
  const served = await serveTimeline(scenario, { record });
  await expect(served.timelineEnded()).rejects.toThrow(new RegExp(`UNKNOWN.*${why}`, 's'));
  const replay = await quorate(['run', '--replay', record]);
  expect(replay).toMatchObject({ code: 1, stderr: expect.stringContaining('the trace matches') });
  expect(replay.stdout).toMatch(new RegExp(`UNKNOWN.*${why}`, 's'));
});

test('a check that does not last fails the timeline, and one that is still watched is undecided', async () => {
  const timeline = [
    KILL,
    { host: 'z1', run: 'touch /x' },
    { expect: { file: '/x', host: 'z1', exists: true } },
  ];
  const watched = await serveTimeline({ timeline });
  await watched.step({ wait: '1s' });
  await expect(watched.close()).rejects.toThrow(/UNKNOWN.*was decided: .*\/x/s);

  const record = join(folder, 'fallen.rec');
  const expiring = timeline.with(1, { host: 'z1', run: 'touch /x; (sleep 1; rm /x) &' });
  const served = await serveTimeline({ timeline: expiring }, { record });
  await expect(served.timelineEnded()).rejects.toThrow(/FAIL.*no longer true/s);
  const replay = await quorate(['run', '--replay', record]);
  expect(replay.stdout).toMatch(/FAIL.*no longer true/s);
});

test('a stop during the final `wait` judges a `whenever` that was never triggered', async () => {
  const record = join(folder, 'untriggered.rec');
  const whenever = [{ when: MISSING, ['then' as string]: ROOT, within: '1s' }];
  const served = await serveTimeline({ timeline: [WAIT], whenever }, { record });
  await expect(served.close()).rejects.toThrow(/UNKNOWN.*never became true/s);
  expect((await quorate(['run', '--replay', record])).code).toBe(1);
});

test('a stop before a fault is UNKNOWN', async () => {
  const served = await serveTimeline({ timeline: [WAIT, KILL] });
  await expect(served.close()).rejects.toThrow(/UNKNOWN.*before this step: fault: kill/s);
});

test('a timeline without a check left can be stopped', async () => {
  await (await serveTimeline({ timeline: [{ wait: '50m' }] })).close();
});

test('the verdict waits for an open window of `whenever`', async () => {
  const rule = { when: { znode: '/', exists: true }, within: '300ms' };
  const whenever = [Object.fromEntries([...Object.entries(rule), ['then', MISSING]])];
  const served = await serveTimeline({ timeline: SHORT, whenever });
  await expect(served.timelineEnded()).rejects.toThrow('became true at');
});

test('`--json` prints the verdict after `eventually`', async () => {
  const file = join(folder, 'timeline.yaml');
  const scenario = { cluster: './cluster.yaml', timeline: SHORT };
  writeFileSync(file, JSON.stringify({ ...scenario, eventually: { host: 'z1', run: 'false' } }));
  const failed = await quorate(['serve', cluster, '--timeline', file, '--json']);
  expect(failed).toMatchObject({ code: 1, stdout: expect.stringContaining('"passed":false') });
  expect(failed.stdout).not.toContain('"passed":true');

  writeFileSync(file, JSON.stringify({ ...scenario, eventually: { host: 'z1', run: 'true' } }));
  const serving = start(['serve', cluster, '--timeline', file, '--json']);
  onTestFinished(() => void serving.child.kill('SIGKILL'));
  await waitForStdout(serving, /\n\{"ended":true,"passed":true\}\n/);
  serving.child.kill('SIGTERM');
  expect((await serving.ended).code).toBe(0);
});

test.each([
  ['a health endpoint leaves the invariants on', { api: { 80: 1 } }, false],
  ['a server listed in `zoo.cfg` turns them off', { '127.0.0.2': { 2999: 1 } }, true],
  ['a neighbour with a port of ZooKeeper turns them off', { other: { 2181: 1 } }, true],
])('%s', async (_, neighbours, isOff) => {
  const servers = { 'server.1': 'z1:2888:3888', 'server.2': '127.0.0.2:2999:3999' };
  const mixed = { hosts: { z1: {} }, conf: { 'zoo.cfg': servers } };
  const { scenario, registry } = (await loadServedScenario(
    { name: 'mixed.yaml', text: JSON.stringify(mixed) },
    { timeline: undefined, start: undefined, seed: 1, params: {}, cwd: folder },
  )) as ServedScenario;
  const ports = planPorts(scenario.cluster, registry, { neighbours });
  const disabled = findUncheckableInvariants(scenario, registry, ports).map(
    ({ invariant }) => invariant,
  );
  expect(disabled.includes('zookeeper/durability')).toBe(isOff);
});

test('the error of `close` masks secrets', async () => {
  const step = { host: 'z1', run: 'DB_PASSWORD=Xq7vLp93kTzw false' };
  const served = await serveTimeline({ timeline: [WAIT], eventually: step });
  const error = await served.close().catch((thrown) => thrown);
  expect(error.message).toContain('DB_PASSWORD');
  expect(`${error.message} ${JSON.stringify(error.result)}`).not.toContain('Xq7vLp93kTzw');
});
