/** A course in Chromium, the whole way: export, solve with an edit, reload, hand in, grade. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { quorate } from '../support/cli.ts';
import { type Browser, NO_BROWSER, startBrowser } from './browser.ts';

const EXERCISE = 'clusters/troubles/zk-wrong-myid.yaml';
const folder = mkdtempSync(join(tmpdir(), 'quorate-course-'));

let browser: Browser;
beforeAll(async () => {
  if (!NO_BROWSER) browser = await startBrowser();
});
afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

test.skipIf(NO_BROWSER)(`from the teacher to a student and back${NO_BROWSER}`, async () => {
  expect((await quorate(['ui', EXERCISE, '--export', folder, '--homework'])).code).toBe(0);
  const page = await browser.open(readFileSync(join(folder, 'index.html'), 'utf8'));
  const terminal = page.getByRole('region', { name: 'm1', exact: true });
  const type = async (line: string) => {
    await terminal.getByRole('textbox').focus();
    await page.keyboard.type(line);
    await page.keyboard.press('Enter');
  };
  await terminal.getByText('FAILED TO START').first().waitFor();
  await page.getByRole('img', { name: 'to do' }).waitFor();
  expect(await page.locator('#quorate').textContent()).not.toMatch(/Correct the number|echo 1/);
  await page.getByRole('button', { name: 'Hint' }).click();
  expect(await page.getByRole('button', { name: /Next hint|Power off/ }).count()).toBe(0);

  await type('vi /root/zookeeper-3.8.4/data/myid');
  await page.getByRole('textbox', { name: 'myid' }).fill('1\n');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('heading', { name: 'What you did' }).waitFor();
  await page.getByRole('button', { name: 'Save answer', disabled: false }).waitFor();

  await page.reload();
  await page.getByRole('heading', { name: 'What you did' }).waitFor();
  await page.getByText('shows the reason').waitFor();
  await page.getByRole('img', { name: 'to do' }).waitFor();
  await type('zkServer.sh start');
  await page.getByRole('img', { name: 'done' }).waitFor();
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, 'lab.png') });

  await page.getByRole('button', { name: 'Save answer' }).click();
  await page.getByRole('textbox', { name: 'Your name' }).fill('anna');
  await page.getByText('quorate-answer: 1').waitFor();
  const downloading = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download anna.yaml' }).click();
  const answers = join(folder, 'answers');
  mkdirSync(answers);
  await (await downloading).saveAs(join(answers, 'anna.yaml'));
  expect(readFileSync(join(answers, 'anna.yaml'), 'utf8')).not.toContain('echo 4');

  const report = join(folder, 'grades.html');
  const graded = await quorate(['grade', EXERCISE, answers, '--html', report]);
  expect(graded.stdout).toContain('Solved: 1 of 1 answer.');
  const grades = await browser.open(readFileSync(report, 'utf8'));
  await grades.getByText('1 of 1 solved').waitFor();
  if (process.env.PICTURES)
    await grades.screenshot({ path: join(process.env.PICTURES, 'grades.png') });
  await grades.getByRole('link', { name: 'anna.yaml' }).click();
  await grades
    .getByRole('region', { name: 'm1', exact: true })
    .getByText('STARTED')
    .first()
    .waitFor();
  await grades.getByRole('img', { name: 'done' }).waitFor();
});
