/** Derives what all reporters show about a run: its outcome, unique name, key facts and notes. */

import { english } from '../core/base/errors/message.ts';
import { compact, groupBy } from '../core/base/util/lists.ts';
import type { Span } from '../core/plugin/values/source.ts';
import { programsOf } from '../core/result/caveats.ts';
import type { Failure } from '../core/result/failure.ts';
import { IDLE, isLocated, type LocatedNote } from '../core/result/note.ts';
import { readNotes } from '../core/result/released-notes.ts';
import type { CaveatResult } from '../core/result/result.ts';
import { LOST_WRITES } from '../core/scenario/fails.ts';
import { failingLevel } from '../core/scenario/strict-levels.ts';
import { describeSeed } from '../core/scenario/uptime.ts';
import { describeCapped } from './failure/capped.ts';
import type { ScenarioReport } from './reporter.ts';
import { formatAssumptions, isStopOrder } from './summary/assumptions.ts';
import { describeDecisiveSync } from './summary/decisive-syncs.ts';
import { formatSubstitutions } from './summary/substituted-releases.ts';
import { sanitizeLine } from './text/clean.ts';
import { lineDiff } from './text/line-diff.ts';
import type { Style } from './text/style.ts';
import { formatTimestamp, formatVersions, humanDuration, pluralize } from './text/units.ts';

/** `broken` means that a bug in the code or an exceeded limit left the scenario without a verdict. */
export type RunStatus = 'passed' | 'failed' | 'broken' | 'interrupted' | 'skipped';

export function outcomeOf({ passed, interrupted, skipped, failure }: ScenarioReport): RunStatus {
  if (skipped !== undefined) return 'skipped';
  if (passed) return 'passed';
  if (interrupted) return 'interrupted';
  return failure && failure.exit > 1 ? 'broken' : 'failed';
}

export function outcomeBadge(outcome: RunStatus, style: Style): string {
  const badges = {
    passed: style.green(' PASS '),
    failed: style.red(' FAIL '),
    broken: style.red(' FAIL '),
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

/** `3.2 s of virtual time in 0.21 s, seed 7, trace 7f3a…`: the facts that identify a run. */
export function formatRunFacts(scenario: ScenarioReport): string[] {
  const { virtualTimeMs, wallTimeMs, traceHash, determinism } = scenario;
  if (scenario.real) {
    const versions = formatVersions(scenario.real.versions);
    return [`${humanDuration(wallTimeMs)} on the real software`, versions];
  }

  const substitutions = formatSubstitutions([scenario]);
  if (scenario.realProcesses)
    return [
      ...substitutions,
      `${humanDuration(wallTimeMs)} with real processes`,
      'not deterministic',
    ];

  const facts = [
    ...substitutions,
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
  return readNotes(scenario).filter(isLocated).map(toNoteLine);
}

export function toNoteLine(note: LocatedNote): NoteLine & { at: Span } {
  const { subject, code, rule, at } = note;
  const message = english(note.message);
  if (code === IDLE) return { text: `${subject} had nothing to check: ${message}`, at };

  const hint = note.hint && english(note.hint);
  const label = Number.isFinite(failingLevel(note)) ? rule : `${rule}, informational`;
  return { text: `${subject}: ${message}. ${hint} [${label}]`, at };
}

/** A short note lists at most this many names. Above that, it gives only their count. */
export const MAX_LISTED = 3;

/** Returns the notes to print with a run. `isWhole` also names idle and disabled invariants, and capped defaults. */
export function runNotes(scenario: ScenarioReport, isWhole = true): NoteLine[] {
  const { workloads, without, cut } = scenario;
  const expectedFailure = scenario.expectedFailure ?? scenario.brokeAsTold;
  const notes: NoteLine[] = locatedNoteLines(scenario);
  const addNote = (text: string) => void notes.push({ text, at: undefined });

  const idle = readNotes(scenario)
    .filter((note) => !isLocated(note))
    .map(({ subject }) => subject);
  if (isWhole && idle.length > 0) {
    addNote(`${pluralize(idle.length, 'invariant')} had nothing to check: ${idle.join(', ')}`);
  }

  for (const caveat of scenario.caveats ?? [])
    if (!isStopOrder(caveat)) addNote(formatCaveat(caveat));
  for (const line of formatAssumptions([scenario], isWhole)) addNote(line);
  for (const capped of scenario.capped ?? [])
    if (isWhole || !capped.isDefault) addNote(english(describeCapped(capped)));
  for (const sync of scenario.decisiveSyncs ?? []) addNote(english(describeDecisiveSync(sync)));

  if (scenario.real) {
    const slack = `time limits are extended by ${humanDuration(scenario.real.slackMs)}`;
    addNote(
      `real runs do not check invariants or trace causes; a power-off loses no unsynced data; ${slack}`,
    );
  }

  if (cut) {
    const left = `skipped ${pluralize(cut.notPlayed, 'step')} after it and the final checks`;
    addNote(`ran up to line ${cut.line}; ${left}`);
  }

  const byHand = scenario.steps.filter((step) => step.byHand).length;
  if (byHand > 0) {
    addNote(
      `includes ${pluralize(byHand, 'step')} entered interactively, so it differs from the file`,
    );
  }

  for (const same of groupBy(without, ({ because }) => because)) {
    const names = same.map(({ invariant }) => invariant);
    const isListed = isWhole || names.length <= MAX_LISTED;
    const what = isListed ? names.join(', ') : `${names.length} invariants`;
    addNote(`without ${what}: ${same[0]!.because}`);
  }

  for (const { name, early, gapHides } of workloads) {
    if (gapHides)
      addNote(`${name}.longest-gap does not show that ${gapHides}; check ${name}.longest-outage`);
    for (const same of groupBy(early, ({ how }) => how)) {
      const { how, atMs } = same[0]!;
      const hosts = same.map(({ host }) => host).join(', ');
      addNote(
        `workload \`${name}\` ended early on ${hosts} at ${formatTimestamp(atMs)} s (${how})`,
      );
    }
  }

  if (expectedFailure) {
    const { by, message, atMs } = expectedFailure;
    const reason = isOfPluginInvariant(expectedFailure) ? message : `${by}: ${message}`;
    addNote(`failed as expected: ${reason}   at ${formatTimestamp(atMs)} s`);
  }
  return notes;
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
  const only = (wanted: 'expected' | 'actual') =>
    lines
      .filter(({ side }) => side === wanted)
      .map(({ text }) => text)
      .join('\n');
  return { expected: only('expected'), actual: only('actual') };
}

function onOneLine(text: string): string {
  const characters = [...text.trim().split('\n').map(sanitizeLine).join(' | ')];
  const cut = characters.length > MAX_VALUE_LENGTH ? '…' : '';
  return characters.slice(0, MAX_VALUE_LENGTH).join('') + cut || '(nothing)';
}

const MAX_VALUE_LENGTH = 200;

/** Whether a plugin's invariant failed. The message then already includes its name and the observed value. */
export function isOfPluginInvariant({ kind, by }: Pick<Failure, 'kind' | 'by'>): boolean {
  return kind === 'invariant' && by !== 'linearizability' && by !== LOST_WRITES;
}
