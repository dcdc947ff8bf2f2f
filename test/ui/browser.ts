/** Starts Chromium on a page of its own: `QUORATE_BROWSER`, or `chromium` on the PATH. */

import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BrowserContext, chromium, type Page } from 'playwright-core';
import { buildEngineScript } from '../../report/web/engine.ts';
import type { UserPlugins } from '../../report/web/own-plugins.ts';

const QUIET = [
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Undefined where no browser is installed. */
function browserPath(): string | undefined {
  const { QUORATE_BROWSER, PATH = '' } = process.env;
  const found = PATH.split(delimiter).map((folder) => join(folder, 'chromium'));
  return [QUORATE_BROWSER ?? '', ...found].find((path) => path !== '' && existsSync(path));
}

/** For names of tests that are skipped; empty if there is a browser. */
export const NO_BROWSER = browserPath() ? '' : ' (no Chromium: install it, or set QUORATE_BROWSER)';

/** The limit of each wait. It is below the test's, so that a failure names what was awaited. */
const PATIENCE_MS = 100_000;

export interface Browser {
  readonly context: BrowserContext;
  /** Opens HTML as people do by double click: from a file. */
  open(html: string): Promise<Page>;
  close(): Promise<void>;
}

export async function startBrowser(): Promise<Browser> {
  const executablePath = browserPath();
  if (!executablePath) throw new Error(NO_BROWSER);
  const folder = await mkdtemp(join(tmpdir(), 'quorate-ui-'));
  const context = await chromium.launchPersistentContext(join(folder, 'profile'), {
    executablePath,
    args: QUIET,
    timeout: PATIENCE_MS,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  let pages = 0;
  return {
    context,
    async open(html) {
      const file = join(folder, `page-${++pages}.html`);
      await writeFile(file, html);
      const page = await context.newPage();
      await page.goto(pathToFileURL(file).href);
      return page;
    },
    async close() {
      await context.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** A blank page whose global `engine` is the built engine in a worker. */
export async function openWithEngine(browser: Browser, own?: UserPlugins): Promise<Page> {
  const comlink = await readFile('node_modules/comlink/dist/umd/comlink.min.js', 'utf8');
  const page = await browser.open('<!doctype html><title>engine</title>');
  await page.addScriptTag({ content: comlink });
  const source = await buildEngineScript(undefined, own);
  await page.evaluate((text) => {
    const url = URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
    const scope = globalThis as unknown as Record<string, unknown>;
    const { wrap } = scope.Comlink as { wrap(worker: unknown): unknown };
    const { Worker } = scope as unknown as { Worker: new (url: string) => unknown };
    scope.engine = wrap(new Worker(url));
  }, source);
  return page;
}
