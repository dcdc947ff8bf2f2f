/** Reports a sweep of one scenario: the first failure in full, and later failures on one line each. */

import { english } from '../../core/base/errors/message.ts';
import { compact, groupBy, unique, uniqueBy } from '../../core/base/util/lists.ts';
import { IDLE } from '../../core/result/note.ts';
import { isAboutAllRuns } from '../../core/rules/catalogue.ts';
import { noteKey } from '../../core/rules/judge.ts';
import { describeSeed } from '../../core/scenario/uptime.ts';
import { describeCapped } from '../failure/capped.ts';
import {
  formatCaveat,
  formatLeniency,
  outcomeBadge,
  outcomeOf,
  placedText,
  shownNotes,
  toNoteLine,
} from '../outcome.ts';
import type { ScenarioReport } from '../reporter.ts';
import { formatAssumptions, isStopOrder } from '../summary/assumptions.ts';
import { describeDecisiveSettings } from '../summary/decisive-settings.ts';
import { formatReleaseRemarks } from '../summary/release-remarks.ts';
import { formatNote, type Style } from '../text/style.ts';
import { humanDuration, pluralize } from '../text/units.ts';

/** Maximum number of seeds listed on a line. */
const MAX_LISTED_SEEDS = 12;

function describeSweepFailure(kind: string, seedCount: string): string {
  if (kind === 'strict') return `has a note that stands with all ${seedCount}`;
  return kind === 'sometimes'
    ? `never satisfies a \`sometimes\` check in ${seedCount}`
    : `exceeds a limit across ${seedCount}`;
}

export class SweepSummary {
  private readonly reports: ScenarioReport[] = [];
  private readonly failing: ScenarioReport[] = [];

  constructor(private readonly size: number) {}

  /** Returns `first failure` for the failure that should be printed in full. */
  add(report: ScenarioReport): 'first failure' | 'failure' | 'no failure' {
    this.reports.push(report);
    if (report.passed || report.interrupted) return 'no failure';
    this.failing.push(report);
    return this.failing.length === 1 ? 'first failure' : 'failure';
  }

  get complete(): boolean {
    return this.reports.length === this.size;
  }

  /** Formats the sweep's verdict, such as ` FAIL  name   fails with 3 of 20 seeds: 4, 9, 17`. */
  verdict(style: Style, isVerbose = false): string[] {
    const { reports, failing } = this;
    const [scenarioReport] = reports;
    if (!scenarioReport) return [];

    const interruptedCount = reports.filter((report) => report.interrupted).length;
    const withoutFailure = interruptedCount > 0 ? 'interrupted' : 'passed';
    const withFailure = failing.every(isUnknown) ? 'unknown' : 'failed';
    const status = failing.length > 0 ? withFailure : withoutFailure;
    const badge = outcomeBadge(status, style, formatLeniency(reports));

    const finishedCount = reports.length - interruptedCount;
    let outcome = this.describeOutcome(pluralize(finishedCount, 'seed'));
    if (finishedCount < this.size) outcome += `, ${this.size - finishedCount} not finished`;
    const result = [outcome, ...formatReleaseRemarks(reports)].join('   ');

    const totalVirtualMs = reports.reduce((sum, { virtualTimeMs }) => sum + virtualTimeMs, 0);
    const { uptimeRange } = scenarioReport;
    const uptime = uptimeRange === undefined ? '' : `   uptime ${uptimeRange}`;
    const facts = style.dim(`${uptime}   ${humanDuration(totalVirtualMs)} of virtual time`);

    return [
      ...this.caveats(style),
      ...this.cappedTimes(style),
      ...this.decisiveSettings(style),
      ...this.locatedNoteLines(style),
      ...formatAssumptions(reports, isVerbose).map((line) => formatNote(line, style)),
      `${badge} ${style.bold(scenarioReport.name)}   ${result}${facts}`,
    ];
  }

  private describeOutcome(seedCount: string): string {
    // This failure is reported with the last seed, but concerns all seeds.
    const failedSweep = this.failing.find(({ failureOfSeeds }) => failureOfSeeds !== undefined);
    const ofRuns = this.failing.filter((report) => report !== failedSweep);
    const describe = (verb: string, runs: readonly ScenarioReport[]) =>
      runs.length > 0 && `${verb} with ${runs.length} of ${seedCount}: ${listSeeds(runs)}`;

    const phrases = compact([
      describe(
        'fails',
        ofRuns.filter((report) => !isUnknown(report)),
      ),
      describe('is unknown', ofRuns.filter(isUnknown)),
      failedSweep && describeSweepFailure(failedSweep.failure!.kind, seedCount),
    ]);
    if (phrases.length > 0) return phrases.join('; ');
    return `passes with ${seedCount}`;
  }

  /** Lists each note about a check once. A note that its subject never existed is shown only if every seed has it. */
  private locatedNoteLines(style: Style): string[] {
    const { reports } = this;
    const occurrences = reports.flatMap((report) =>
      shownNotes(report).map((note) => ({ report, note })),
    );
    const byCheck = groupBy(occurrences, ({ note }) => noteKey(note));

    return byCheck.flatMap((group) => {
      const { note } = group[0]!;
      const affected = unique(group.map(({ report }) => report));
      if (note.code === IDLE && affected.length < reports.length) return [];

      const affectedSeeds = `${affected.length > 1 ? 'seeds' : 'seed'} ${listSeeds(affected)}`;
      const seeds = isAboutAllRuns(note.code) ? 'all seeds' : affectedSeeds;

      const line = placedText(toNoteLine(note));
      return formatNote(`${line}   ${style.dim(`with ${seeds}`)}`, style);
    });
  }

  private cappedTimes(style: Style): string[] {
    const times = this.reports.flatMap(({ capped = [] }) => capped);
    const configuredTimes = uniqueBy(times, ({ programs: _, ...time }) =>
      JSON.stringify(time),
    ).filter(({ isDefault }) => !isDefault);
    return configuredTimes.map((time) => formatNote(english(describeCapped(time)), style));
  }

  /** Lists each setting that decided a verdict, with one example seed. Only the first seeds are tested for it. */
  private decisiveSettings(style: Style): string[] {
    const notes = this.reports.flatMap((report) =>
      describeDecisiveSettings(report).map((note) => ({ seed: report.seed, text: english(note) })),
    );
    return uniqueBy(notes, ({ text }) => text).map(({ seed, text }) =>
      formatNote(`seed ${seed}: ${text}`, style),
    );
  }

  /** Lists each caveat once, with the text of its first occurrence and all seeds that hit it. */
  private caveats(style: Style): string[] {
    const occurrences = this.reports
      .flatMap(({ caveats = [] }) => caveats)
      .filter((caveat) => !isStopOrder(caveat));
    return uniqueBy(occurrences, ({ name }) => name).map((first) => {
      const affected = this.reports.filter(({ caveats }) =>
        caveats?.some(({ name }) => name === first.name),
      );
      const seeds = `${affected.length > 1 ? 'seeds' : 'seed'} ${listSeeds(affected)}`;
      return formatNote(`${formatCaveat(first)}, with ${seeds}`, style);
    });
  }
}

function isUnknown(report: ScenarioReport): boolean {
  return outcomeOf(report) === 'unknown';
}

function listSeeds(reports: readonly ScenarioReport[]): string {
  const seeds = reports.map(({ seed }) => seed);
  const more =
    seeds.length > MAX_LISTED_SEEDS ? `, and ${seeds.length - MAX_LISTED_SEEDS} more` : '';
  return seeds.slice(0, MAX_LISTED_SEEDS).join(', ') + more;
}

export function formatSeedFailure(report: ScenarioReport, style: Style): string[] {
  const { failure } = report;
  if (!failure) return [];
  const { file, line } = failure.at;
  const [headline = ''] = failure.message.split('\n');
  return [
    `   ${failure.isUnknown ? style.yellow('?') : style.red('✗')} ${describeSeed(report)}   ${headline}   ${style.dim(`${file}:${line}`)}`,
    `     ${style.dim(failure.replay ?? '')}`.trimEnd(),
  ];
}
