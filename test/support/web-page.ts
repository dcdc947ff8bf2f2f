/** Reads what a page has in its HTML, as its own script does. */

import { gunzipSync } from 'node:zlib';
import { FROM_DENSE_TEXT } from '../../core/report/web/dense-text.ts';
import type { Embedded } from '../../core/report/web/embedded.ts';

export function embeddedIn(html: string): Embedded {
  const [, packed = ''] = /<script id="quorate"[^>]*>([^<]*)<\/script>/.exec(html) ?? [];
  return JSON.parse(gunzipSync(fromDenseText(packed)).toString()) as Embedded;
}

export const fromDenseText = new Function(`return ${FROM_DENSE_TEXT}`)() as (
  text: string,
) => Uint8Array;
