/**
 * The reporter for GitHub Actions: annotations, and a table on the job's summary page. If selected with
 * `--reporter`, it also prints each run's transcript as a collapsed group.
 */

import { appendFileSync } from 'node:fs';
import { isAbsolute, relative, resolve } from 'node:path';
import { describeFileError } from '../../core/base/errors/file-reason.ts';
import { compact } from '../../core/base/util/lists.ts';
import type { Problem, Span } from '../../core/plugin/values/source.ts';
import { describeSeed } from '../../core/scenario/uptime.ts';
import { formatError } from '../error.ts';
import { drawFailure } from '../failure/failure.ts';
import { markedPlace } from '../failure/interrupted-steps.ts';
import { formatRunFacts, outcomeOf, runNotes, summarizeFailure } from '../outcome.ts';
import { groupWarnings } from '../problems.ts';
import type { Reporter, ReporterOptions, RunSummary, ScenarioReport } from '../reporter.ts';
import { formatTotals, formatValidationSummary } from '../summary/totals.ts';
import { printableLines, splitLines, withoutControls } from '../text/clean.ts';
import { prepareWidths } from '../text/width.ts';
import { transcript } from '../transcript.ts';
import { summaryMarkdown } from './github-summary.ts';
import { TextReporter } from './text-reporter.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export function githubActionsReporter(options: ReporterOptions): Reporter {
  return new GitHubActionsReporter(options, process.env, { isSecondary: false });
}

export function githubAnnotations(options: ReporterOptions, environment: Environment): Reporter {
  return new GitHubActionsReporter(options, environment, { isSecondary: true });
}

type Level = 'error' | 'warning' | 'notice';

class GitHubActionsReporter extends TextReporter {
  /** True if another reporter prints the run, so only annotations and the summary are needed. */
  private readonly isSecondary: boolean;

  constructor(
    options: ReporterOptions,
    private readonly environment: Environment,
    { isSecondary }: { isSecondary: boolean },
  ) {
    super(options);
    this.isSecondary = isSecondary;
  }

  override async onProblems(problems: readonly Problem[]): Promise<void> {
    await super.onProblems(problems);
    for (const { at, code, message, hint } of problems) {
      this.annotate('error', at, code, hint === undefined ? message : `${message}\n${hint}`);
    }
  }

  async onScenarioEnd(scenario: ScenarioReport): Promise<void> {
    const { options, style } = this;
    const { failure, name } = scenario;
    await prepareWidths(JSON.stringify(scenario));
    if (!this.isSecondary) this.printTranscriptGroup(scenario);

    if (failure) {
      const title = `${failure.isUnknown ? 'UNKNOWN: ' : ''}${name} (${describeSeed(scenario)})`;
      const replay = failure.replay && `replay: ${failure.replay}`;
      const message = compact([summarizeFailure(failure), failure.hint, replay]).join('\n');
      this.annotate('error', markedPlace(failure).at, title, message);
      this.print(['', ...drawFailure(scenario, { ...options, style }), '']);
    }

    for (const { text } of scenario.caveats ?? [])
      this.annotate('warning', { file: scenario.file, line: 1, column: 1, length: 0 }, name, text);
    // Annotate only notes that have a location. The others would repeat under every scenario.
    for (const { text, at } of runNotes(scenario)) if (at) this.annotate('notice', at, name, text);
  }

  async onRunEnd(unfiltered: RunSummary): Promise<void> {
    const { options, style, info } = this;
    const warnings = unfiltered.warnings.filter((warning) => !info?.isAccepted?.(warning));
    const summary = { ...unfiltered, warnings };
    for (const error of summary.errors) {
      const { code, message, hint } = error;
      this.print(formatError(error, style));
      this.annotate('error', undefined, code, `${message}\n${hint}`);
    }

    this.annotateWarnings(summary.warnings);
    if (!info) return;

    const format = info.mode === 'run' ? formatTotals : formatValidationSummary;
    this.print(format(summary, info, style));
    const summaryFile = this.environment.GITHUB_STEP_SUMMARY;
    if (!summaryFile) return;

    const markdown = summaryMarkdown(summary, info, options);
    try {
      appendFileSync(summaryFile, markdown);
    } catch (error) {
      process.stderr.write(
        `warning: ${summaryFile} cannot be written: ${describeFileError(error)}\n`,
      );
    }
  }

  private annotateWarnings(warnings: readonly Problem[]): void {
    // GitHub shows only the first ten warnings of a step, so single warnings go before groups.
    const groups = [...groupWarnings(warnings)];
    for (const group of groups.sort((a, b) => Math.min(a.length, 2) - Math.min(b.length, 2))) {
      const [{ at, code, hint }] = group as readonly [Problem];
      const texts = [...group.map(({ message }) => message), ...(hint === undefined ? [] : [hint])];
      this.annotate('warning', at, code, texts.join('\n'));
    }
  }

  private printTranscriptGroup(scenario: ScenarioReport): void {
    const { style, options } = this;
    const mark = {
      passed: '✓',
      failed: '✗',
      unknown: '?',
      broken: '✗',
      interrupted: '~',
      skipped: '-',
    };
    const title = `${mark[outcomeOf(scenario)]} ${scenario.name}`;
    const facts = formatRunFacts(scenario).join('   ');
    this.writeCommand('group', {}, `${title}   ${facts}`);
    this.print(transcript(scenario, { style, columns: options.columns }));
    this.writeCommand('endgroup', {}, '');
  }

  private annotate(level: Level, at: Span | undefined, title: string, message: string): void {
    const place = at && {
      file: this.inWorkspace(at.file),
      line: at.line,
      col: at.column,
      // Omit `endColumn` for a single character: the Actions runner ignores it unless it exceeds the start column.
      ...(at.length > 1 ? { endColumn: at.column + at.length } : {}),
    };
    this.writeCommand(level, { ...place, title }, message);
  }

  /** Makes a path relative to the repository root, as annotations require. */
  private inWorkspace(file: string): string {
    const { GITHUB_WORKSPACE } = this.environment;
    if (!GITHUB_WORKSPACE) return file;
    const path = relative(GITHUB_WORKSPACE, resolve(file));
    return path.startsWith('..') || isAbsolute(path) ? file : path.replaceAll('\\', '/');
  }

  private writeCommand(
    commandName: Level | 'group' | 'endgroup',
    properties: Readonly<Record<string, string | number>>,
    message: string,
  ): void {
    const pairs = Object.entries(properties).map(
      ([key, value]) => `${key}=${escapeProperty(value)}`,
    );
    const head = pairs.length > 0 ? `${commandName} ${pairs.join(',')}` : commandName;
    this.options.write(`::${head}::${escapeData(message)}\n`);
  }

  /** Prints lines, escaping any that the runner would parse as workflow commands. No-op if `isSecondary`. */
  protected override print(lines: readonly string[]): void {
    if (lines.length === 0 || this.isSecondary) return;
    const escaped = printableLines(lines, this.options.colour).map((line) =>
      line.replace(/^(\s*)::/, '$1:\u200b:').replaceAll('##[', '#\u200b#['),
    );
    this.options.write(`${escaped.join('\n')}\n`);
  }
}

/** Escapes a message: percent signs and line ends. */
function escapeData(text: string): string {
  const escaped = withoutControls(text).replaceAll('%', '%25').replaceAll('\r', '%0D');
  return splitLines(escaped).join('%0A');
}

/** Escapes a property value, including colons and commas. */
function escapeProperty(value: string | number): string {
  return escapeData(String(value)).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
