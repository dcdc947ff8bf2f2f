/** Replaces each page among the outputs by the texts that a browser shows on its screens. */

import { setTimeout } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import type { Browser } from '../../test/ui/browser.ts';
import { type Outputs, withoutMachine } from './invoke.ts';

const MAX_SCREENS = 4;
/** A screen counts as finished when its text has stayed the same for this long. */
const SETTLED_MS = 2_000;
const BUSY = /^Starting the engine …$/m;

export async function renderPages({ code, texts }: Outputs, browser?: Browser): Promise<Outputs> {
  const rendered: Record<string, string> = {};
  for (const [name, text] of Object.entries(texts)) {
    if (!name.endsWith('.html')) rendered[name] = text;
    else if (browser) Object.assign(rendered, await screensOf(await browser.open(text), name));
  }
  return { code, texts: rendered };
}

/** Follows the links within the page, breadth first. */
async function screensOf(page: Page, name: string): Promise<Record<string, string>> {
  const screens: Record<string, string> = {};
  const fragments = new Set(['#/']);
  const address = page.url().split('#')[0];
  for (const fragment of fragments) {
    await page.goto(address + fragment);
    screens[name + fragment] = withoutMachine(await settledText(page));
    for (const link of await page.locator('a[href^="#/"]').all()) {
      if (fragments.size < MAX_SCREENS) fragments.add((await link.getAttribute('href'))!);
    }
  }
  await page.close();
  return screens;
}

async function settledText(page: Page, previous?: string): Promise<string> {
  const text = await page.innerText('body');
  if (text === previous && !BUSY.test(text)) return text;
  await setTimeout(SETTLED_MS);
  return settledText(page, text);
}
