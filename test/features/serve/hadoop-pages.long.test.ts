/** The web pages of a served NameNode, as people use them in a browser. */

import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { serve } from '../../../features/test-api/index.ts';
import { NO_BROWSER, startBrowser } from '../../ui/browser.ts';

/** Characters that mean something in addresses and markup. */
const FOLDER = 'a #1%2F <i>x<';

test.skipIf(NO_BROWSER)(`HDFS is browsed, and a file is downloaded${NO_BROWSER}`, async () => {
  await using cluster = await serve('clusters/ha-hdfs/cluster.yaml', { web: true });
  const put = `echo hello > f && hdfs dfs -mkdir -p '/data/${FOLDER}' && hdfs dfs -put f '/data/${FOLDER}'`;
  await cluster.run('m3', put);
  const browser = await startBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.context.newPage();
  await page.goto(cluster.web.NameNode!.m1!);
  await page.getByRole('heading', { name: "Overview 'm1:9000' (active)" }).waitFor();
  const datanodes = page.locator('table', { hasText: 'Last contact' });
  expect(await datanodes.getByRole('row').count()).toBe(4);

  await page.getByRole('link', { name: 'Browse the file system' }).click();
  await page.getByRole('link', { name: 'data/' }).click();
  await page.getByRole('link', { name: `${FOLDER}/` }).click();
  expect(await page.locator('i').count()).toBe(0);
  const downloading = page.waitForEvent('download');
  await page.getByRole('link', { name: 'f', exact: true }).click();
  expect(await readFile(await (await downloading).path(), 'utf8')).toBe('hello\n');
  // Typed by hand: a file, without a slash, and with a bare `%`.
  await cluster.run('m3', "hdfs dfs -put f '/data/5%'");
  await page.evaluate("location.hash = 'data/5%'");
  await page.locator('td').getByRole('link', { name: '5%', exact: true }).waitFor();
  await page.getByRole('link', { name: '/', exact: true }).click();
  await page.getByRole('link', { name: 'data/' }).waitFor();
});
