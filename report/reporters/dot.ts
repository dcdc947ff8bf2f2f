/**
 * The shortest report: one character per scenario. `·` passed, `x` failed, `?` unknown, `!` defect in code,
 * `~` interrupted, `-` skipped. Failures and notes follow at the end.
 */

import { english } from '../../core/base/errors/message.ts';
import { uniqueBy } from '../../core/base/util/lists.ts';
import { prepareReportWidths } from '../failure/failure.ts';
import {
  formatCaveat,
  locatedNoteLines,
  outcomeBadge,
  outcomeOf,
  placedText,
  type RunStatus,
  shownCaveats,
  testCaseName,
} from '../outcome.ts';
import type { Reporter, ReporterOptions, RunSummary, ScenarioReport } from '../reporter.ts';
import { formatAssumptions } from '../summary/assumptions.ts';
import { describeDecisiveSettings } from '../summary/decisive-settings.ts';
import { formatNote } from '../text/style.ts';
import { TextReporter } from './text-reporter.ts';

const SIGNS: Readonly<Record<RunStatus, string>> = {
  passed: '·',
  failed: 'x',
  unknown: '?',
  broken: '!',
  interrupted: '~',
  skipped: '-',
};

const DEFAULT_COLUMNS = 80;

export function dotReporter(options: ReporterOptions): Reporter {
  return new DotReporter(options);
}

class DotReporter extends TextReporter {
  private written = 0;

  onScenarioEnd(scenario: ScenarioReport): void {
    const outcome = outcomeOf(scenario);
    const { green, red, yellow, dim } = this.style;
    const paint = {
      passed: green,
      failed: red,
      unknown: yellow,
      broken: red,
      interrupted: yellow,
      skipped: dim,
    };
    this.options.write(paint[outcome](SIGNS[outcome]));
    this.written++;
    const columns = this.options.columns ?? DEFAULT_COLUMNS;
    if (this.written % columns === 0) this.options.write('\n');
  }

  async onRunEnd(summary: RunSummary): Promise<void> {
    const { style, options } = this;
    if (this.written % (options.columns ?? DEFAULT_COLUMNS) !== 0) options.write('\n');

    for (const scenario of summary.scenarios.filter(({ failure }) => failure)) {
      await prepareReportWidths(scenario, options.readFile);
      const shown = this.shown(scenario);
      const repeated = this.repeatedStart(shown);
      if (repeated)
        this.print([
          `${outcomeBadge(outcomeOf(shown), style)} ${style.bold(shown.name)}`,
          repeated,
        ]);
      else this.print(['', ...this.failureStart(shown), ...this.failureEnd(shown)]);
    }

    this.printCaveats(summary.scenarios);
    this.printDecisiveSettings(summary.scenarios);

    const notes = summary.scenarios.flatMap(locatedNoteLines);
    const distinct = uniqueBy(notes, ({ at }) => `${at.file}:${at.line}:${at.column}`);
    this.print(distinct.map((note) => formatNote(placedText(note), style)));

    const assumed = formatAssumptions(summary.scenarios, this.options.verbose);
    this.print(assumed.map((line) => formatNote(line, style)));
    this.printEnd(summary);
  }

  private printDecisiveSettings(scenarios: readonly ScenarioReport[]): void {
    for (const scenario of scenarios) {
      const texts = describeDecisiveSettings(scenario).map(english);
      this.print(texts.map((text) => formatNote(`${testCaseName(scenario)}: ${text}`, this.style)));
    }
  }

  /** Prints each caveat once, with the first scenario that has it. */
  private printCaveats(scenarios: readonly ScenarioReport[]): void {
    const occurrences = scenarios.flatMap((scenario) =>
      shownCaveats(scenario)
        .filter((caveat) => !this.info?.isNotedFor?.(caveat, scenario))
        .map((caveat) => ({ scenario, caveat })),
    );
    for (const { scenario, caveat } of uniqueBy(occurrences, (entry) => entry.caveat.name))
      this.print([formatNote(`${testCaseName(scenario)}: ${formatCaveat(caveat)}`, this.style)]);
  }
}
