/** Every fact of the short screen is in the full report, in JUnit, in JSON and on the page. */

import { readFileSync } from 'node:fs';
import { parseXml } from '@rgrove/parse-xml';
import { afterAll, expect, test } from 'vitest';
import type { JsonFact } from '../../../report/failure/json.ts';
import type { JsonReport } from '../../../report/reporters/json.ts';
import { project } from '../../features/assess/project.ts';
import { NO_BROWSER, startBrowser } from '../../ui/browser.ts';

const LABEL_COLUMNS = 13;
const browser = NO_BROWSER ? undefined : await startBrowser();
afterAll(() => browser?.close());

const fixture = (name: string) => readFileSync(`test/fixtures/failures/${name}.yaml`, 'utf8');
const plain = (text: string) => text.replace(/[\s`]+/g, ' ');

/** The texts of the screen's labelled lines, without their times and places, and split where they were cut. */
function factsOn(output: string): string[] {
  const lines = output.slice(output.indexOf(' FAIL ')).split('\n');
  const from = lines.findIndex((line) => line.includes('^^^')) + 2;
  return lines
    .slice(
      from,
      lines.findIndex((line) => line.includes('npx quorate')),
    )
    .map((line) =>
      line.slice(LABEL_COLUMNS).replace(/^(→ )?(\d+\.\d{3} s (?!in ))?| {3}line \d+$/g, ''),
    )
    .flatMap((line) => line.split('…'))
    .map((part) => plain(part).trim())
    .filter(Boolean);
}

test.each([
  ['unformatted-journal', 'JournalNode on m3 is not formatted'],
  ['power-cut', 'discards unsynced data in blk_'],
  ['longest-gap', 'its ZooKeeper session expires'],
  ['cut-off-leader', 'needs 2 of 3 votes'],
])('all reports of %s have the facts of its screen, and each once', async (name, decisive) => {
  const here = project({ 's.yaml': fixture(name), 'cluster.yaml': fixture('cluster') });
  const run = async (...flags: string[]) => (await here.run('run', 's.yaml', ...flags)).stdout;
  const facts = factsOn(await run());
  expect(facts.join('\n')).toContain(decisive);

  const { scenarios }: JsonReport = JSON.parse(await run('--reporter', 'json'));
  const listed = Object.values(scenarios[0]!.failure!.report!)
    .flat()
    .flatMap((fact): JsonFact[] => [fact, ...(fact.effects ?? [])])
    .map(({ atMs, text, note = '' }) => `${atMs} ${text} ${note}`);
  expect(listed).toEqual([...new Set(listed)]);

  const page = await browser?.open(await run('--reporter', 'html'));
  const reports = {
    verbose: await run('-v'),
    junit: parseXml(await run('--reporter', 'junit')).text,
    json: listed.join('\n'),
    ...(page && { page: (await page.locator('section.failure').textContent())! }),
  };
  for (const [format, text] of Object.entries(reports))
    expect
      .soft(
        facts.filter((fact) => !plain(text).includes(fact)),
        format,
      )
      .toEqual([]);
});
