/** The page of a run with 5, 30 and 200 hosts of long names: no label covers another, and the outage comes first. */

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { project } from '../../features/assess/project.ts';
import { type Browser, NO_BROWSER, startBrowser } from '../browser.ts';
import { overlappingLabels, paintedTexts, recordCanvasTexts } from '../overlaps.ts';

const DOMAIN = 'analytics.prod.example.com';

/** Two racks of workers, which are ZooKeeper clients and cost little. */
function scenario(hosts: number): string {
  const workers = hosts - 3;
  const number = (at: number) => String(at).padStart(3, '0');
  const range = (from: number, to: number) =>
    `"storage-worker-[${number(from)}:${number(to)}].${DOMAIN}"`;
  const half = Math.ceil(workers / 2);
  return `
name: ${hosts} hosts
cluster:
  plugins: [zookeeper, recipes]
  hosts:
    "coordination-master-[1:2].${DOMAIN}": { roles: [QuorumPeerMain], site: east, rack: /r0 }
    coordination-master-3.${DOMAIN}: { roles: [QuorumPeerMain], site: west, rack: /r3 }
    ${range(1, half)}: { roles: [config-reader], site: east, rack: /r1 }
    ${range(half + 1, workers)}: { roles: [config-reader], site: west, rack: /r2 }
workloads:
  users: { workload: zookeeper/counters, host: storage-worker-001.${DOMAIN}, every: 500ms }
timeline:
  - { host: rack /r1, run: hostname }
  - { fault: power-off, host: rack /r2 }
  - { fault: partition, between: [site east, site west] }
  - { fault: pause, process: QuorumPeerMain, host: rack /r0, for: 2s }
  - { wait: 5s }
`;
}

describe.skipIf(NO_BROWSER)(`the layout of a run${NO_BROWSER}`, () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
    await recordCanvasTexts(browser.context);
  });
  afterAll(() => browser.close());

  const tab = (page: Page, name: string) => page.getByRole('tab', { name }).click();

  test.each([5, 30, 200])('is clear with %i hosts', async (hosts) => {
    const here = project({ 'a.yaml': scenario(hosts) });
    const report = await here.run('run', 'a.yaml', '--no-strict', '--reporter', 'html');
    const page = await browser.open(report.stdout);
    const picture = page.locator('.picture');
    await picture.getByText('site west').first().waitFor();
    const badge = "getComputedStyle(document.querySelector('.badge.pass')).color";
    expect(await page.evaluate(badge), 'PASS is green').toBe('rgb(28, 114, 66)');

    for (const width of [390, 1_000, 1_366]) {
      await page.setViewportSize({ width, height: 768 });
      for (const name of ['Timeline', 'Hosts']) {
        await tab(page, name);
        expect(await overlappingLabels(page), `${name} at ${width} pixels`).toEqual([]);
      }
    }
    expect(await picture.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
    expect(await picture.textContent()).toMatch(/^users client \d waited/);
    expect(await picture.textContent()).not.toContain(DOMAIN);
    expect(await picture.locator('.host').count()).toBe(5);

    const terminals = page.locator('.columns');
    expect(await terminals.textContent()).not.toContain('zkServer.sh');
    await page.locator('.steps summary').click();
    await page.locator('.steps details button', { hasText: 'zkServer.sh start' }).first().click();
    await terminals.getByText('zkServer.sh start').first().waitFor();

    await tab(page, 'Timeline');
    const names = async () =>
      (await paintedTexts(page)).filter(({ left }) => left < 20).map(({ text }) => text);
    expect((await names()).filter((text) => text !== 'steps')[0]).toBe('users');
    if (hosts > 5) {
      const fold = (await paintedTexts(page)).find(({ text }) => text.startsWith('▸'))!;
      await page.locator('canvas').click({ position: { x: fold.left + 5, y: fold.top + 5 } });
      await expect.poll(names).toContain('storage-worker-002');
    }
    await page.close();
  });
});
