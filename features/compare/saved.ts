/**
 * Saved outcomes of the real software: `real/NAME.json` beside the scenario file `NAME.yaml`. They are
 * matched by a fingerprint that ignores comments, names and time limits.
 */

import { existsSync } from 'node:fs';
import { dirname, join, parse } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { readText } from '../../core/base/input/text.ts';
import { readFileHead } from '../../core/base/output/marks.ts';
import { checkOutput } from '../../core/base/output/outputs.ts';
import { createParentDirectory, replaceFile } from '../../core/base/output/write-file.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { describeDamage } from '../../core/scenario/schema/published.ts';
import { describeJsonError } from '../../core/stdlib/formats/syntax-errors.ts';
import { JAVA_PRODUCT, javaReleaseOf } from '../../core/stdlib/java/version.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { withDisks } from '../apache/disks-on-demand.ts';
import type { LeftOutCheck } from '../apache/support/left-out.ts';
import type { HighLoad } from './load.ts';
import type { ComparedOutcome } from './outcome.ts';
import {
  changedExpectations,
  expectationsOf,
  type SavedExpectation,
} from './saved-expectations.ts';
import { scenarioFingerprint } from './saved-fingerprint.ts';
import type { UnconfirmedCheck } from './unconfirmed.ts';
import { checksOutsideFingerprint, savedFor, withFailureDetails } from './upgrade/index.ts';

const FORMAT = 1;
/** How a file of this format begins, even if the rest is damaged. */
const FILE_START = /^\{\s*"format": 1,\s*"scenarios":/;

interface SavedOutcomes {
  readonly format: number;
  /** One for each cell of the scenario's matrix. */
  readonly scenarios: readonly SavedOutcome[];
}

export interface SavedOutcome extends HighLoad {
  readonly name: string;
  readonly fingerprint: string;
  readonly versions: Readonly<Record<string, string>>;
  readonly slackMs: number;
  /** Without it, any number above 0 met a lower limit of `ops`, `acknowledged` or `rate`. */
  readonly hasExactCounts?: boolean;
  /** Without it, the hosts had isolated disks only if the cluster sets `disk.isolated`. */
  readonly hasIsolatedDisks?: boolean;
  /** How long the real cluster idled before the timeline. Absent if it did not. */
  readonly uptimeMs?: number | undefined;
  /** How long the simulation took in the same comparison. */
  readonly simulationMs: number;
  /** The checks that the run did not have, because real hosts could not observe them. */
  readonly leftOut?: readonly LeftOutCheck[];
  readonly outcome: ComparedOutcome;
  /** What each step and `whenever` rule expected of the real run. */
  readonly expectations?: readonly SavedExpectation[];
}

export function savedOutcomePath({ file }: Pick<ScenarioModel, 'file'>): string {
  return join(dirname(file), 'real', `${parse(file).name}.json`);
}

/**
 * Finds an outcome with the scenario's fingerprint and releases, preferring one with its name. Returns 'out of date' if
 * only the name matches.
 * @throws QuorateError real/bad-outcome
 */
export function findSavedOutcome(scenario: ScenarioModel): SavedOutcome | 'none' | 'out of date' {
  const outcomes = readSaved(savedOutcomePath(scenario));
  const matching = outcomes
    .filter(savedFor(scenario))
    .filter((entry) => isOfReleases(entry, scenario));
  const named = (entry: SavedOutcome) => entry.name === scenario.name;
  return matching.find(named) ?? matching[0] ?? (outcomes.some(named) ? 'out of date' : 'none');
}

/** The scenario with the disks that the real hosts had, so that the simulation can be compared with them. */
export function withDisksAsSaved(scenario: ScenarioModel, saved: SavedOutcome): ScenarioModel {
  return withDisks(scenario, saved.hasIsolatedDisks === true);
}

/** @param played the part of the scenario that real hosts can run */
export function unconfirmedChecks(
  saved: SavedOutcome,
  scenario: ScenarioModel,
  played: ScenarioModel,
): UnconfirmedCheck[] {
  return saved.expectations
    ? changedExpectations(scenario, saved.expectations, saved.outcome)
    : checksOutsideFingerprint(saved, played);
}

function isOfReleases({ versions }: SavedOutcome, { cluster }: ScenarioModel): boolean {
  return Object.entries(cluster.software ?? {}).every(([name, version]) =>
    name === JAVA_PRODUCT
      ? javaReleaseOf(versions[name]) === javaReleaseOf(version)
      : versions[name] === version,
  );
}

export function hasOutcomeOfIdleMachine(scenario: ScenarioModel): boolean {
  const outcomes = readOrEmpty(savedOutcomePath(scenario));
  return outcomes.filter(savedFor(scenario)).some(({ overload }) => !overload);
}

/** `--save` edits and repairs saved outcomes, but no other file at their path. @throws QuorateError as {@link checkOutput} */
export function checkOutcomePath(scenario: ScenarioModel): void {
  const file = savedOutcomePath(scenario);
  const hasOutcomes = readOrEmpty(file).length > 0 || FILE_START.test(readFileHead(file));
  if (existsSync(file) && !hasOutcomes) checkOutput(file);
}

/** Replaces the saved outcome of this scenario, and keeps the outcomes of other matrix cells. */
export function saveOutcome(
  scenario: ScenarioModel,
  run: Omit<SavedOutcome, 'name' | 'fingerprint' | 'expectations'>,
): string {
  const file = savedOutcomePath(scenario);
  const { name, ...masked } = new SecretMask(scenario).inData({ name: scenario.name, ...run });
  const saved = {
    name,
    fingerprint: scenarioFingerprint(scenario),
    ...masked,
    expectations: expectationsOf(scenario),
  };

  const isOfScenario = savedFor(scenario);
  const keptOutcomes = readOrEmpty(file).filter(
    (other) =>
      other.name !== saved.name && (!isOfScenario(other) || !isOfReleases(other, scenario)),
  );
  const scenarios = [...keptOutcomes, saved].sort((a, b) => (a.name < b.name ? -1 : 1));

  createParentDirectory(file);
  replaceFile(file, `${JSON.stringify({ format: FORMAT, scenarios }, undefined, 1)}\n`);
  return file;
}

/** @throws QuorateError real/bad-outcome */
export function readSaved(file: string): readonly SavedOutcome[] {
  if (!existsSync(file)) return [];

  try {
    const saved: SavedOutcomes = JSON.parse(readText(file));
    if (saved?.format > FORMAT) throw new Error('a newer Quorate wrote it');
    if (saved?.format !== FORMAT && !saved?.scenarios)
      throw new Error('it is not a file of `quorate compare --save`');
    const damage = describeDamage('saved-outcomes', saved) ?? describeMissingSteps(saved);
    if (damage) throw new Error(`it is damaged: ${damage}`);
    return saved.scenarios.map(withFailureDetails);
  } catch (error) {
    throw new QuorateError('real/bad-outcome', {
      file,
      why: describeJsonError((error as Error).message),
    });
  }
}

/** Treats a broken file as empty, so that saving again repairs it. */
function readOrEmpty(file: string): readonly SavedOutcome[] {
  try {
    return readSaved(file);
  } catch {
    return [];
  }
}

/** An outcome without steps would agree with every run. */
function describeMissingSteps({ scenarios }: SavedOutcomes): string | undefined {
  const at = scenarios.findIndex(({ outcome }) => outcome.steps.length === 0);
  return at < 0 ? undefined : `\`scenarios[${at}].outcome.steps\` is empty`;
}
