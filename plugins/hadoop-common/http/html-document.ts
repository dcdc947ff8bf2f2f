/** The layout of the HTML pages. Unlike Hadoop's, they have no scripts or images. */

import { escapeMarkup } from './web-page.ts';

const STYLE = `body { font: 14px/1.5 sans-serif; color: #222; margin: 0 auto; max-width: 70em; padding: 0 1em 2em }
nav { background: #3a5f7d; margin: 0 -1em; padding: .6em 1em }
nav a { color: #fff; margin-right: 1.5em; text-decoration: none }
h1 { font-size: 1.6em } h1 small { color: #666; font-weight: normal } h2 { font-size: 1.2em; margin-top: 1.8em }
div { overflow-x: auto } table { border-collapse: collapse }
th, td { border: 1px solid #ccc; padding: .2em .7em; text-align: left; vertical-align: top }
th { background: #f3f5f7 }`;

export interface Link {
  readonly text: string;
  readonly path: string;
}

/** @param body HTML, which is not escaped */
export function htmlDocument(title: string, links: readonly Link[], body: string): string {
  const menu = links.map(({ text, path }) => `<a href="${path}">${escapeMarkup(text)}</a>`);
  const nav = links.length > 0 ? `<nav>\n${menu.join('\n')}\n</nav>\n` : '';

  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escapeMarkup(title)}</title>
<style>
${STYLE}
</style>
</head>
<body>
${nav}${body}</body>
</html>
`;
}

/** @param rows HTML, which is not escaped */
export function htmlTable(title: string, rows: string): string {
  return `<h2>${escapeMarkup(title)}</h2>\n<div><table>\n${rows}</table></div>\n`;
}
