/** Every entry point applies the settings of a project from `quorate init`, and gives the same verdicts and traces. */

import { once } from 'node:events';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { DecidingSettings } from '../../core/scenario/deciding-settings.ts';
import type { DecidingKey } from '../../features/config/keys.ts';
import { playAll } from '../../features/test-api/index.ts';
import type { JsonReport } from '../../report/reporters/json.ts';
import { start } from '../support/cli.ts';
import { tempProject } from '../support/temp-project.ts';
import { useDefaultTiming } from '../support/timing.ts';
import { embeddedIn } from '../support/web-page.ts';
import { NO_BROWSER, startBrowser } from './browser.ts';

// Runs in this process are compared with those of another, which has the defaults.
useDefaultTiming();

/** Each scenario passes with `--no-config --no-strict`, and fails only through the setting that it is named after. */
const FAILING: Record<keyof DecidingSettings, { readonly by: string; readonly steps: string }> = {
  // Only a replay shows that the job goes on to reboot the host.
  isStrict: {
    by: 'strict',
    steps: 'timeline: [{ host: m1, run: "(sleep 90; reboot) &" }, { wait: 1s }]',
  },
  uptime: {
    by: 'expectation',
    steps: 'timeline: [{ host: m1, run: uptime -p, expect: up 0 minutes }]',
  },
  // The admin server is off by default since ZooKeeper 3.10.
  software: {
    by: 'expectation',
    steps: 'timeline: [{ host: m1, run: curl m1:8080/commands/ruok }]',
  },
  maxTime: { by: 'kernel/too-long', steps: 'timeline: [{ wait: 6m }, { host: m1, run: "true" }]' },
  seeds: {
    by: 'over-seeds',
    steps: `timeline:
  - { fault: kill, process: leader QuorumPeerMain }
  - { expect: { cluster: led }, within: 20s }
over-seeds: [{ measure: zookeeper.without-leader, most: at most 1ms }]`,
  },
};

/** What the test adds to the configuration file of `init`. */
const CONFIGURED: Record<DecidingKey, string | undefined> = {
  strictLevel: undefined,
  uptime: '1m..10m',
  strict: 'true',
  seed: '9',
  seeds: '2..3',
  software: 'zookeeper=3.10.0',
  maxTime: '5m',
};

/** It passes only because `-u` accepts any output. */
const UPDATED = `cluster: { hosts: [m1] }
timeline:
  - transcript: |
      root@m1:~# echo new
      old
`;

async function initProject() {
  const project = tempProject();
  await project.run('init --cluster zookeeper');
  const added = Object.entries(CONFIGURED).flatMap(([key, value]) =>
    value ? `${key}: ${value}\n` : [],
  );
  project.write('quorate.config.yaml', project.read('quorate.config.yaml') + added.join(''));
  for (const [setting, { steps }] of Object.entries(FAILING))
    project.write(`${setting}.yaml`, `cluster: ./cluster.yaml\n${steps}\n`);
  project.write('skipped.yaml', `skip: broken\ncluster: ./cluster.yaml\n${FAILING.uptime.steps}\n`);
  const resultsOf = async (line: string) =>
    (JSON.parse((await project.run(`${line} --reporter json`)).stdout) as JsonReport).scenarios;
  return { ...project, resultsOf };
}

type Result = Pick<
  ScenarioResult,
  'file' | 'seed' | 'passed' | 'failure' | 'skipped' | 'traceHash'
>;

function describeRun({ file, seed, passed, failure, skipped, traceHash }: Result): string {
  const failed = failure?.isUnknown ? 'UNKNOWN' : 'FAIL';
  const verdict = skipped ? 'SKIP' : passed ? 'PASS' : failed;
  return `${file} ${verdict} seed ${seed} ${traceHash.slice(0, 12)}`.trim();
}

/** Clicks "Run these scenarios", and opens each of the runs. */
async function rerunIn(page: Page, runs: readonly Result[]): Promise<string[]> {
  const button = page.getByRole('button', { name: /^Run th/ });
  await button.click();
  await page.locator('.progress').waitFor();
  await button.waitFor();
  expect(await page.locator('.problem').allTextContents()).toEqual([]);
  const shown: string[] = [];
  for (const { file, seed } of runs) {
    await page.evaluate(`location.hash = '#/run/${file}?seed=${seed}'`);
    const place = page.locator('.place', { hasText: new RegExp(`^${file}.* seed ${seed}\\b`) });
    const [, hash = ''] = /trace (\w+)/.exec((await place.textContent())!) ?? [];
    const verdict = await page.locator('.title .badge').textContent();
    shown.push(`${file} ${verdict} seed ${seed} ${hash}`.trim());
  }
  return shown;
}

test.skipIf(NO_BROWSER)(
  `\`run\`, shards, \`play\`, \`ui\` and a report agree${NO_BROWSER}`,
  async () => {
    const { root, run, read, resultsOf } = await initProject();
    const plain = await resultsOf('run --no-config --no-strict');
    expect(plain.filter(({ passed }) => !passed).map(describeRun)).toEqual([]);
    const runs = await resultsOf('run --reporter html=report.html');
    const kinds = runs.flatMap(({ file, failure }) => (failure ? [[file, failure.kind]] : []));
    expect(Object.fromEntries(kinds)).toEqual(
      Object.fromEntries(Object.entries(FAILING).map(([name, { by }]) => [`${name}.yaml`, by])),
    );
    const expected = runs.map(describeRun);

    for (const shard of [1, 2]) await run(`run --shard ${shard}/2 --reporter blob=r/${shard}.json`);
    expect.soft((await resultsOf('merge-reports r')).map(describeRun)).toEqual(expected);

    for (const { file } of plain) {
      const own = runs.filter((one) => one.file === file);
      const played = await playAll(file, { folder: root });
      const decisive = own.find(({ passed }) => !passed) ?? own[0]!;
      expect.soft(played.map(({ result }) => describeRun(result))).toEqual([describeRun(decisive)]);
    }

    const browser = await startBrowser();
    onTestFinished(() => browser.close());
    expect.soft(await rerunIn(await browser.open(read('report.html')), runs)).toEqual(expected);

    await run('ui --export site');
    expect
      .soft(embeddedIn(read('site/index.html')).settings)
      .toEqual(embeddedIn(read('report.html')).settings);

    const { child } = start(['ui'], {}, root);
    onTestFinished(() => void child.kill());
    let printed = '';
    while (!printed.includes('Ctrl-C')) printed += (await once(child.stdout!, 'data'))[0];
    const page = await browser.context.newPage();
    const link = /http:\S+/.exec(printed)![0];
    // Opened without a seed, a scenario shows the run that fails.
    await page.goto(`${link}#/run/seeds.yaml`);
    expect.soft(await page.locator('.title .badge').textContent()).toBe('FAIL');
    await page.getByRole('link', { name: 'All scenarios' }).click();
    expect.soft(await rerunIn(page, runs)).toEqual(expected);
  },
);

test('a merged HTML report keeps the cells of a matrix apart', async () => {
  const { run } = tempProject({
    'm.yaml':
      'cluster: { hosts: [m1] }\nmatrix: { n: [1, 2] }\ntimeline: [{ wait: "${{ matrix.n }}s" }]\n',
  });
  await run('run --reporter blob=r/1.json');
  const { runs } = embeddedIn((await run('merge-reports r --reporter html')).stdout);
  expect(runs?.map(({ index }) => index)).toEqual([0, 1]);
});

test.skipIf(NO_BROWSER)(
  `a rerun that cannot repeat a report leaves its verdict, and says so${NO_BROWSER}`,
  async () => {
    const { run } = tempProject({
      'updated.yaml': UPDATED,
      'other.yaml': 'skip: later\ncluster: { hosts: [m1] }\ntimeline: [{ wait: 1s }]\n',
    });
    const browser = await startBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.open((await run('run -u --reporter html')).stdout);
    await page.getByRole('button', { name: /^Run th/ }).click();
    await page.getByText('updated.yaml: The replay differs').waitFor();
    expect(await page.locator('.badge').allTextContents()).toEqual(['SKIP', 'PASS']);
    await page.getByRole('link', { name: 'other' }).click();
    await page.getByText('later').waitFor();
    expect(await page.getByRole('tab').count()).toBe(0);
  },
);

test.skipIf(NO_BROWSER)(
  `a page shows what would settle a doubt, and each waiver${NO_BROWSER}`,
  async () => {
    const unchecked = 'cluster: { hosts: [m1] }\ntimeline: [{ wait: 1s }]\n';
    const { run } = tempProject({
      'doubted.yaml': unchecked,
      'waived.yaml': `${unchecked}without: [{ warning: check/no-checks, because: it only idles }]\n`,
    });
    const browser = await startBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.open((await run('run --reporter html')).stdout);
    const badges = () => page.locator('.badge').allTextContents();

    await page.getByRole('heading', { name: '1 of 2 runs not proved' }).waitFor();
    await page.getByText('after the fault, or').waitFor();
    expect(await badges()).toEqual(['UNKNOWN', 'PASS, 1 waived']);

    await page.getByRole('button', { name: '中文' }).click();
    await page.getByText('2 次运行中有 1 次未能证实').waitFor();
    expect(await badges()).toEqual(['未能证实', '通过，已豁免 1 项']);

    await page.evaluate("location.hash = '#/run/waived.yaml'");
    await page.locator('.summary').getByText('it only idles').waitFor();
  },
);
