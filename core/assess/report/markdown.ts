/** The report as Markdown for a pull request: the verdict and the table, and the rest folded. */

import { withoutControls } from '../../report/clean.ts';
import { type Block, details, summary, understood, verdictOf } from './outline.ts';
import type { AssessReporter, AssessReporterOptions } from './reporter.ts';

export function markdownReporter({ write }: AssessReporterOptions): AssessReporter {
  return {
    onEnd({ assessment }) {
      const parts = [
        `## Quorate: ${assessment.passed ? '✓' : '✗'} ${inline(verdictOf(assessment))}`,
        ...summary(assessment).map(markdownOf),
        '<details><summary>Causes, changes and assumptions</summary>',
        ...[...details(assessment), ...understood(assessment)].map(markdownOf),
        '</details>',
      ];
      write(`${withoutControls(parts.join('\n\n'))}\n`);
    },
  };
}

function markdownOf(block: Block): string {
  if ('heading' in block) return `${'#'.repeat(block.level + 1)} ${inline(block.heading)}`;
  if ('text' in block) return inline(block.text);
  if ('list' in block) return block.list.map((item) => `- ${inline(item)}`).join('\n');
  if ('quote' in block)
    return ['~~~~text', ...block.quote.map((line) => line.replace(/~{4,}/g, '~~~')), '~~~~'].join(
      '\n',
    );
  const rows = block.table.map((row) =>
    row.map(({ text, isBad }) =>
      (isBad ? `**${inline(text)}**` : inline(text)).replaceAll('|', '\\|'),
    ),
  );
  const [head, ...body] = block.hasHead ? rows : [rows[0]!.map(() => ''), ...rows];
  const rule = head!.map((_, at) => (at > 0 && block.hasHead ? '--:' : '---'));
  return [head!, rule, ...body].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Text from the user's files makes no markup, link or mention. */
function inline(text: string): string {
  const parts = text.replace(/\s*\n\s*/g, ' ').split(/(`[^`]+`)/);
  return parts
    .map((part, at) =>
      at % 2 === 1 ? part : part.replace(/[\\`*_[\]<>&~!#]/g, '\\$&').replaceAll('@', '@<!-- -->'),
    )
    .join('');
}
