/** The report as Markdown for a pull request: the verdict and the table, and the rest folded. */

import { inline, markdownOf } from '../../report/blocks/markdown.ts';
import { withoutControls } from '../../report/clean.ts';
import { details, summary, understood, verdictOf } from './outline.ts';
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
