/** What a report shows of its failures before anybody scrolls or clicks. */

import { expect, onTestFinished, test } from 'vitest';
import { project } from '../../features/assess/project.ts';
import { NO_BROWSER, startBrowser } from '../browser.ts';
import { crossedLabels, recordCanvasTexts } from '../overlaps.ts';

const CLUSTER = `cluster:
  hosts: { a: { roles: QuorumPeerMain }, c1: {} }
  conf: { zoo.cfg: { dataDir: /d } }`;

const SLOW = `${CLUSTER}
workloads:
  local: { workload: zookeeper/sessions, host: a, every: 1s }
  users: { workload: zookeeper/counters, host: c1, every: 200ms }
timeline: [{ fault: delay, between: [a, c1], by: 50ms, as: slow }, { wait: 2s }]`;

const FILES = {
  'noisy.yaml': `name: noisy
${CLUSTER}
timeline:
  - { fault: kill, process: QuorumPeerMain }
  - { wait: 30s }
  - { host: c1, run: "seq 60; echo cannot connect; seq 3; sleep 30; false" }`,
  'slow.yaml': `name: slow
${SLOW}
eventually: { measure: users.p99, is: at most 1ms, during: slow }`,
  'monitored.yaml': `name: monitored
${SLOW}
always: { measure: users.max, is: less than 80ms }`,
  'bug.yaml': `name: empty log
${CLUSTER}
timeline:
  - { host: a, run: zkServer.sh stop; touch /d/version-2/log.100000009; zkServer.sh start }
  - { expect: { cluster: whole } }`,
};

test.skipIf(NO_BROWSER)(`each failure opens on its decisive facts${NO_BROWSER}`, async () => {
  const words = ['run', '.', '--executor', 'inline', '--no-strict', '--reporter', 'html'];
  const { stdout: report } = await project(FILES).run(...words);
  const browser = await startBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.open(report);
  await page.setViewportSize({ width: 1_440, height: 900 });
  const entry = (name: string) => page.locator('.entry', { hasText: `${name}.yaml` });
  const texts = (selector: string) => page.locator(selector).allInnerTexts();
  const open = async (name: string) => {
    await entry(name).getByRole('link').click();
    await page.locator('#failure').waitFor();
  };

  expect
    .soft(await entry('noisy').textContent())
    .toMatch(/exit 1 \| cannot connect.*QuorumPeerMain on a/);
  expect.soft(await entry('bug').textContent()).toMatch(/known bug .*ZOOKEEPER-2332/);
  expect.soft(report.includes('empty log (known bug: ZOOKEEPER-2332)')).toBe(true);

  await open('noisy');
  const panel = await page.locator('.why').boundingBox();
  const state = await page.getByRole('heading', { name: 'The cluster now' }).boundingBox();
  expect.soft(panel!.y + panel!.height - state!.y).toBeGreaterThan(200);
  expect.soft(await texts('.gist')).toEqual(['exit 1\ncannot connect']);
  const starts = (await texts('.steps > ol time')).map(Number);
  expect.soft(starts.map((start) => Math.round(start - starts[0]!))).toEqual([0, 0, 30]);
  expect.soft(await texts('.steps > ol small')).toEqual([expect.any(String), '30.0 s', '30.0 s']);

  await page.goBack();
  await open('slow');
  expect(await texts('.operations figcaption strong')).toEqual(['users', 'local']);
  const limit = page.locator('.plot-limit');
  expect(await limit.textContent()).toBe('users.p99 at most 1ms during slow');
  const tick = page.locator('.plot-grid', { hasText: /^1 ms$/ }).first();
  expect(await limit.locator('path').getAttribute('d')).toBe(
    await tick.locator('path').getAttribute('d'),
  );

  await page.goBack();
  await open('monitored');
  expect(await texts('.stage [aria-selected=true]')).toEqual(['Operations']);
  expect(await limit.textContent()).toBe('users.max less than 80ms');
});

/** Many daemons are impaired, so the state of the cluster is long and the chart has many captions. */
const FULL_DISKS = `name: full disks
cluster: quorate/hdfs-ha-tuned
workloads:
  users: { workload: hdfs-ha/names, host: c1, every: 2s }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 5 }, within: 1m }
  - { fault: disk, host: [m2, m3], is: full }
  - { wait: 1m }
  - { expect: { cluster: serving } }`;

test.skipIf(NO_BROWSER)(`a long explanation shows its cause at once${NO_BROWSER}`, async () => {
  const words = ['run', '.', '--executor', 'inline', '--reporter', 'html'];
  const { stdout: report } = await project({ 'a.yaml': FULL_DISKS }).run(...words);
  const browser = await startBrowser();
  onTestFinished(() => browser.close());
  await recordCanvasTexts(browser.context);
  const page = await browser.open(report);
  await page.setViewportSize({ width: 1_400, height: 1_000 });
  const tab = page.locator('.below [aria-selected=true]').first();
  const bottomOf = async (selector: string) => {
    const { y, height } = (await page.locator(selector).boundingBox())!;
    return y + height;
  };

  const fold = await bottomOf('.why');
  expect.soft(await bottomOf('h3:text-is("Cause") + ol'), 'the cause').toBeLessThan(fold);
  expect.soft(1_000 - (await bottomOf('.steps > ol')), 'space below the steps').toBeLessThan(20);
  expect.soft(await tab.textContent()).toBe('Source');
  expect.soft(await crossedLabels(page), 'crossed by the causal chain').toEqual([]);

  await page.locator('.steps button', { hasText: 'users.acknowledged' }).click();
  expect.soft(await crossedLabels(page), 'crossed by the selected time').toEqual([]);
});
