/** The base of the text reporters: prints problems, errors and totals, wrapped to the terminal. */

import type { Problem } from '../../core/plugin/values/source.ts';
import { forDisplay } from '../display.ts';
import { formatError } from '../error.ts';
import { FailedStarts } from '../failure/failed-starts.ts';
import { drawFailureEnd, drawFailureStart } from '../failure/failure.ts';
import { drawShortEnd, drawShortFailure } from '../failure/short-failure.ts';
import { formatProblems } from '../problems.ts';
import type {
  Reporter,
  ReporterOptions,
  RunInfo,
  RunSummary,
  ScenarioReport,
} from '../reporter.ts';
import { formatTotals, formatValidationSummary } from '../summary/totals.ts';
import { printableLines } from '../text/clean.ts';
import { fitLines } from '../text/fit.ts';
import { type Style, styleFor } from '../text/style.ts';
import { prepareWidths } from '../text/width.ts';

export abstract class TextReporter implements Reporter {
  protected readonly style: Style;
  protected info: RunInfo | undefined;
  private readonly failedStarts = new FailedStarts();

  constructor(protected readonly options: ReporterOptions) {
    this.style = styleFor(options.colour);
  }

  async onProblems(problems: readonly Problem[]): Promise<void> {
    const { options, style } = this;
    const files = new Set(problems.map(({ at }) => at.file));
    await prepareWidths(...[...files].map((file) => options.readFile(file) ?? ''));
    this.print(formatProblems(problems, { ...options, style }));
  }

  onRunStart(info: RunInfo): void {
    this.info = info;
  }

  protected shown(scenario: ScenarioReport): ScenarioReport {
    const hosts = this.info?.hostsOf?.(scenario) ?? [];
    return forDisplay(
      scenario,
      hosts.map(({ name }) => name),
    );
  }

  /** One line in place of a failed start that has already been printed. */
  protected repeatedStart(scenario: ScenarioReport): string | undefined {
    if (this.options.verbose || this.info?.findsCauses) return undefined;
    const earlierRun = this.failedStarts.earlierLike(scenario);
    return (
      earlierRun &&
      this.style.dim(`       the cluster did not start; see "${earlierRun.name}" above`)
    );
  }

  /** The failure as far as it is known before further runs. {@link failureEnd} has the rest. */
  protected failureStart(scenario: ScenarioReport): string[] {
    const { options, style } = this;
    if (options.verbose) return drawFailureStart(scenario, { ...options, style });
    return drawShortFailure(scenario, { ...options, style });
  }

  protected failureEnd(scenario: ScenarioReport): string[] {
    const { options, style } = this;
    if (options.verbose) return drawFailureEnd(scenario, { ...options, style });
    return scenario.failure ? drawShortEnd(scenario.failure, style, scenario) : [];
  }

  protected printEnd(summary: RunSummary, omitTotals = false): void {
    const { options, style, info } = this;
    this.print(summary.errors.flatMap((error) => formatError(error, style)));
    if (info?.mode === 'run') this.print(omitTotals ? [] : formatTotals(summary, info, style));
    else if (info) {
      const warnings = summary.warnings.filter((warning) => !info.isAccepted?.(warning));
      this.print(formatProblems(warnings, { ...options, style, areWarnings: true }));
      this.print(formatValidationSummary({ ...summary, warnings }, info, style));
    }
  }

  protected print(lines: readonly string[]): void {
    if (lines.length === 0) return;
    const { colour, columns } = this.options;
    this.options.write(`${fitLines(printableLines(lines, colour), columns).join('\n')}\n`);
  }
}
