/** Renders a document as one HTML file that embeds the simulator. Clicking a field replays its scenario, if any. */

import { dirname, relative, sep } from 'node:path';
import { groupBy } from '../../core/base/util/lists.ts';
import { humanDuration } from '../text/units.ts';
import { element, serializeXml, type XmlElement } from '../text/xml.ts';
import { buildWebPage, renderHtmlPage } from '../web/page.ts';
import {
  type Block,
  type Edit,
  type Field,
  type Panel,
  type RenderOptions,
  type ReportDocument,
  type Score,
  type Section,
  STATUS_MARKS,
  type Table,
  type TimeBreakdown,
} from './document.ts';
import { HTML_ASSETS } from './html-assets.ts';
import { capitalized, placeholderMark, singleLineValue } from './wording.ts';

type Child = XmlElement | string;

/** Bars are capped at this multiple of the limit, so that values near the limit stay distinguishable. */
const MAX_TIMES_LIMIT = 3;
/** How many colours the style sheet has for the parts of a bar. */
const PART_COLOURS = 6;

export async function renderHtml(
  document: ReportDocument,
  options: RenderOptions,
): Promise<string> {
  const { command, path, name, status, verdict, sections } = document;
  const title = `${STATUS_MARKS[status]} ${name}: ${verdict.replaceAll('`', '')}`;
  const method = document.hasRealProcesses ? 'Tested with real processes' : 'Simulated';
  const directory = dirname(options.file ?? '.');
  const origin = `${method} by Quorate ${options.version}: \`quorate ${command} ${path}\``;
  const replays = await document.replays();
  const body = [
    header(document, replays !== undefined),
    ...sections.map((section) => sectionOf(section, directory)),
    tag('footer', '', ...withCodeSpans(origin)),
  ];
  const still = [tag('article', 'report', ...body)];
  if (!replays) return renderHtmlPage(title, { still, assets: HTML_ASSETS });

  const { isReduced } = replays;
  const files = Object.fromEntries(replays.files);
  const embedded = { mode: 'site', title, files, isReduced, runs: [], hasFrontPage: true } as const;
  return buildWebPage({ ...replays, embedded, still, assets: HTML_ASSETS });
}

function header(
  { name, status, verdict, scope, scores }: ReportDocument,
  hasReplays: boolean,
): XmlElement {
  const hint = hasReplays ? [tag('span', 'hint', ' Click a figure to replay its run.')] : [];
  const headings = [
    tag('h1', '', tag('span', `status is-${status}`, status.toUpperCase()), ' ', name),
    tag('p', 'verdict', ...withCodeSpans(`${capitalized(verdict)}.`)),
    tag('p', 'scope', ...withCodeSpans(scope), ...hint),
  ];
  return tag('header', '', tag('div', '', ...headings), tag('div', 'scores', ...scores.map(gauge)));
}

function gauge({ label, value, total }: Score): XmlElement {
  const attributes = {
    class: value === total ? 'gauge is-full' : 'gauge',
    style: `--share: ${percent(value / total)}`,
  };
  const ring = element('div', attributes, tag('b', '', `${value}`), ` of ${total}`);
  return tag('div', '', ring, label);
}

/** @param directory the report's own directory, from which its links start */
function sectionOf({ title, blocks, kind }: Section, directory: string): XmlElement {
  const body = tag(
    'div',
    `blocks ${kind}-blocks`,
    ...blocks.map((block) => htmlOf(block, directory)),
  );
  return kind === 'appendix'
    ? tag('details', '', tag('summary', '', title), body)
    : tag('section', '', tag('h2', '', title), body);
}

function htmlOf(block: Block, directory: string): XmlElement {
  if ('text' in block) return tag('p', '', ...withCodeSpans(block.text));
  if ('list' in block)
    return tag('ul', '', ...block.list.map((item) => tag('li', '', ...withCodeSpans(item))));
  if ('quote' in block) {
    const text = tag('pre', '', block.quote.join('\n'));
    return block.picture ? tag('div', '', block.picture, text) : text;
  }
  if ('pairs' in block) {
    const items = block.pairs.flatMap(([label, text]) => [
      tag('dt', '', label),
      tag('dd', '', ...withCodeSpans(text)),
    ]);
    return tag('dl', '', ...items);
  }
  if ('heading' in block) return panel(block, directory);
  if ('parts' in block) return stackedBar(block);
  return 'edits' in block ? editsOf(block.edits) : table(block);
}

function panel({ heading, figure, page, blocks }: Panel, directory: string): XmlElement {
  const figures = figure
    ? [tag('div', `figure is-${figure.tone ?? 'plain'}`, replayLink(figure))]
    : [];
  const top = tag('div', 'top', tag('h3', '', ...withCodeSpans(heading)), ...figures);
  const links = page ? [pageLink(page, directory)] : [];
  return tag('div', 'card', top, ...links, ...blocks.map((block) => htmlOf(block, directory)));
}

/** The link is relative, so that it survives when the report and the findings are moved together. */
function pageLink(page: string, directory: string): XmlElement {
  const href = relative(directory, page).split(sep).map(encodeURIComponent).join('/');
  return tag('p', '', element('a', { href }, 'Open the recorded run'));
}

function table({ head, rows }: Table): XmlElement {
  const titles = head.map((title) => element('th', { scope: 'col' }, title));
  const body = rows.map((row) => tag('tr', '', ...row.map(cell)));
  return tag('table', '', tag('thead', '', tag('tr', '', ...titles)), tag('tbody', '', ...body));
}

function cell(field: Field, column: number): XmlElement {
  const { tone = 'plain', note, timesLimit } = field;
  const contents = [replayLink(field), ...(note ? [tag('small', '', ...withCodeSpans(note))] : [])];
  if (column === 0) return element('th', { scope: 'row', class: `is-${tone}` }, '', ...contents);
  if (timesLimit === undefined) return tag('td', `is-${tone}`, ...contents);
  const share = percent(Math.min(1, timesLimit / MAX_TIMES_LIMIT));
  const attributes = {
    class: timesLimit > MAX_TIMES_LIMIT ? 'meter is-cut' : 'meter',
    style: `--share: ${share}; --limit: ${percent(1 / MAX_TIMES_LIMIT)}`,
  };
  return tag('td', `metered is-${tone}`, ...contents, element('div', attributes, ''));
}

function replayLink({ text, scenario }: Field): XmlElement {
  if (scenario === undefined) return tag('span', '', ...withCodeSpans(text));
  const href = `#/run/${scenario.split('/').map(encodeURIComponent).join('/')}`;
  return element('a', { href, title: 'Replay this run' }, text);
}

function stackedBar({ parts }: TimeBreakdown): XmlElement {
  const colour = (at: number) => (parts[at]!.key ? `part-${at % PART_COLOURS}` : 'part-other');
  const segments = parts.map(({ ms, key = '' }, at) =>
    element(
      'div',
      { class: colour(at), style: `flex: ${Math.round(ms)}`, title: `${humanDuration(ms)} ${key}` },
      tag('span', '', key),
    ),
  );

  const legend = parts.flatMap(({ ms, text }, at) => [
    tag('dt', colour(at), humanDuration(ms)),
    tag('dd', '', ...withCodeSpans(text)),
  ]);
  const bar = element('div', { class: 'stack', 'aria-hidden': 'true' }, ...segments);
  return tag('div', 'blocks', bar, tag('dl', 'legend', ...legend));
}

/** Renders one box per file, with a button that copies the changes in that file's format. */
function editsOf(edits: readonly Edit[]): XmlElement {
  const boxes = groupBy(edits, ({ file }) => file).map((fileEdits) => {
    const lines = fileEdits.map((edit) => {
      const { key, before, value } = edit;
      const old = before ? [tag('del', '', singleLineValue(before)), ' → '] : [];
      const change = tag('span', '', ...old, tag('ins', '', singleLineValue(value)));
      return tag('p', '', key + placeholderMark(edit), ' ', change);
    });
    const attributes = { type: 'button', hidden: '', 'data-copy': fileEdits.map(snippet).join('') };
    const top = tag('div', 'top', fileEdits[0]!.file, element('button', attributes, 'Copy'));
    return tag('div', 'edit', top, ...lines);
  });
  return tag('div', 'blocks', ...boxes);
}

function snippet({ file, key, value }: Edit): string {
  const children = [element('name', {}, key), element('value', {}, value)];
  if (file.endsWith('.xml')) return serializeXml(element('property', {}, ...children));
  return /\.(ya?ml|json)$/.test(file) ? `${key}: ${value}\n` : `${key}=${value}\n`;
}

function withCodeSpans(text: string): Child[] {
  return text.split(/`([^`]+)`/).map((part, at) => (at % 2 === 1 ? tag('code', '', part) : part));
}

/** Creates an element. The empty text child prevents `<div/>`, which is not valid HTML. */
function tag(name: string, className: string, ...children: Child[]): XmlElement {
  return element(name, className ? { class: className } : {}, '', ...children);
}

function percent(share: number): string {
  return `${(share * 100).toFixed(1)}%`;
}
