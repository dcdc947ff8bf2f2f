/**
 * The only script that a page has in plain text. It unpacks the others in their order, which starts the app last. If
 * the browser is too old or blocks scripts, the static content stays.
 */

import { unpack } from './unpack.ts';

async function start(): Promise<void> {
  const scripts = [...document.querySelectorAll<HTMLScriptElement>('script[data-type]')];
  const texts = await Promise.all(
    scripts.map(({ text, dataset }) => unpack(text, dataset.encoding)),
  );
  for (const [at, script] of scripts.entries()) {
    const element = elementFor(script.dataset.type!, texts[at]!);
    element.id = script.id;
    script.replaceWith(element);
  }
}

function elementFor(type: string, text: string): HTMLElement {
  if (type === 'text/css')
    return Object.assign(document.createElement('style'), { textContent: text });

  const script = document.createElement('script');
  if (type !== 'text/javascript') return Object.assign(script, { type, text });
  // The page's policy allows blobs, but no further inline scripts.
  return Object.assign(script, { src: URL.createObjectURL(new Blob([text], { type })) });
}

void start();
