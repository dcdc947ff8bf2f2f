/** The page has no packages, so it refuses `jq`. The other tools work. */

import { expect, onTestFinished, test } from 'vitest';
import { NO_BROWSER, openWithEngine, startBrowser } from '../browser.ts';

const SCENARIO = `
cluster: { hosts: [m1] }
timeline:
  - { host: m1, run: 'echo 1 + 1 | gzip | zcat | bc', expect: '2' }
  - { host: m1, run: jq -n 1 }
`;

/** The engine that `openWithEngine` defines in the page. */
declare const engine: {
  open(files: object): Promise<{ problems: unknown[] }>;
  run(request: object): Promise<{ text: string }>;
};

test.skipIf(NO_BROWSER)(`a browser refuses jq${NO_BROWSER}`, async () => {
  const browser = await startBrowser();
  onTestFinished(() => browser.close());
  const page = await openWithEngine(browser);

  const report = await page.evaluate(async (text) => {
    const { problems } = await engine.open({ 'jq.yaml': text });
    if (problems.length > 0) return JSON.stringify(problems);
    return (await engine.run({ scenario: 0 })).text;
  }, SCENARIO);
  expect(report).toContain('jq: not modelled: this program in a browser');
});
