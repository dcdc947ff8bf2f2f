/**
 * The default reporter: shows a run as a terminal session. With several scenarios, it prints only the
 * sessions that failed. Long sessions, outputs and failures are shortened, unless `--verbose` is set.
 */

import { isMessage } from '../../core/base/errors/message.ts';
import type { Note } from '../../core/result/note.ts';
import { machineTooSlow } from '../../core/rules/real-processes/machine-too-slow.ts';
import { prepareReportWidths } from '../failure/failure.ts';
import {
  formatLeniency,
  formatNoteLine,
  identifyingFacts,
  outcomeBadge,
  outcomeOf,
  runNotes,
  shownNotes,
  toNoteLine,
} from '../outcome.ts';
import type {
  Reporter,
  ReporterOptions,
  RunInfo,
  RunSummary,
  ScenarioRef,
  ScenarioReport,
} from '../reporter.ts';
import { formatAssumptions } from '../summary/assumptions.ts';
import { describeKeptRun } from '../summary/kept-run.ts';
import { matrixTables } from '../summary/matrix.ts';
import { formatMatrixGrid, isGrid } from '../summary/matrix-grid.ts';
import { formatMatrixTable } from '../summary/matrix-table.ts';
import { formatMeasureTable } from '../summary/measures.ts';
import { formatNextSteps, formatTakeovers } from '../summary/next-steps.ts';
import { formatRoles } from '../summary/roles.ts';
import { formatSeedTable } from '../summary/seed-table.ts';
import { shortNotes } from '../summary/short-notes.ts';
import { describeWatches } from '../summary/watches.ts';
import { formatNote } from '../text/style.ts';
import { transcript } from '../transcript.ts';
import { formatSeedFailure, SweepSummary } from './sweep.ts';
import { TextReporter } from './text-reporter.ts';

export function prettyReporter(options: ReporterOptions): Reporter {
  return new PrettyReporter(options);
}

/** Transcripts with more lines than this are abbreviated. */
const LONG_SESSION_LINES = 60;

class PrettyReporter extends TextReporter {
  private sweep: SweepSummary | undefined;
  /**
   * The notes that `onScenarioRepeat` has printed. Defined, even if empty, only until the following `onScenarioEnd`,
   * which then knows that the first part of the failure is already on screen.
   */
  private printedNotes: readonly string[] | undefined;

  override onRunStart(info: RunInfo): void {
    super.onRunStart(info);
    this.print((info.notes ?? []).map((note) => formatNote(note, this.style)));
    this.printSharedHosts(info);
  }

  /** A transcript lists its own hosts. Without transcripts, list the hosts once if all runs share them. */
  private printSharedHosts(info: RunInfo): void {
    const [roles = [], ...rolesOfOtherRuns] = info.scenarios.map((ref) => info.hostsOf?.(ref));
    const isShared =
      rolesOfOtherRuns.length > 0 &&
      rolesOfOtherRuns.every(
        (other) => other === roles || JSON.stringify(other) === JSON.stringify(roles),
      );
    if (isShared && !this.options.verbose)
      this.print(formatRoles(roles, this.style, this.options.columns));
  }

  /** Prints what is known about a failure before its replays run. `onScenarioEnd` prints the rest. */
  async onScenarioRepeat(report: ScenarioReport): Promise<void> {
    if (this.info?.seeds) return;
    await prepareReportWidths(report, this.options.readFile);
    const scenario = this.shown(report);
    this.printedNotes = this.notes(scenario);
    this.print([
      ...this.details(scenario).lines,
      ...paragraph(this.printedNotes),
      ...this.failureStart(scenario),
    ]);
  }

  /** Notes come before a failure, so that the failure is on the last screen. */
  async onScenarioEnd(report: ScenarioReport): Promise<void> {
    const { options, style, printedNotes } = this;
    // Most runs of a sweep are only counted, so they need no copy for display.
    const isOnlyCounted =
      report.passed && !report.caveats && !options.verbose && shownNotes(report).length === 0;
    if (this.sweep && isOnlyCounted) return this.print(this.sweepLines(report));

    await prepareReportWidths(report, options.readFile);
    const scenario = this.shown(report);
    if (this.info?.seeds) return this.print(this.sweepLines(scenario));

    this.printedNotes = undefined;
    const repeatedStartLine = this.repeatedStart(scenario);
    if (repeatedStartLine) return this.print([this.verdict(scenario), repeatedStartLine]);

    const { lines, isBrief } = printedNotes
      ? { lines: [], isBrief: false }
      : this.details(scenario);
    const stall = this.stallHeadline(scenario);
    const earlierNotes = printedNotes ?? stall;
    const notes = this.notes(scenario).filter((note) => !earlierNotes.includes(note));
    lines.unshift(...stall);

    if (printedNotes) lines.push(...this.failureEnd(scenario), '', ...notes);
    else if (scenario.failure)
      lines.push(
        ...paragraph(notes),
        ...this.failureStart(scenario),
        ...this.failureEnd(scenario),
        '',
      );
    else lines.push(...notes);

    const assumptions = options.verbose ? [] : formatAssumptions([scenario]);
    const remarks = [...assumptions, ...describeKeptRun(scenario)];
    lines.push(...remarks.map((line) => formatNote(line, style)), this.verdict(scenario));
    if (this.hasOneScenario && scenario.passed && isBrief)
      lines.push(...formatNextSteps(scenario, style));
    this.print(lines);
  }

  private notes(scenario: ScenarioReport): string[] {
    const { options, info } = this;
    const notes = options.verbose
      ? [...describeWatches(scenario.watches ?? []), ...runNotes(scenario)]
      : shortNotes(scenario, info?.isNotedFor);
    return notes.map((note) => formatNoteLine(note, this.style));
  }

  /** A stall that may explain a failure comes first, or the reader would look for a defect in the service. */
  private stallHeadline(scenario: ScenarioReport): string[] {
    const isDoubt = ({ code, message }: Note) =>
      code === machineTooSlow.code && isMessage(message) && message.code === code;
    const note = scenario.failure && shownNotes(scenario).find(isDoubt);
    return note ? [formatNoteLine(toNoteLine(note), this.style)] : [];
  }

  private get hasOneScenario(): boolean {
    return this.info?.scenarios.length === 1;
  }

  /** Formats the session and the measures of a run, if they are shown. */
  private details(scenario: ScenarioReport): { lines: string[]; isBrief: boolean } {
    const { options, style } = this;
    const showsSession =
      options.verbose || ((this.hasOneScenario || !scenario.passed) && !options.watched);
    if (!showsSession || scenario.skipped !== undefined) return { lines: [], isBrief: false };
    const { lines, isBrief } = this.session(scenario);
    return { lines: [...lines, ...formatMeasureTable(scenario, style, options)], isBrief };
  }

  private session(scenario: ScenarioReport): { lines: string[]; isBrief: boolean } {
    const { style } = this;
    const { columns, verbose } = this.options;
    const fullTranscript = transcript(scenario, { style, columns });
    const brief = !verbose && fullTranscript.length > LONG_SESSION_LINES;
    const shown = verbose
      ? fullTranscript
      : transcript(scenario, { style, columns, brief, cutsOutput: true });
    const isBrief = brief && shown.length < fullTranscript.length;

    const takeovers = scenario.passed ? formatTakeovers(scenario) : [];
    if (takeovers.length > 0) takeovers.unshift('');

    const heading = `   ${style.bold(scenario.name)}   ${style.dim(scenario.file)}`;
    const roles = formatRoles(this.info?.hostsOf?.(scenario) ?? [], style, columns);
    return { lines: ['', heading, ...roles, ...shown, ...takeovers, ''], isBrief };
  }

  /** Reports one run of a sweep: the first failure in full, others briefly, then the total. */
  private sweepLines(scenario: ScenarioReport): string[] {
    const { options, style } = this;
    this.sweep ??= new SweepSummary(this.countRuns(scenario));
    const outcome = this.sweep.add(scenario);
    const lines: string[] = [];
    if (outcome === 'first failure' && this.repeatedStart(scenario))
      lines.push(...formatSeedFailure(scenario, style));
    else if (outcome === 'first failure' || options.verbose) {
      lines.push(...this.session(scenario).lines);
      if (scenario.failure)
        lines.push(...this.failureStart(scenario), ...this.failureEnd(scenario), '');
    } else if (outcome === 'failure') lines.push(...formatSeedFailure(scenario, style));
    if (!scenario.passed)
      lines.push(...describeKeptRun(scenario).map((line) => formatNote(line, style)));
    return this.sweep.complete ? [...lines, ...this.sweepEnd()] : lines;
  }

  /** Counts the selected runs of this scenario. A shard has fewer runs than there are seeds. */
  private countRuns({ name, file }: ScenarioRef): number {
    const runs = this.info?.scenarios ?? [];
    return runs.filter((run) => run.name === name && run.file === file).length;
  }

  private sweepEnd(): string[] {
    const lines = this.sweep?.verdict(this.style, this.options.verbose) ?? [];
    this.sweep = undefined;
    return lines;
  }

  onRunEnd(summary: RunSummary): void {
    this.print(this.sweepEnd());
    const { scenarios, interrupted, problems } = summary;
    const { verbose } = this.options;
    const tables = matrixTables(scenarios, verbose);
    const seedTableRuns = scenarios.filter(
      (run) => verbose || tables.every(({ file }) => file !== run.file),
    );
    if (this.info?.seeds) this.print(formatSeedTable(seedTableRuns, this.style));
    for (const table of tables)
      this.print(
        isGrid(table) && !verbose
          ? formatMatrixGrid(table, this.style)
          : formatMatrixTable(table, this.style, this.options.columns),
      );
    const isSingleRun = this.hasOneScenario && scenarios.length === 1;
    this.printEnd(summary, isSingleRun && !interrupted && problems.length === 0);
  }

  /** Formats the verdict line, such as `PASS name  3.2 s of virtual time in 0.21 s  seed 1  trace 7f3a…`. */
  private verdict(scenario: ScenarioReport): string {
    const { style } = this;
    const facts = style.dim(scenario.skipped ?? identifyingFacts(scenario).join('   '));
    const badge = outcomeBadge(outcomeOf(scenario), style, formatLeniency([scenario]));
    return `${badge} ${style.bold(scenario.name)}   ${facts}`;
  }
}

function paragraph(lines: readonly string[]): string[] {
  return lines.length > 0 ? [...lines, ''] : [];
}
