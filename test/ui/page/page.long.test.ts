/** The page in Chromium, tested through clicks, keys and visible text. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { ScenarioLocation } from '../../../report/web/embedded.ts';
import { buildWebPage } from '../../../report/web/page.ts';
import { collectReferencedFiles, packScenario } from '../../../ui/page/scenario-link.ts';
import { blocksOf } from '../../docs/pages.ts';
import { project } from '../../features/assess/project.ts';
import { type Browser, NO_BROWSER, startBrowser } from '../browser.ts';

const FILES = {
  'zk/cluster.yaml': readFileSync('clusters/zk-ensemble/cluster.yaml', 'utf8'),
  'zk/late.yaml': `
name: a new leader <b>at once</b>
cluster: ./cluster.yaml
start: running
timeline:
  - { let: { old: leader QuorumPeerMain } }
  - { host: m1, run: "zkCli.sh create /motd '<i>hello</i>'" }
  - { fault: power-off, host: old }
  - expect: { count: leader QuorumPeerMain, is: 1 }
    within: 1s
`,
  'zk/missing.yaml': `
name: the third server is missing
exercise:
  task: Three ZooKeeper servers run.
  hints: [Which of the hosts has no QuorumPeerMain?]
  reason: The server on m3 was killed.
  fix: Start it with \`zkServer.sh start\`.
cluster: ./cluster.yaml
timeline:
  - { fault: kill, process: QuorumPeerMain, host: m3 }
  - { as: fix, host: m3, run: zkServer.sh start }
  - { wait: 2s }
eventually: { count: QuorumPeerMain, is: 3 }
`,
};

let browser: Browser;
beforeAll(async () => {
  if (!NO_BROWSER) browser = await startBrowser();
});
// Each page has its workers, which would take time from the next test.
afterEach(() =>
  Promise.all(
    browser?.context
      .pages()
      .slice(1)
      .map((page) => page.close()) ?? [],
  ),
);
afterAll(() => browser?.close());

function open(place?: ScenarioLocation): Promise<Page> {
  const embedded = {
    mode: 'site',
    title: 'ZooKeeper',
    files: FILES,
    runs: [],
    open: place,
  } as const;
  return buildWebPage({ embedded, still: [] }).then((html) => browser.open(html));
}

function terminal(page: Page, host: string) {
  return page.getByRole('region', { name: host, exact: true });
}

/** Waits for a text on a terminal, which has it twice: for the eye, and for screen readers. */
function shown(page: Page, host: string, text: string | RegExp): Promise<void> {
  return terminal(page, host).getByText(text).first().waitFor();
}

async function type(page: Page, host: string, line: string): Promise<void> {
  const hosts = page.getByRole('toolbar', { name: 'Terminals' });
  await hosts.getByRole('button', { name: host }).click();
  await terminal(page, host).getByRole('textbox').focus();
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

/** Of the first terminal that is visible: its width, by that of the letter under the cursor. */
function columnsOf(page: Page): Promise<number> {
  return page.evaluate(`document.querySelector('.xterm-screen').clientWidth /
    document.querySelector('.xterm-cursor').getBoundingClientRect().width`);
}

/** Nothing is cut off on a phone. */
async function fitsPhone(page: Page): Promise<void> {
  const before = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 800 });
  await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))');
  const width = await page.evaluate('document.documentElement.scrollWidth');
  expect(width).toBeLessThanOrEqual(390);
  expect(await page.evaluate('scrollY')).toBe(0);
  await page.setViewportSize(before);
}

describe.skipIf(NO_BROWSER)(`the page${NO_BROWSER}`, () => {
  test('a failed run shows its causes and when the check would have passed, and continues in a lab', async () => {
    const page = await open({ file: 'zk/late.yaml', index: 0 });
    await page.getByRole('heading', { name: 'a new leader <b>at once</b>' }).waitFor();
    await page.getByText('FAIL', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'failed expect' }).waitFor();
    await page.locator('.still-terminal').first().getByText('<i>hello</i>').first().waitFor();

    await page.getByRole('list', { name: 'Legend' }).getByText('causal chain').waitFor();
    const excerpt = page.locator('.excerpt pre');
    expect(await excerpt.evaluate((lines) => lines.scrollWidth - lines.clientWidth)).toBe(0);

    await page.getByRole('button', { name: 'Why did it take so long?' }).click();
    const why = page.getByRole('complementary', { name: 'Why' });
    await why
      .getByText(/looking|leader/)
      .first()
      .waitFor();
    await fitsPhone(page);
    // This moment is after the end of the run that failed.
    await page.getByRole('tab', { name: 'Inspect' }).click();
    await page.getByRole('button', { name: 'motd', exact: true }).waitFor();
    await page.getByRole('button', { name: 'Back to the run' }).click();
    await page.getByRole('tab', { name: 'Source' }).click();
    await page.locator('.source [aria-current]').getByText('count: leader').waitFor();

    // The chart with keys: the second row is the ZooKeeper server of m1.
    await page.getByRole('slider', { name: /^Time\. / }).focus();
    for (const key of ['ArrowDown', 'ArrowDown', 'Home', 'ArrowRight', 'ArrowRight', 'Enter']) {
      await page.keyboard.press(key);
    }
    await why.getByRole('heading', { name: 'Why?' }).waitFor();
    await why.getByText('QuorumPeerMain starts').waitFor();

    await page.getByRole('link', { name: 'before the failed step' }).click();
    await page.getByRole('heading', { name: /Tasks 0 of 1 done/ }).waitFor();
    await page.getByRole('spinbutton', { name: 'Seconds to wait' }).fill('30');
    await page.getByRole('button', { name: 'Wait' }).click();
    await page.getByRole('heading', { name: /Tasks 1 of 1 done/ }).waitFor();
    await fitsPhone(page);
  });

  test('a lab supports commands, fault buttons, undo, inspection and saving', async () => {
    const page = await open({ file: 'zk/cluster.yaml', index: 0 });
    await shown(page, 'm1', 'root@m1:~#');
    await type(page, 'm2', 'zkCli.sh create /motd hello');
    await shown(page, 'm2', 'Created /motd');
    expect(await columnsOf(page)).toBeGreaterThanOrEqual(80);
    await page.keyboard.press('Tab');
    await terminal(page, 'm2').locator(':focus').waitFor({ state: 'detached' });

    await page
      .getByRole('combobox', { name: 'Target of the buttons' })
      .selectOption('m3 QuorumPeerMain');
    await page.getByRole('button', { name: 'Kill' }).click();
    await type(page, 'm3', 'jps');
    await shown(page, 'm3', /^\d+ Jps/);
    const done = page.getByRole('navigation', { name: 'Steps' }).getByRole('listitem');
    // The screen shows the output before the step has ended.
    await done.nth(2).waitFor();
    expect(await done.count()).toBe(3);
    await page.getByRole('button', { name: 'm3 QuorumPeerMain: not running' }).waitFor();
    await page.getByRole('button', { name: 'Undo' }).click();
    await done.nth(2).waitFor({ state: 'detached' });

    // Years: the quiet cluster must hear Ctrl-C.
    await type(page, 'm1', 'sleep 100000000');
    await page.getByText('running …').waitFor();
    await page.keyboard.press('Control+c');
    await shown(page, 'm1', /undone/);

    await page.getByRole('tab', { name: 'Inspect' }).click();
    await page.getByRole('button', { name: 'motd', exact: true }).click();
    await page.getByRole('region', { name: '/motd' }).getByText('hello').waitFor();

    await page.getByRole('button', { name: 'Save as YAML' }).click();
    await page.getByRole('dialog').getByText('run: zkCli.sh create /motd hello').waitFor();
  });

  test('an election is animated, a divider is dragged, and a phone keeps the prompt in view', async () => {
    const page = await open({ file: 'zk/cluster.yaml', index: 0 });
    await page.getByRole('button', { name: 'm2 QuorumPeerMain: leader' }).waitFor();
    await type(page, 'm1', ':cut m2 from rest\r:wait 15s');
    await page.getByRole('img', { name: 'm1 – m2: cut' }).waitFor();
    await page.getByRole('button', { name: 'm3 QuorumPeerMain: leader' }).waitFor();
    await page.getByRole('button', { name: 'Play' }).click();
    await page.locator('.wires .label').getByText('vote for m3').first().waitFor();
    await page.getByRole('button', { name: 'Pause' }).click();

    const before = await columnsOf(page);
    const grip = (await page.getByRole('separator').first().boundingBox())!;
    await page.mouse.move(grip.x + 4, grip.y + 100);
    await page.mouse.down();
    await page.mouse.move(grip.x - 100, grip.y + 100);
    await page.mouse.up();
    await expect.poll(() => columnsOf(page), { timeout: 60_000 }).toBeGreaterThan(before + 10);

    await page.setViewportSize({ width: 390, height: 420 });
    await page.getByRole('tab', { name: 'Help' }).waitFor();
    await type(page, 'm1', 'cat /etc/passwd /etc/hosts /etc/profile /etc/hosts; echo "e"nd');
    await shown(page, 'm1', /^end/);
    // The terminal replaces the element of the cursor whenever it draws.
    const bottom = async () => {
      const cursor = await page.locator('.xterm-cursor').boundingBox();
      return cursor ? cursor.y + cursor.height : Infinity;
    };
    await expect.poll(bottom, { timeout: 60_000 }).toBeLessThanOrEqual(420);
    expect(await page.evaluate('document.documentElement.scrollHeight')).toBeLessThanOrEqual(420);
  });

  test("a user's role has its lock in the picture, and its web page runs no script", async () => {
    const files = { 'shop.yaml': 'plugins: [./shop.ts]\nhosts: { s1: { roles: Shop } }\n' };
    const ownPlugins = new Map([['shop.ts', resolve('test/fixtures/plugins/shop.ts')]]);
    const embedded = { mode: 'site', title: 'Shop', files, runs: [] } as const;
    const page = await browser.open(
      await buildWebPage({ embedded, ownPlugins, plugins: ['linux'], still: [] }),
    );
    await page.getByRole('link', { name: 'shop' }).click();
    await page.getByRole('button', { name: 's1 Shop: open, holds the lock /till' }).waitFor();
    await page.getByRole('tab', { name: 'Web pages' }).click();
    const frame = page.frameLocator('iframe');
    await frame.getByRole('button', { name: 'Buy' }).click();
    expect(await frame.locator('body').textContent()).not.toContain('script ran');
    await frame.getByRole('link', { name: 'More' }).click();
    await frame.getByRole('heading', { name: 'GET /more' }).waitFor();
  });

  test('a report replays a plugin that the cluster names by its absolute path', async () => {
    const cluster = {
      plugins: [resolve('test/fixtures/plugins/shop.ts')],
      hosts: { s1: { roles: 'Shop' } },
    };
    const scenario = { name: 'shop', cluster, timeline: [{ wait: '1s' }] };
    const here = project({ 'shop.yaml': JSON.stringify(scenario) });
    await here.run('run', 'shop.yaml', '--reporter', 'html=report.html');
    const page = await browser.open(here.read('report.html'));
    await page.getByRole('tab', { name: 'Web pages' }).click();
    await page.frameLocator('iframe').getByRole('button', { name: 'Buy' }).waitFor();
  });

  test("a report's Calls view leads from the failure to the line of the plugin", async () => {
    const files = Object.fromEntries(
      blocksOf('docs/reference/plugin-howto.md').flatMap((block) =>
        block.kind === 'file' ? [[block.name, block.text]] : [],
      ),
    );
    const here = project({
      'mirror.yaml': files['mirror.yaml']!.replace('./mirror.ts', './src/mirror.ts'),
      'src/mirror.ts': `${files['mirror.ts']}// password=Zq-in-the-source\n`,
    });
    await browser.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await here.run('run', 'mirror.yaml', '--reporter', 'html=report.html');
    const page = await browser.open(here.read('report.html'));
    await page.getByRole('tab', { name: 'Calls' }).click();
    const diagram = page.getByRole('listbox');
    const row = (name: RegExp) => diagram.getByRole('option', { name });
    await row(/failure: the check failed/).waitFor();
    await row(/b2 Backup: starts with 0 entries/).waitFor();

    await row(/b2 Backup: empty/)
      .last()
      .click();
    await page.locator('.source [aria-current]').getByText("'empty'").waitFor();
    await diagram.press('End');
    await diagram.press('Shift+N');
    await page
      .getByRole('region', { name: 'Selected row' })
      .getByText('expected entry 1,')
      .waitFor();
    await page.locator('.source [aria-current]').getByText('backup.append(next)').waitFor();
    expect(await page.locator('.source pre').textContent()).toMatch(/password=…+\n$/);
    await diagram.press('Space');
    await row(/p1 Primary → b2 Backup: append \d+ expected entry 1/)
      .nth(1)
      .waitFor();
    await page.getByRole('slider', { name: 'Position' }).press('Home');
    await row(/p1 Primary: starting/).waitFor();

    await page.getByRole('button', { name: /expect: role: Backup/ }).click();
    await diagram.locator('.in-step').getByText('expect: role: Backup').waitFor();
    expect(await diagram.locator('.in-step.is-fault').count()).toBe(0);

    await page.getByRole('combobox', { name: 'Host' }).selectOption('b1');
    await page.getByRole('checkbox', { name: 'periodic' }).check();
    await row(/p1 Primary → b1 Backup: append ×/)
      .first()
      .waitFor();
    await page.getByRole('button', { name: 'Copy as Mermaid' }).click();
    await page.getByRole('button', { name: 'Copied' }).waitFor();
    const mermaid = await page.evaluate<string>('navigator.clipboard.readText()');
    expect(mermaid).toContain('participant P2 as b1 Backup');
    expect(mermaid).not.toContain('b2 Backup');
    await page.getByRole('searchbox', { name: 'Path' }).fill('/none');
    await page.getByText('No calls match').waitFor();

    await page.getByRole('button', { name: /append.*: expected entry 1.* times since/ }).click();
    await diagram.getByRole('option', { name: /expected entry 1/, selected: true }).waitFor();

    await page.getByRole('tab', { name: 'Console' }).click();
    await page
      .getByRole('list', { name: 'Console' })
      .getByRole('button', { name: /^src\/mirror.ts:/ })
      .last()
      .click();
    await page.locator('.source [aria-current]').getByText('console.log').waitFor();
    await fitsPhone(page);
  });

  test('a shared link opens a scenario on a page that does not have it', async () => {
    const page = await open();
    const [, , text] = Object.values(FILES);
    const files = { ...FILES, 'sent/new.yaml': text!.replace('./cluster', '../zk/cluster') };
    const carried = collectReferencedFiles('sent/new.yaml', files);
    const packed = await packScenario({
      files: carried,
      open: { file: 'sent/new.yaml', index: 0 },
    });
    await page.goto(`${page.url()}#/carried/${packed}`);
    await page.getByText('Three ZooKeeper servers run.').first().waitFor();
    expect(page.url()).toContain('#/lab/sent/new.yaml');
    await shown(page, 'm1', 'root@m1:~#');
  });

  test('a change of the URL while the page loads is followed', async () => {
    const page = await browser.context.newPage();
    await page.addInitScript(`new MutationObserver((changes, observer) => {
      if (!document.querySelector('#app > *')) return;
      observer.disconnect();
      location.hash = '#/lab/zk/cluster.yaml';
    }).observe(document, { childList: true, subtree: true })`);
    const first = await open();
    await page.goto(first.url());
    await shown(page, 'm1', 'root@m1:~#');
  });

  test('the goals of an exercise are ticked, and scenarios run with many seeds', async () => {
    const page = await open();
    await page.getByRole('link', { name: 'Three ZooKeeper servers run.' }).click();
    await page.getByRole('button', { name: 'Show a hint' }).click();
    await page.getByText('Which of the hosts').waitFor();
    await page.getByRole('button', { name: 'Show the reason' }).waitFor();
    await type(page, 'm3', 'zkServer.sh start');
    await page.getByRole('img', { name: 'done' }).waitFor();

    await page.getByRole('link', { name: 'All scenarios' }).click();
    expect(await page.locator('.entry .result .button').first().textContent()).toBe('Run');
    const seeds = page.getByRole('spinbutton', { name: 'Repetitions' });
    await seeds.fill('2');
    await seeds.press('Backspace');
    await seeds.press('3');
    await page.getByRole('button', { name: 'Run this scenario' }).click();
    await page.getByText('3 of 3 seeds failed').waitFor();
    await fitsPhone(page);
    await page
      .getByRole('row', { name: /zookeeper.without-leader/ })
      .getByRole('link')
      .last()
      .click();
    await page.getByText(/late.yaml:2 · seed \d · trace [\da-f]{12}/).waitFor();
  });
});
