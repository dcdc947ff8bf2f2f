/** Derives what all reporters show about a run: its outcome, unique name, key facts and notes. */

import { english } from '../core/base/errors/message.ts';
import { compact, groupBy, uniqueBy } from '../core/base/util/lists.ts';
import type { Span } from '../core/plugin/values/source.ts';
import { programsOf } from '../core/result/caveats.ts';
import type { Failure } from '../core/result/failure.ts';
import { IDLE, isLocated, type LocatedNote } from '../core/result/note.ts';
import type { CaveatResult, WorkloadResult } from '../core/result/result.ts';
import { decidingWaivedNotes, readNotes } from '../core/result/stored-notes.ts';
import { noteKey } from '../core/rules/judge.ts';
import { LOST_WRITES } from '../core/scenario/fails.ts';
import { describeSeed } from '../core/scenario/uptime.ts';
import { describeCapped } from './failure/capped.ts';
import type { ScenarioReport } from './reporter.ts';
import { formatAssumptions, isStopOrder } from './summary/assumptions.ts';
import { describeDecisiveSettings } from './summary/decisive-settings.ts';
import { formatReleaseRemarks } from './summary/release-remarks.ts';
import { describeSurvivedCuts } from './summary/survived-cuts.ts';
import { sanitizeLine } from './text/clean.ts';
import { lineDiff } from './text/line-diff.ts';
import { formatNote, type Style } from './text/style.ts';
import { formatTimestamp, formatVersions, humanDuration, pluralize } from './text/units.ts';

/** `broken` means that a bug in the code or an exceeded limit left the scenario without a verdict. */
export type RunStatus = 'passed' | 'failed' | 'unknown' | 'broken' | 'interrupted' | 'skipped';

export function outcomeOf({ passed, interrupted, skipped, failure }: ScenarioReport): RunStatus {
  if (skipped !== undefined) return 'skipped';
  if (passed) return 'passed';
  if (interrupted) return 'interrupted';
  if (failure?.isUnknown) return 'unknown';
  return failure && failure.exit > 1 ? 'broken' : 'failed';
}

/** One character for a run in a list or table. */
export function outcomeMark({
  passed,
  failure,
}: Pick<ScenarioReport, 'passed' | 'failure'>): string {
  if (passed) return '✓';
  return failure?.isUnknown ? '?' : '✗';
}

/** @param remarks qualify the word, as in `PASS, 1 waived` */
export function outcomeBadge(
  outcome: RunStatus,
  style: Style,
  remarks: readonly string[] = [],
): string {
  const text = (word: string) => ` ${[word, ...remarks].join(', ')} `;
  const badges = {
    passed: style.green(text('PASS')),
    failed: style.red(text('FAIL')),
    unknown: style.yellow(text('UNKNOWN')),
    broken: style.red(text('FAIL')),
    interrupted: style.yellow(' STOP '),
    skipped: ' SKIP ',
  };
  return style.inverse(badges[outcome]);
}

/** Returns a name that is unique within a sweep: the scenario's name, plus the seed if it is not the default. */
export function testCaseName({
  name,
  seed,
  failureOfSeeds,
}: Pick<ScenarioReport, 'name' | 'seed' | 'failureOfSeeds'>): string {
  if (failureOfSeeds !== undefined) return `${name} (all ${failureOfSeeds} seeds)`;
  return seed === 1 ? name : `${name} (seed ${seed})`;
}

/** Splits a run into test cases: a failure of the whole sweep is a separate case after the last seed. */
export function toTestCases(report: ScenarioReport): readonly ScenarioReport[] {
  const { failureOfSeeds, ...run } = report;
  if (failureOfSeeds === undefined) return [report];
  return [
    { ...run, passed: true, failure: undefined },
    { ...report, wallTimeMs: 0 },
  ];
}

/** Whether real software took part. Such a run uses wall-clock time, and cannot be replayed. */
export function isRealRun({
  real,
  realProcesses,
}: Pick<ScenarioReport, 'real' | 'realProcesses'>): boolean {
  return real !== undefined || realProcesses !== undefined;
}

/** `3.2 s of virtual time in 0.21 s, seed 7, trace 7f3a…`: the facts that identify a run. */
export function formatRunFacts(scenario: ScenarioReport): string[] {
  return [...formatLeniency([scenario]), ...identifyingFacts(scenario)];
}

/** Says how far the user has lowered the bar for these runs: `1 waived`, or `not strict`. */
export function formatLeniency(
  runs: readonly Pick<ScenarioReport, 'vacuous' | 'waived' | 'isStrict'>[],
): string[] {
  const count = uniqueBy(runs.flatMap(decidingWaivedNotes), noteKey).length;
  if (runs.some(({ isStrict }) => isStrict === false)) return ['not strict'];
  return count > 0 ? [`${count} waived`] : [];
}

export function identifyingFacts(scenario: ScenarioReport): string[] {
  const { virtualTimeMs, wallTimeMs, traceHash, determinism } = scenario;
  if (scenario.real) {
    const versions = formatVersions(scenario.real.versions);
    return [`${humanDuration(wallTimeMs)} on the real software`, versions];
  }

  const releaseRemarks = formatReleaseRemarks([scenario]);
  if (scenario.realProcesses)
    return [
      ...releaseRemarks,
      `${humanDuration(wallTimeMs)} with real processes`,
      'not deterministic',
    ];

  const facts = [
    ...releaseRemarks,
    `${humanDuration(virtualTimeMs)} of virtual time in ${humanDuration(wallTimeMs)}`,
    describeSeed(scenario),
    traceHash === '' ? 'no trace' : `trace ${traceHash.slice(0, SHORT_HASH_LENGTH)}`,
  ];

  if (determinism?.same) facts.push(`identical in ${determinism.variants.length} variants`);
  return facts;
}

export const SHORT_HASH_LENGTH = 12;

/** A line under a run's verdict, as it is printed. */
export interface NoteLine {
  readonly text: string;
  readonly at: Span | undefined;
}

/** Returns a line for each note that points at the user's files. */
export function locatedNoteLines(scenario: ScenarioReport): (NoteLine & { at: Span })[] {
  return shownNotes(scenario).map(toNoteLine);
}

/** Leaves out the note that is shown as the failure, and the waived ones that would only have informed. */
export function shownNotes(scenario: ScenarioReport): LocatedNote[] {
  const { failure } = scenario;
  const failureKey = failure?.kind === 'strict' && noteKey({ code: failure.by, at: failure.at });
  const others = readNotes(scenario).filter((note) => noteKey(note) !== failureKey);
  return [...others, ...decidingWaivedNotes(scenario)].filter(isLocated);
}

export function formatNoteLine({ text, at }: NoteLine, style: Style): string {
  const place = at ? `   ${style.dim(`${at.file}:${at.line}`)}` : '';
  return formatNote(text + place, style);
}

export function toNoteLine(note: LocatedNote): NoteLine & { at: Span } {
  const { subject, code, effect, waiver, at } = note;
  const message = english(note.message);
  if (code === IDLE) return { text: `${subject} had nothing to check: ${message}`, at };

  if (waiver) return { text: `${subject}: ${message}. Waived: ${waiver.because} [${code}]`, at };

  const hint = note.hint && english(note.hint);
  const label = effect === 'informs' ? `${code}, informational` : code;
  return { text: `${subject}: ${message}. ${hint} [${label}]`, at };
}

/** A short note lists at most this many names. Above that, it gives only their count. */
export const MAX_LISTED = 3;

/** Returns the notes to print with a run. `isWhole` also names idle and disabled invariants, and capped defaults. */
export function runNotes(scenario: ScenarioReport, isWhole = true): NoteLine[] {
  const texts = [
    ...(isWhole ? idleInvariantNotes(scenario) : []),
    ...fidelityNotes(scenario, isWhole),
    ...invocationNotes(scenario),
    ...survivedCutNotes(scenario),
    ...disabledInvariantNotes(scenario, isWhole),
    ...scenario.workloads.flatMap(workloadNotes),
    ...expectedFailureNotes(scenario),
  ];
  return [...locatedNoteLines(scenario), ...texts.map((text) => ({ text, at: undefined }))];
}

function idleInvariantNotes(scenario: ScenarioReport): string[] {
  const names = readNotes(scenario)
    .filter((note) => !isLocated(note))
    .map(({ subject }) => subject);
  if (names.length === 0) return [];
  return [`${pluralize(names.length, 'invariant')} had nothing to check: ${names.join(', ')}`];
}

/** Leaves out the stop order, which is listed as an assumption, and what a note of a strict run repeats in full. */
export function shownCaveats({ caveats = [], isStrict }: ScenarioReport): CaveatResult[] {
  return caveats.filter(
    (caveat) => !isStopOrder(caveat) && !(isStrict && caveat.doubt === 'behaviour'),
  );
}

/** Where a real cluster may behave differently. */
function fidelityNotes(scenario: ScenarioReport, isWhole: boolean): string[] {
  const caveats = shownCaveats(scenario);
  const cappedTimes = (scenario.capped ?? []).filter(({ isDefault }) => isWhole || !isDefault);

  return [
    ...caveats.map(formatCaveat),
    ...formatAssumptions([scenario], isWhole),
    ...cappedTimes.map((capped) => english(describeCapped(capped))),
    ...describeDecisiveSettings(scenario).map(english),
  ];
}

function survivedCutNotes({ passed, real, realProcesses }: ScenarioReport): string[] {
  return passed ? describeSurvivedCuts((realProcesses ?? real)?.powerCuts ?? []) : [];
}

/** How this run differs from a simulation of the whole file. */
function invocationNotes({ real, cut, steps }: ScenarioReport): string[] {
  const notes: string[] = [];

  if (real) {
    const slack = `time limits are extended by ${humanDuration(real.slackMs)}`;
    notes.push(`real runs do not check invariants or trace causes; ${slack}`);
  }

  if (cut) {
    const skipped = `skipped ${pluralize(cut.notPlayed, 'step')} after it and the final checks`;
    notes.push(`ran up to line ${cut.line}; ${skipped}`);
  }

  const typedSteps = steps.filter((step) => step.byHand).length;
  if (typedSteps > 0) {
    notes.push(
      `includes ${pluralize(typedSteps, 'step')} entered interactively, so it differs from the file`,
    );
  }

  return notes;
}

function disabledInvariantNotes({ without }: ScenarioReport, isWhole: boolean): string[] {
  return groupBy(without, ({ because }) => because).map((group) => {
    const names = group.map(({ invariant }) => invariant);
    const isListed = isWhole || names.length <= MAX_LISTED;
    const invariants = isListed ? names.join(', ') : `${names.length} invariants`;
    return `without ${invariants}: ${group[0]!.because}`;
  });
}

function workloadNotes({ name, early, gapHides }: WorkloadResult): string[] {
  const notes: string[] = [];
  if (gapHides)
    notes.push(`${name}.longest-gap does not show that ${gapHides}; check ${name}.longest-outage`);

  for (const endings of groupBy(early, ({ how }) => how)) {
    const { how, atMs } = endings[0]!;
    const hosts = endings.map(({ host }) => host).join(', ');
    notes.push(
      `workload \`${name}\` ended early on ${hosts} at ${formatTimestamp(atMs)} s (${how})`,
    );
  }

  return notes;
}

function expectedFailureNotes(scenario: ScenarioReport): string[] {
  const failure = scenario.expectedFailure;
  if (!failure) return [];

  const { by, message, atMs } = failure;
  const reason = isOfPluginInvariant(failure) ? message : `${by}: ${message}`;
  return [`failed as expected: ${reason}   at ${formatTimestamp(atMs)} s`];
}

/** The text of a note with its place, for a report that has no other way to show the line. */
export function placedText({ text, at }: NoteLine): string {
  return at ? `${at.file}:${at.line}: ${text}` : text;
}

export function formatCaveat(caveat: CaveatResult): string {
  const places = programsOf(caveat).map(
    ({ program, hosts }) => `${program} on ${hosts.join(', ')}`,
  );
  return `${caveat.text}   ${places.join('; ')}, at ${formatTimestamp(caveat.atMs)} s`;
}

/** Summarizes a failure on one line, such as `expected active, last saw standby`. */
export function summarizeFailure(failure: Failure): string {
  // For a bug in code (exit code 3), `actual` holds only a host name, so use the message.
  if (failure.exit === 3 && failure.expected === undefined) return failure.message;
  const { expected, actual } = differingParts(failure);
  const values = compact([
    expected !== undefined && `expected ${onOneLine(expected)}`,
    actual !== undefined && `last saw ${onOneLine(actual)}`,
  ]);
  return values.length > 0 ? `${failure.message}: ${values.join(', ')}` : failure.message;
}

/** Leaves out the lines that two long texts share. */
function differingParts({ expected, actual, nearest, matched, comparable }: Failure) {
  if (!comparable || !expected?.includes('\n') || !actual?.includes('\n'))
    return { expected, actual: matched ?? nearest ?? actual };
  const lines = lineDiff(expected, actual);
  const textOnlyIn = (wanted: 'expected' | 'actual') =>
    lines
      .filter(({ side }) => side === wanted)
      .map(({ text }) => text)
      .join('\n');
  return { expected: textOnlyIn('expected'), actual: textOnlyIn('actual') };
}

function onOneLine(text: string): string {
  const characters = [...text.trim().split('\n').map(sanitizeLine).join(' | ')];
  const ellipsis = characters.length > MAX_VALUE_LENGTH ? '…' : '';
  return characters.slice(0, MAX_VALUE_LENGTH).join('') + ellipsis || '(nothing)';
}

const MAX_VALUE_LENGTH = 200;

/** Whether a plugin's invariant failed. The message then already includes its name and the observed value. */
export function isOfPluginInvariant({ kind, by }: Pick<Failure, 'kind' | 'by'>): boolean {
  return kind === 'invariant' && by !== 'linearizability' && by !== LOST_WRITES;
}
