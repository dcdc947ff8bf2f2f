/**
 * Condenses the warnings about files to one note for each kind. A probable misspelling always has its own.
 *
 * A key is a configuration property. It is accepted if the project lists it in `ignored-keys.txt`; accepted keys are
 * counted, but not named. All other warnings are `unaccepted`.
 */

import { compact, groupBy, unique } from '../../core/base/util/lists.ts';
import { memoize } from '../../core/base/util/maps.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import type { CaveatResult } from '../../core/result/result.ts';
import { type LoadedFiles, warningsOf } from '../../core/scenario/load-files.ts';
import { allSteps, type ScenarioModel } from '../../core/scenario/model.ts';
import type { LoadedScenario } from '../../core/scenario/scenario-loader.ts';
import type { ScenarioRef } from '../../report/reporter.ts';
import { consequenceOf } from '../../report/summary/short-notes.ts';
import { pluralize } from '../../report/text/units.ts';
import { IGNORED_KEYS_FILE, ignoredKeyOf, readIgnoredKeys } from './ignored-keys.ts';
import { isProbableMisspelling, misspellingNotes } from './misspellings.ts';

const MAX_NAMED_KEYS = 8;
const SEE_VALIDATE = '(see `quorate validate`)';

export interface WarningNotes {
  readonly notes: readonly string[];
  /** Whether a run's caveat only repeats a note about `scenario`, or about any scenario if that is omitted. */
  isNoted(caveat: CaveatResult, scenario?: ScenarioRef): boolean;
}

/** With `namesEveryKey`, the notes name every property, including those in `ignored-keys.txt`. */
export function warningNotes(
  warnings: readonly Problem[],
  loaded: LoadedFiles['loaded'],
  namesEveryKey = false,
): WarningNotes {
  const scenarios = loaded.filter((item) => 'cluster' in item);
  const accepted = acceptedKeys(warnings, scenarios, namesEveryKey);
  const unaccepted = warnings.filter((warning) => !accepted.covers(warning));
  const notes = [
    ...condenseWarnings(unaccepted, namesEveryKey ? Infinity : MAX_NAMED_KEYS),
    ...accepted.notes,
  ];

  const notedKeys = memoize((scenario: LoadedScenario) => keysNotedFor(scenario, namesEveryKey));
  const isNoted = (caveat: CaveatResult, scenario?: ScenarioRef) =>
    scenarios
      .filter(({ model }) => !scenario || model.file === scenario.file)
      .map(notedKeys)
      .some((keys) => repeatsNote(caveat, keys));

  return { notes, isNoted };
}

function condenseWarnings(warnings: readonly Problem[], maxKeys: number): string[] {
  const typos = warnings.filter(isProbableMisspelling);
  const wellSpelt = warnings.filter((warning) => !typos.includes(warning));
  const recoveryKeys = unique(wellSpelt.flatMap(({ recoveryKey }) => recoveryKey ?? []));

  const unrelatedToRecovery = wellSpelt.filter(({ recoveryKey }) => !recoveryKey);
  const ignoredKeys = unique(keysOf(unrelatedToRecovery));
  const withoutKey = unrelatedToRecovery.filter((warning) => ignoredKeyOf(warning) === undefined);

  return compact([
    ...misspellingNotes(typos),
    recoveryKeys.length > 0 &&
      `these properties affect recovery, but are not simulated: ${listKeys(recoveryKeys, maxKeys)}`,
    ignoredKeys.length > 0 &&
      `these properties have no effect in the simulation: ${listKeys(ignoredKeys, maxKeys)}`,
    ...groupBy(withoutKey, ({ code }) => code).map(noteOfKind),
  ]);
}

interface NotedKeys {
  readonly accepted: ReadonlySet<string>;
  readonly affectingRecovery: ReadonlySet<string>;
}

function repeatsNote(caveat: CaveatResult, { accepted, affectingRecovery }: NotedKeys): boolean {
  const mayNotice = consequenceOf(caveat)?.code === 'real-daemon-may-notice';
  return accepted.has(caveat.name) || (mayNotice && affectingRecovery.has(caveat.name));
}

/**
 * Returns the keys that the notes already cover, so that a run's caveats need not repeat them. A key that the scenario
 * itself sets is under test, so it never counts as accepted.
 */
function keysNotedFor(scenario: LoadedScenario, namesEveryKey: boolean): NotedKeys {
  const warnings = warningsOf(scenario);
  const { covers } = acceptedKeys(warnings, [scenario], namesEveryKey);
  const unaccepted = warnings.filter((warning) => !covers(warning));
  const named = keysOf(unaccepted);
  return {
    accepted: new Set(keysOf(warnings).filter((key) => !named.includes(key))),
    affectingRecovery: new Set(unaccepted.flatMap(({ recoveryKey }) => recoveryKey ?? [])),
  };
}

interface AcceptedKeys {
  /** Printed in place of their warnings. */
  readonly notes: readonly string[];
  covers(warning: Problem): boolean;
}

/** The keys that the project has accepted as having no effect. With `namesEveryKey`, none counts as accepted. */
export function acceptedKeys(
  warnings: readonly Problem[],
  loaded: LoadedFiles['loaded'],
  namesEveryKey = false,
): AcceptedKeys {
  const accepted = namesEveryKey ? new Set<string>() : acceptedWarnings(loaded);
  const covers = (warning: Problem) => accepted.has(identityOf(warning));
  const count = unique(keysOf(warnings.filter(covers))).length;
  const note = `the simulation ignores ${pluralize(count, 'setting')} listed in ${IGNORED_KEYS_FILE}`;
  return { notes: count > 0 ? [note] : [], covers };
}

/**
 * Returns the identities of the warnings that `ignored-keys.txt` suppresses. Every cluster with the warning must list
 * its property. Warnings located in a scenario's own files are never suppressed.
 */
function acceptedWarnings(loaded: LoadedFiles['loaded']): Set<string> {
  const listed = new Set<string>();
  const unlisted = new Set<string>();
  const scenarios = loaded.filter((item) => 'cluster' in item);
  const scenarioFiles = new Set(scenarios.flatMap(({ model }) => filesOfScenario(model)));
  for (const cluster of unique(loaded.map((item) => ('cluster' in item ? item.cluster : item)))) {
    const ignoredKeys = readIgnoredKeys(cluster);
    for (const warning of warningsOf(cluster)) {
      const isListed =
        ignoredKeys.has(ignoredKeyOf(warning) ?? '') && !scenarioFiles.has(warning.at.file);
      (isListed ? listed : unlisted).add(identityOf(warning));
    }
  }
  return new Set([...listed].filter((identity) => !unlisted.has(identity)));
}

function identityOf(warning: Problem): string {
  const { file, line, column } = warning.at;
  return JSON.stringify([warning.code, ignoredKeyOf(warning), file, line, column]);
}

function keysOf(warnings: readonly Problem[]): string[] {
  return warnings.flatMap((warning) => ignoredKeyOf(warning) ?? []);
}

function filesOfScenario({ file, timeline }: ScenarioModel): string[] {
  return [file, ...allSteps(timeline).map(({ at }) => at.file)];
}

function listKeys(keys: readonly string[], maxKeys: number): string {
  const named = keys.slice(0, maxKeys).map((key) => `\`${key}\``);
  const more = keys.length > maxKeys ? ` and ${keys.length - maxKeys} more ${SEE_VALIDATE}` : '';
  return named.join(', ') + more;
}

function noteOfKind([first, ...others]: readonly Problem[]): string {
  const more = others.length > 0 ? `, and ${others.length} more` : '';
  return `${first?.at.file}: ${first?.message}${more} ${SEE_VALIDATE}`;
}
