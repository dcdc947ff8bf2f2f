/** The reporters of `quorate assess`, by name. */

import { htmlReporter } from './html.ts';
import { junitReporter } from './junit.ts';
import { markdownReporter } from './markdown.ts';
import type { AssessReporter, AssessReporterOptions } from './reporter.ts';
import { terminalReporter } from './terminal.ts';

const SCHEMA = 'quorate-assessment/1';

export const ASSESS_REPORTERS: ReadonlyMap<
  string,
  (options: AssessReporterOptions) => AssessReporter
> = new Map(
  Object.entries({
    pretty: terminalReporter,
    json: jsonReporter,
    junit: junitReporter,
    markdown: markdownReporter,
    html: htmlReporter,
  }),
);

/** A value that is not known stays in the report. */
function orNull(_key: string, value: unknown): unknown {
  return value ?? null;
}

function jsonReporter({ write, version }: AssessReporterOptions): AssessReporter {
  return {
    onEnd: ({ assessment }) =>
      write(`${JSON.stringify({ schema: SCHEMA, quorate: version, ...assessment }, orNull, 2)}\n`),
  };
}
