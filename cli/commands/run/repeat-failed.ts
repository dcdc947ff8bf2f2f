/**
 * `--last-failed`: selects the runs that failed last time, each loaded with the options that it had.
 *
 * Options such as `--param` change what a file loads as, so the failures are grouped by their options, and each group
 * is loaded separately. `typed` is what the current command line says, which overrides the stored options.
 * `withOptions` then makes a group's options look as if they had been typed.
 */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import { pluralize } from '../../../report/text/units.ts';
import { toReportedError } from '../../output/errors.ts';
import type { Selection } from '../../selection/selection.ts';
import { type FailedRun, LastFailedStore, type RepeatedRun } from './last-failed.ts';
import { type LoadedRuns, type RunArguments, selectAll } from './run-arguments.ts';
import { identityOf, overriddenBy, type StoredOptions } from './run-options.ts';
import { replayFlagsOf } from './settings.ts';

/** The failures that had the same options. */
interface FailureGroup extends LoadedRuns {
  readonly failed: readonly FailedRun[];
  readonly runs: readonly RepeatedRun[];
}

type Load = (given: RunArguments) => Promise<LoadedFiles>;

export async function repeatFailed(typed: LoadedRuns, load: Load): Promise<LoadedRuns> {
  const store = new LastFailedStore();
  const groups = await loadGroups(store, typed, load);
  const runs = groups.flatMap((group) => group.runs);

  // Some reports, such as the HTML page, hold only one set of options. Give them the latest failure's.
  const latest = groups.findLast((group) => group.runs.length > 0);
  if (!latest) {
    const note = 'none of these scenarios failed last time, so running all of them';
    return { ...typed, selection: { ...typed.selection, notes: [...typed.selection.notes, note] } };
  }

  const { selection } = latest;
  const total = pluralize(countScenarios([...selection.runs, ...runs]), 'scenario');
  const note = `${countScenarios(runs)} of ${total} failed last time; running only those`;
  const repeated = groups.flatMap(({ failed, runs }) =>
    failed.filter((entry) => runs.some((run) => store.matches(entry, run))),
  );
  const missing = missingOptions(repeated, typed.given);

  return {
    given: withStrictestChecks(latest.given, repeated),
    loaded: {
      ...latest.loaded,
      sources: new Map(groups.flatMap(({ loaded }) => [...loaded.sources])),
      registries: new Map(groups.flatMap(({ loaded }) => [...loaded.registries])),
    },
    selection: {
      runs: missing.length > 0 ? [] : runs,
      problems: problemsOf(groups, latest, store),
      errors: [...selection.errors, ...missing],
      notes: [...selection.notes, note],
    },
  };
}

function countScenarios(runs: readonly PlannedRun[]): number {
  const scenarioKeyOf = ({ scenario, cut }: PlannedRun) =>
    [scenario.file, scenario.name, cut?.line].join('\n');
  return unique(runs.map(scenarioKeyOf)).length;
}

async function loadGroups(
  store: LastFailedStore,
  typed: LoadedRuns,
  load: Load,
): Promise<FailureGroup[]> {
  const { given, loaded } = typed;
  const files = new Set([...loaded.sources.keys()].map((file) => store.nameOf(file)));

  const optionsOf = (failed: FailedRun) => {
    // A parameter that the file no longer declares would be an error.
    const declared = loaded.params.filter(({ file }) => store.nameOf(file) === failed.file);
    const param = Object.entries(failed.options?.param ?? {}).filter(([name]) =>
      declared.some((parameter) => parameter.name === name),
    );
    return overriddenBy(given.typed, { ...failed.options, param: Object.fromEntries(param) });
  };

  const stored = store.read().filter(({ file }) => files.has(file));
  const groups: FailureGroup[] = [];
  for (const failed of groupBy(stored, (entry) => identityOf(optionsOf(entry)))) {
    const options = optionsOf(failed[0]!);
    const groupArguments = withStrictestChecks(withOptions(given, options), failed);
    const groupFiles =
      identityOf(options) === identityOf(given.typed) ? loaded : await load(groupArguments);
    const group = {
      given: groupArguments,
      loaded: groupFiles,
      selection: selectAll(groupFiles, groupArguments),
      failed,
    };
    groups.push({ ...group, runs: runsOf(group, store, given.typed) });
  }
  return groups;
}

/**
 * Selects a group's runs. Without `--seed` or `--seeds`, each scenario runs with the seeds that failed. `repeats` lets
 * a passing run clear the stored failure, so it is omitted if the command line overrides an option.
 */
function runsOf(
  { given, selection, failed }: Omit<FailureGroup, 'runs'>,
  store: LastFailedStore,
  typed: StoredOptions,
): RepeatedRun[] {
  const isOverridden = identityOf(typed) !== identityOf({});
  return selection.runs.flatMap((run) => {
    const matchingEntries = failed.filter((entry) => store.matches(entry, run));
    const repeated = { ...run, options: given.typed };
    if (given.settings.seeds) return matchingEntries.length > 0 ? [repeated] : [];

    const sweep = matchingEntries.some(({ isOfSweep }) => isOfSweep)
      ? unique(matchingEntries.map(({ seed }) => seed))
      : undefined;

    return uniqueBy(matchingEntries, ({ seed }) => String(seed)).map((entry) => ({
      ...repeated,
      seed: entry.seed,
      sweep,
      ...(!isOverridden && { repeats: entry }),
    }));
  });
}

function withOptions(given: RunArguments, options: StoredOptions): RunArguments {
  const { flags } = given;
  const { uptime, param, maxTime = flags.maxTime, slack = flags.slack } = options;
  const software = { ...flags.software, ...options.software };
  const { isStrict: _, verifyDeterminism: __, ...identifying } = options;
  return {
    ...given,
    typed: { ...identifying, ...given.typed, param, software: options.software },
    flags: { ...flags, uptime: uptime ?? flags.uptime, param, software, maxTime, slack },
    uptime: uptime ? { range: uptime, overrides: true } : given.uptime,
  };
}

/** A suite has one mode, so all its runs get the checks with which one of them failed. */
function withStrictestChecks(given: RunArguments, failed: readonly FailedRun[]): RunArguments {
  const { flags, settings, typed } = given;
  const wasStrict = failed.some(({ options }) => options?.isStrict);
  const isStrict = typed.isStrict ?? (settings.isStrict || wasStrict);
  const isRepeatable = flags.break === undefined && !flags.pause && !flags.update && !typed.isReal;
  const verifyDeterminism =
    settings.verifyDeterminism ||
    (isRepeatable && failed.some(({ options }) => options?.verifyDeterminism));
  const replayFlags = replayFlagsOf(flags, isStrict);
  return { ...given, settings: { ...settings, isStrict, verifyDeterminism, replayFlags } };
}

/**
 * Reports the flags that the user must pass again: secret parameters, which are never stored, and `--executor real`,
 * which is never applied implicitly.
 */
function missingOptions(
  repeated: readonly FailedRun[],
  { flags }: RunArguments,
): Selection['errors'] {
  const missing = repeated.flatMap(({ options }) => [
    ...(options?.secretParams ?? [])
      .filter((name) => flags.param?.[name] === undefined)
      .map((name) => `--param ${name}=…`),
    ...(options?.isReal && flags.executor === undefined ? ['--executor real'] : []),
  ]);
  if (missing.length === 0) return [];
  const parameters = { flags: unique(missing).join(' ') };
  return [toReportedError(new QuorateError('command-line/not-stored', parameters))];
}

/**
 * Collects load errors. For a file with stored failures, only the groups that contain those failures count, since the
 * file may be invalid without their parameters.
 */
function problemsOf(groups: readonly FailureGroup[], latest: FailureGroup, store: LastFailedStore) {
  const hasFile = ({ failed }: FailureGroup, file: string) =>
    failed.some((entry) => entry.file === store.nameOf(file));
  const isResponsibleFor = (group: FailureGroup, file: string) => {
    const hasStoredFailures = groups.some((candidate) => hasFile(candidate, file));
    return hasStoredFailures ? hasFile(group, file) : group === latest;
  };

  const problems = groups.flatMap((group) =>
    group.selection.problems.filter(({ at }) => isResponsibleFor(group, at.file)),
  );
  return uniqueBy(problems, ({ at, message }) => JSON.stringify([at, message]));
}
