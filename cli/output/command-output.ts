/** Output of subcommands without a reporter: data on stdout, problems and errors on stderr. */

import { compact } from '../../core/base/util/lists.ts';
import type { LoadedFiles } from '../../core/scenario/load-scenarios.ts';
import { formatError } from '../../report/error.ts';
import { USAGE_EXIT } from '../../report/exit-code.ts';
import { outcomeBadge, outcomeOf, type RunStatus } from '../../report/outcome.ts';
import { formatProblems, type ProblemOptions } from '../../report/problems.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import type { ReportedError, RunSummary } from '../../report/reporter.ts';
import { formatReleaseRemarks } from '../../report/summary/release-remarks.ts';
import { formatOutcomeCounts } from '../../report/summary/totals.ts';
import { fittedText } from '../../report/text/fit.ts';
import { type Style, styleForStream } from '../../report/text/style.ts';
import { prepareWidths } from '../../report/text/width.ts';
import { fileReader } from './outputs.ts';

type CheckedFiles = Pick<LoadedFiles, 'problems' | 'sources'>;

export class CommandOutput {
  readonly style: Style;
  private readonly errorStyle: Style;

  constructor(colour: boolean | undefined) {
    this.style = styleForStream(colour, process.stdout);
    this.errorStyle = styleForStream(colour, process.stderr);
  }

  print(lines: readonly string[]): void {
    if (lines.length > 0) process.stdout.write(fittedText(lines, process.stdout));
  }

  json(value: unknown): void {
    process.stdout.write(`${JSON.stringify(value, undefined, 2)}\n`);
  }

  async problems(files: CheckedFiles, options: Partial<ProblemOptions> = {}): Promise<void> {
    const mask = new SecretMask(files.sources);
    const problems = mask.inData(files.problems);
    const readFile = options.readFile
      ? mask.reader(options.readFile)
      : fileReader(files.sources, mask);
    await prepareWidths(...problems.map(({ at }) => readFile(at.file) ?? ''));
    const columns = process.stderr.columns || undefined;
    this.printToStderr(
      formatProblems(problems, { style: this.errorStyle, columns, ...options, readFile }),
    );
  }

  /** Prints the problems of invalid files, and returns the exit code for them. */
  async rejectFiles(files: CheckedFiles, options?: Partial<ProblemOptions>): Promise<number> {
    await this.problems(files, options);
    return USAGE_EXIT;
  }

  errors(errors: readonly ReportedError[]): void {
    this.printToStderr(errors.flatMap((error) => formatError(error, this.errorStyle)));
  }

  /** For a command whose reports all go to files, and which would otherwise print nothing. */
  verdict(summary: RunSummary, files: readonly string[]): void {
    const { errorStyle: style } = this;
    const counts = formatOutcomeCounts(summary, style).join(', ');
    const facts = compact([
      counts,
      ...formatReleaseRemarks(summary.scenarios),
      `see ${files.join(', ')}`,
    ]).join('; ');
    this.printToStderr([`${outcomeBadge(outcomeOfAll(summary), style)} ${facts}`]);
  }

  private printToStderr(lines: readonly string[]): void {
    if (lines.length > 0) process.stderr.write(fittedText(lines, process.stderr));
  }
}

function outcomeOfAll({ interrupted, passed, scenarios }: RunSummary): RunStatus {
  if (interrupted) return 'interrupted';
  if (passed) return 'passed';
  const others = scenarios.filter((run) => !run.passed).map(outcomeOf);
  return others.length > 0 && others.every((outcome) => outcome === 'unknown')
    ? 'unknown'
    : 'failed';
}
