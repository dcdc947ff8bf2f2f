/** The page of a run with real processes shows what really ran, and offers nothing that needs a replay. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { quorate } from '../../support/cli.ts';
import { NO_BROWSER, startBrowser } from '../browser.ts';

const SCENARIO = `
name: a forgetful store
cluster:
  programs:
    Store:
      command: echo up on \${{ host }}; exec sleep 600
      states: { up: up }
      workload:
        model: set
        every: 200ms
        catch-up: 100ms
        allow: [stale-reads]
        operations:
          add: { run: "true \${{ server }} \${{ value }}" }
          read: { run: "true \${{ server }}; echo []" }
  hosts: { s1: { roles: Store }, c1: {} }
workloads: { users: { workload: node/clients, host: c1 } }
timeline:
  - { expect: { measure: users.acknowledged-writes, is: at least 2 }, within: 1m }
  - { fault: restart, process: any Store }
`;

test.skipIf(NO_BROWSER)(
  `a real run's page has its commands, times of day and lost values${NO_BROWSER}`,
  async () => {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-real-page-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    writeFileSync(join(directory, 'a.yaml'), SCENARIO);
    const args = ['run', 'a.yaml', '--allow-commands', '--reporter', 'html'];
    const { stdout: report } = await quorate(args, { TZ: 'Asia/Kolkata' }, directory);
    const browser = await startBrowser();
    onTestFinished(() => browser.close());

    const page = await browser.open(report);
    await page.getByRole('tab', { name: 'Operations' }).click();
    expect(await page.locator('#app').innerHTML()).not.toMatch(
      /simulat|virtual|replay|nohup|#\/lab/i,
    );
    expect(await page.getByRole('tab').allTextContents()).toEqual([
      'Hosts',
      'Timeline',
      'Operations',
      'Terminals',
      'Source',
      'Commands',
    ]);

    await page
      .getByRole('cell', { name: /Store on s1/ })
      .first()
      .waitFor();
    await page.getByLabel('Times of day (UTC+05:30)').check();
    await page
      .getByRole('cell', { name: /^\d\d:\d\d:\d\d\.\d{3}$/ })
      .first()
      .waitFor();

    await page.getByRole('tab', { name: 'Source' }).click();
    await page.keyboard.press('ArrowRight');
    await page.getByRole('cell', { name: 'echo up on s1; exec sleep 600' }).waitFor();

    await page.getByRole('link', { name: 'All runs' }).click();
    expect(await page.locator('.overview').innerHTML()).not.toMatch(/simulat|seed/i);
  },
);
