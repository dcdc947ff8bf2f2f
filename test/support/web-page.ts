/** Reads the data that is embedded in an HTML page. */

import { gunzipSync } from 'node:zlib';
import type { PageData } from '../../report/web/embedded.ts';

export function embeddedIn(html: string): PageData {
  const [, packed = ''] = /<script id="quorate"[^>]*>([^<]*)<\/script>/.exec(html) ?? [];
  return JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString()) as PageData;
}
