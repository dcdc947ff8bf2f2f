/** The report of a failed run shows which daemons do not work, and why. */

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { openEngine } from '../../../ui/engine/engine.ts';
import { project } from '../../features/assess/project.ts';
import { NO_BROWSER, startBrowser } from '../browser.ts';
import { overlappingLabels, paintedTexts, recordCanvasTexts } from '../overlaps.ts';
import { LabClient } from '../reader.ts';

const SCENARIO = `
name: shelves
cluster:
  plugins: [./shelf.ts]
  hosts: { "s[1:5]": { roles: [ShelfInventoryKeeper] } }
start: running
timeline:
  - { wait: 10s }
  - { fault: power-off, host: s4 }
  - { expect: { cluster: whole }, within: 0s }
`;

const MARKS = ['✗ jammed', '✗ empty', '✗ impaired', '✗ not running', '✗ impaired'];
const CONDITION = '↳ at the failure: has 40 of 52 items';

function expectChart(texts: readonly string[]): void {
  expect
    .soft(
      texts
        .filter((text) => text.startsWith('✗') && !text.includes('expect'))
        .map((text) => text.split(' · ')[0])
        .sort(),
    )
    .toEqual(MARKS.toSorted());
  expect.soft(texts.filter((text) => /^s\d$/.test(text))).toEqual(['s3', 's4', 's5', 's2', 's1']);
  expect.soft(texts).toEqual(expect.arrayContaining([CONDITION, 'at the failure']));
}

test.skipIf(NO_BROWSER)(`each view marks the broken daemons${NO_BROWSER}`, async () => {
  const browser = await startBrowser();
  onTestFinished(() => browser.close());
  await recordCanvasTexts(browser.context);
  const here = project({
    'a.yaml': SCENARIO,
    'shelf.ts': readFileSync('test/fixtures/plugins/shelf.ts', 'utf8'),
  });
  const report = (await here.run('run', 'a.yaml', '--reporter', 'html')).stdout;
  expectChart([...report.matchAll(/<text [^>]*>([^<]*)</g)].map(([, text]) => text!));

  const page = await browser.open(report);
  await page.setViewportSize({ width: 1_440, height: 900 });
  const tab = (name: string) => page.getByRole('tab', { name }).click();
  await tab('Timeline');
  expect.soft(await overlappingLabels(page)).toEqual([]);
  const painted = await paintedTexts(page);
  expectChart(painted.map(({ text }) => text));
  // A condition has no known start, so it begins under the role's name and not on the time axis.
  const leftOf = (start: string) => painted.find(({ text }) => text.startsWith(start))?.left;
  expect.soft(leftOf(CONDITION)).toBe(leftOf('Shelf'));

  await tab('Calls');
  const args = await page.locator('.stage').getByText('pin=').first().textContent();
  expect.soft(args).toContain('7 s3 pin=…');

  await tab('Hosts');
  const cutPixels = await page
    .locator('.role > :first-child')
    .evaluateAll((names) => names.map((name) => name.scrollWidth - name.clientWidth));
  expect.soft(cutPixels).toEqual([0, 0, 0, 0, 0]);
  const reasons = () => page.locator('.role.defect em').allTextContents();
  expect.soft(await reasons()).toEqual(['✗ is empty', '✗ has 40 of 52 items']);
  await page.locator('.steps button', { hasText: 'wait' }).last().click();
  await expect.poll(reasons).toEqual(['✗ empty']);
});

const EXERCISE = `
name: an empty JournalNode
exercise: { task: Repair the cluster. }
cluster: quorate/hdfs-ha-tuned
timeline:
  - { host: m3, run: hdfs --daemon stop journalnode; mv /root/hdfs/journalnode/main /tmp }
  - { host: m3, run: hdfs --daemon start journalnode }
  - { as: fix, host: m3, run: mv /tmp/main /root/hdfs/journalnode }
eventually: { cluster: whole }
`;

test('an exercise does not give its defect away', async () => {
  const engine = openEngine();
  await engine.open({ 'a.yaml': EXERCISE });
  const { lab } = await LabClient.at(engine, { scenario: 0 });
  onTestFinished(() => lab.close());
  expect(JSON.stringify(await lab.chart())).not.toContain('not formatted');
});
