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
import { type ServeOptions, serve } from '../../../features/test-api/index.ts';
import { quorate, start } from '../../support/cli.ts';
import { waitForStdout } from '../../support/serve.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-verdict-'));
afterAll(() => rmSync(folder, { recursive: true }));
const cluster = join(folder, 'cluster.yaml');
writeFileSync(cluster, 'hosts: { z1: {} }\n');

const MISSING = { znode: '/leader', exists: true };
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
  ['`never`', { timeline: [{ wait: '50m' }], never: MISSING }],
  ['`sometimes`', { timeline: SHORT, sometimes: MISSING }],
])('%s is undecided until the timeline has ended', async (_, scenario) => {
  const served = await serveTimeline(scenario);
  await expect(served.close()).rejects.toThrow(/was decided: .*\/leader/s);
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
