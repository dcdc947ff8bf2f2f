/** Renders a document for a terminal. By default, the summary and verdict come last, so they stay on screen. */

import { printableLines, sanitizeLine } from '../text/clean.ts';
import { type Style, styleFor } from '../text/style.ts';
import { displayWidth, packLines, padEnd, padStart, prepareWidths } from '../text/width.ts';
import {
  type Block,
  type Field,
  isAlarming,
  type RenderOptions,
  type ReportDocument,
  type Section,
  type Table,
} from './document.ts';
import { toTextBlock } from './wording.ts';

const INDENT = '   ';
const COLUMN_GAP = '  ';
const BREAKABLE_SPACE = /(?<! [<>]) (?!(?:s|min)\b)/;
const DEFAULT_COLUMNS = 110;
const MIN_COLUMNS = 40;
/** The maximum height of the summary and the verdict together. */
const MAX_LINES = 45;

interface Layout {
  readonly style: Style;
  readonly width: number;
  /** Longer lists and tables are truncated, with a count of the omitted items. */
  readonly maxItems: number;
}

export async function renderTerminal(
  { name, status, verdict, scope, sections, brief }: ReportDocument,
  { colour, columns = DEFAULT_COLUMNS, verbose }: RenderOptions,
): Promise<string> {
  const style = styleFor(colour);
  const details = verbose ? sections : brief.details;
  await prepareWidths(JSON.stringify([name, verdict, details, brief.summary]));

  const layout = { style, width: Math.max(MIN_COLUMNS, columns), maxItems: Infinity };
  const badge = ` ${status.toUpperCase()} `;
  const paint = { pass: style.green, fail: style.red, unknown: style.yellow }[status];
  const room = layout.width - badge.length - 1;
  const banner = hangingIndent(`${style.inverse(paint(badge))} `, [
    ...wrapText(`${name}: ${verdict}`, room).map(style.bold),
    ...wrapText(scope, room).map(style.dim),
  ]);

  let summary = drawSections(brief.summary, layout);
  const isTooLong = () => summary.length + banner.length >= MAX_LINES;
  for (let maxItems = MAX_LINES; maxItems > 0 && isTooLong(); maxItems--)
    summary = drawSections(brief.summary, { ...layout, maxItems });

  const body = [...drawSections(details, layout), ...summary];
  const lines = brief.isVerdictFirst ? ['', ...banner, ...body] : [...body, '', ...banner];
  return `${lines.join('\n')}\n`;
}

/** Renders sections that are known before their document is. */
export async function renderSections(
  sections: readonly Section[],
  { colour, columns = DEFAULT_COLUMNS }: Pick<RenderOptions, 'colour' | 'columns'>,
): Promise<string> {
  await prepareWidths(JSON.stringify(sections));
  const width = Math.max(MIN_COLUMNS, columns);
  return `${drawSections(sections, { style: styleFor(colour), width, maxItems: Infinity }).join('\n')}\n`;
}

/** Renders blocks without colours, for a file. */
export function renderPlainText(blocks: readonly Block[]): string {
  const layout = { style: styleFor(false), width: DEFAULT_COLUMNS, maxItems: Infinity };
  return drawBlocks(blocks, layout).join('\n');
}

function drawSections(sections: readonly Section[], layout: Layout): string[] {
  const inner = { ...layout, width: layout.width - INDENT.length };
  return sections.flatMap(({ title, blocks }) => [
    '',
    ` ${layout.style.bold(sanitizeLine(title))}`,
    ...drawBlocks(blocks, inner).map((line) => `${INDENT}${line}`.trimEnd()),
  ]);
}

function drawBlocks(blocks: readonly Block[], layout: Layout): string[] {
  return blocks.flatMap((block, at) => [
    ...(at > 0 && 'heading' in block ? [''] : []),
    ...drawBlock(block, layout),
  ]);
}

function drawBlock(block: Block, layout: Layout): string[] {
  const { style, width } = layout;
  if ('text' in block) return wrapText(block.text, width);
  if ('quote' in block) {
    const lines = printableLines(block.quote, false).flatMap((line) =>
      wrapPreformatted(line, width - 2),
    );
    return lines.map((line) => style.dim(`│ ${line}`));
  }
  if ('list' in block) {
    const items = block.list.map((item) => hangingIndent('- ', wrapText(item, width - 2)));
    return truncateItems(items, layout);
  }
  if ('pairs' in block) {
    const labelWidth = Math.max(...block.pairs.map(([label]) => displayWidth(label))) + 2;
    return block.pairs.flatMap(([label, text]) => {
      const prefix = style.dim(padEnd(sanitizeLine(label), labelWidth));
      return hangingIndent(prefix, wrapText(text, width - labelWidth));
    });
  }

  if ('heading' in block) {
    const heading = block.figure ? `${block.heading}: ${block.figure.text}` : block.heading;
    const inside = drawBlocks(block.blocks, { ...layout, width: width - 2 });
    return [...wrapText(heading, width).map(style.bold), ...hangingIndent('  ', inside)];
  }
  return 'rows' in block ? drawTable(block, layout) : drawBlock(toTextBlock(block), layout);
}

function drawTable({ head, rows }: Table, layout: Layout): string[] {
  const { style, width } = layout;
  const widths = head.map((title, at) =>
    Math.max(displayWidth(title), ...rows.map((row) => displayWidth(row[at]!.text))),
  );
  const gapsWidth = COLUMN_GAP.length * (widths.length - 1);
  const fits = widths.reduce((sum, column) => sum + column, gapsWidth) <= width;

  if (!fits) {
    const sentences = rows.map((row) => [
      ...drawRowAsSentence(row, head, layout),
      ...drawRowNotes(row, layout),
    ]);
    return truncateItems(sentences, layout);
  }

  const titles = head.map((title, column) => alignCell(title, column, widths)).join(COLUMN_GAP);
  const body = rows.map((row) => [drawRow(row, widths, style), ...drawRowNotes(row, layout)]);
  return [style.dim(titles), ...truncateItems(body, layout)];
}

function drawRow(row: readonly Field[], widths: readonly number[], style: Style): string {
  return row
    .map((field, column) => painted(alignCell(field.text, column, widths), field, style))
    .join(COLUMN_GAP);
}

function alignCell(text: string, column: number, widths: readonly number[]): string {
  const pad = column === 0 ? padEnd : padStart;
  return pad(sanitizeLine(text), widths[column]!);
}

/** For a table that is too wide. Omits the unremarkable cells. */
function drawRowAsSentence(
  row: readonly Field[],
  head: Table['head'],
  { style, width }: Layout,
): string[] {
  const subject = row[0]!;
  const facts: string[] = [];
  for (const [column, { text, tone }] of row.entries()) {
    const isRemarkable = tone !== 'quiet' && tone !== 'good';
    if (column > 0 && text && isRemarkable) facts.push(`${head[column]} ${text}`);
  }

  const sentence = [subject.text, facts.join(', ')].filter(Boolean).join(': ');
  const [first = '', ...rest] = wrapText(sentence, width - 4);
  return [first, ...hangingIndent('    ', rest)].map((line) => painted(line, subject, style));
}

function drawRowNotes(row: readonly Field[], { style, width, maxItems }: Layout): string[] {
  const fields = row.filter(({ isNoteNeeded }) => isNoteNeeded || maxItems === Infinity);
  const notes = fields.flatMap(({ note }) => note ?? []).join('; ');
  return notes ? hangingIndent('    ', wrapText(notes, width - 4).map(style.dim)) : [];
}

function painted(text: string, field: Field, style: Style): string {
  if (field.tone === 'fixed') return style.green(text);
  if (field.tone === 'near' || field.tone === 'unknown') return style.yellow(text);
  return isAlarming(field) ? style.red(text) : text;
}

function truncateItems(items: readonly string[][], { maxItems, style }: Layout): string[] {
  const omittedCount = items.length - maxItems;
  const omissionLines =
    omittedCount > 0 ? [style.dim(`… and ${omittedCount} more; \`-v\` shows all`)] : [];
  return [...items.slice(0, maxItems).flat(), ...omissionLines];
}

/** Puts `prefix` before the first line, and indents the other lines to match. */
function hangingIndent(prefix: string, lines: readonly string[]): string[] {
  return lines.map((line, at) => (at === 0 ? prefix : ' '.repeat(displayWidth(prefix))) + line);
}

/** Wraps a line but keeps its spaces, which may align it with other lines. */
function wrapPreformatted(line: string, room: number): string[] {
  const lines = [''];
  for (const word of line.match(/\s*\S+/g) ?? []) {
    const last = lines.at(-1)!;
    if (last !== '' && displayWidth(last + word) > room) lines.push(`    ${word.trimStart()}`);
    else lines[lines.length - 1] = last + word;
  }
  return lines;
}

/** Wraps text between words, but never between a number and its unit. */
export function wrapText(text: string, room: number): string[] {
  const spaced = sanitizeLine(text.replace(/\s+/g, ' ').trim());
  return packLines(spaced.split(BREAKABLE_SPACE), ' ', room);
}
