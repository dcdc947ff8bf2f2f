/** Renders a document as Markdown for a pull request, with its details collapsed. */

import { joinLines, printableLines, withoutControls } from '../text/clean.ts';
import {
  type Block,
  type Field,
  isAlarming,
  type ReportDocument,
  type Section,
  STATUS_MARKS,
} from './document.ts';
import { toTextBlock } from './wording.ts';

const MARKUP_CHARACTER = /[\\`*_[\]<>&~!#]/g;

const CODE_SPAN = /(`[^`]+`)/;

type MarkdownContent = Pick<ReportDocument, 'name' | 'status' | 'verdict' | 'scope' | 'sections'>;

export function renderMarkdown({
  name,
  status,
  verdict,
  scope,
  sections,
}: MarkdownContent): string {
  const title = `## ${STATUS_MARKS[status]} ${escapeInline(`${name}: ${verdict}`)}`;
  const parts = [title, escapeInline(scope), ...sections.flatMap(sectionParts)];
  return `${withoutControls(parts.join('\n\n'))}\n`;
}

function sectionParts({ title, blocks, kind }: Section): string[] {
  const body = blocks.map(markdownOf);
  return kind === 'details' || kind === 'appendix'
    ? [`<details><summary>${escapeInline(title)}</summary>`, ...body, '</details>']
    : [`### ${escapeInline(title)}`, ...body];
}

function markdownOf(block: Block): string {
  if ('text' in block) return escapeInline(block.text);
  if ('list' in block) return block.list.map((item) => `- ${escapeInline(item)}`).join('\n');
  if ('pairs' in block)
    return block.pairs
      .map(([label, text]) => `- **${escapeInline(label)}**: ${escapeInline(text)}`)
      .join('\n');
  if ('quote' in block) {
    const lines = printableLines(block.quote, false).map((line) => line.replace(/~{4,}/g, '~~~'));
    return ['~~~~text', ...lines, '~~~~'].join('\n');
  }
  if ('heading' in block) {
    const heading = block.figure ? `${block.heading}: ${block.figure.text}` : block.heading;
    return [`#### ${escapeInline(heading)}`, ...block.blocks.map(markdownOf)].join('\n\n');
  }
  if (!('rows' in block)) return markdownOf(toTextBlock(block));

  const alignmentRow = block.head.map((_, at) => (at > 0 ? '--:' : '---'));
  return [block.head.map(escapeInline), alignmentRow, ...block.rows.map((row) => row.map(cellOf))]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

function cellOf(field: Field): string {
  const text = isAlarming(field) ? `**${escapeInline(field.text)}**` : escapeInline(field.text);
  return field.note ? `${text}<br><sub>${escapeInline(field.note)}</sub>` : text;
}

/** Escapes text, so that names from the user's files cannot create markup, links or mentions. */
function escapeInline(text: string): string {
  // The odd parts are code spans, which need no escaping. Elsewhere, an empty comment after `@` prevents a mention.
  const parts = joinLines(text.replace(/\s*\n\s*/g, ' ')).split(CODE_SPAN);
  return parts
    .map((part, at) =>
      at % 2 === 1 ? part : part.replace(MARKUP_CHARACTER, '\\$&').replaceAll('@', '@<!-- -->'),
    )
    .join('');
}
