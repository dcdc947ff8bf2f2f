/** Maps each `--reporter` name to its document renderer. */

import type { RenderOptions, ReportDocument } from './document.ts';
import { renderHtml } from './html.ts';
import { renderJunit } from './junit.ts';
import { renderMarkdown } from './markdown.ts';
import { renderTerminal } from './terminal.ts';

export type Renderer = (report: ReportDocument, options: RenderOptions) => string | Promise<string>;

export const RENDERERS: ReadonlyMap<string, Renderer> = new Map(
  Object.entries({
    pretty: renderTerminal,
    json: renderJson,
    junit: renderJunit,
    markdown: renderMarkdown,
    html: renderHtml,
  }),
);

function renderJson({ json }: ReportDocument, { version }: RenderOptions): string {
  const { schema, data, keepsUndefined } = json;
  const replacer = (_key: string, value: unknown) => (keepsUndefined ? (value ?? null) : value);
  return `${JSON.stringify({ schema, quorate: version, ...data }, replacer, 2)}\n`;
}
