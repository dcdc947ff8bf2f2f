/** Selects scenarios and seeds by the flags. An empty selection is an error. */

import type { Facts, Text } from '../../core/base/errors/message.ts';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { ErrorCode } from '../../core/base/errors/table.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';
import { formatList, problem } from '../../core/plugin/values/problem.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import { type PlannedRun, uniqueNameFilter } from '../../core/runner/planned-run.ts';
import { truncateAtLine } from '../../core/runner/up-to-line.ts';
import { uptimeFlags } from '../../core/scenario/deciding-settings.ts';
import type { LoadedFiles } from '../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { maskOfFiles, type SecretMask } from '../../report/redaction/secret-mask.ts';
import type { ReportedError } from '../../report/reporter.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { toReportedError } from '../output/errors.ts';
import type { TagFilter } from './filters.ts';
import { cellLabel, publicName } from './public-names.ts';
import type { RunTargets } from './targets.ts';

interface SelectionCriteria extends Pick<RunFlags, 'name' | 'tag' | 'uptime'> {
  readonly targets: RunTargets;
  /** Each scenario runs once per seed. If undefined, each scenario uses its own seed. */
  readonly seeds?: readonly number[] | undefined;
  readonly flags?: readonly string[];
}

export interface Selection {
  /** Identifies the full set of runs, so that `merge-reports` can match its shards. Set only with `--shard`. */
  readonly sweepId?: string;
  readonly runs: readonly PlannedRun[];
  readonly problems: readonly Problem[];
  readonly errors: readonly ReportedError[];
  readonly notes: readonly string[];
}

/** Returns errors in the result instead of throwing them. */
export function selectRuns(loaded: LoadedFiles, criteria: SelectionCriteria): Selection {
  const { scenarios, problems } = loaded;
  const { targets } = criteria;

  if (scenarios.length === 0) {
    if (problems.length > 0) return { runs: [], problems, errors: [], notes: [] };
    return { runs: [], problems: [nothingMatched(targets.paths)], errors: [], notes: [] };
  }

  const mask = maskOfFiles(loaded);
  const selected = filterScenarios(scenarios, criteria, mask);
  if (selected instanceof QuorateError)
    return { runs: [], problems, errors: [toReportedError(selected)], notes: [] };

  const runs: PlannedRun[] = [];
  const errors: ReportedError[] = [];
  for (const scenario of selected) {
    const { scenario: maskedScenario, nameFlag, index } = identify(scenario, scenarios, mask);

    for (const line of targets.lines.get(scenario.file) ?? [undefined]) {
      try {
        const part = partUpTo(maskedScenario, line);
        for (const run of planRuns({ ...part, nameFlag, index }, criteria)) runs.push(run);
      } catch (thrown) {
        if (!(thrown instanceof QuorateError)) throw thrown;
        errors.push(toReportedError(thrown));
      }
    }
  }

  return { runs, problems, errors, notes: [] };
}

/** Gives a scenario a name without secrets, and finds what tells it from the others of its file. */
function identify(
  scenario: ScenarioModel,
  scenarios: readonly ScenarioModel[],
  mask: SecretMask,
): Required<Pick<PlannedRun, 'scenario' | 'nameFlag' | 'index'>> {
  const siblings = scenarios.filter(({ file }) => file === scenario.file);
  const index = siblings.indexOf(scenario);
  const otherNames = siblings.filter((sibling) => sibling !== scenario).map(({ name }) => name);

  const name = publicName(scenario, index, mask);
  const isMasked = name !== scenario.name;
  const nameFlag =
    isMasked && otherNames.length > 0 ? cellLabel(index) : uniqueNameFilter(name, otherNames);
  return { scenario: isMasked ? { ...scenario, name } : scenario, nameFlag, index };
}

function partUpTo(
  scenario: ScenarioModel,
  line: number | undefined,
): Pick<PlannedRun, 'scenario' | 'cut'> {
  return line === undefined ? { scenario, cut: undefined } : truncateAtLine(scenario, line);
}

const EMPTY_SELECTION_CODES: ReadonlySet<string> = new Set([
  'input/nothing-matched',
  'command-line/no-such-name',
  'command-line/no-such-tag',
  'command-line/nothing-selected',
]);

/** `--pass-with-no-tests`: turns the error for an empty selection into a note. */
export function allowEmptySelection({ problems, errors, notes, ...rest }: Selection): Selection {
  const isEmptyError = ({ code }: { readonly code: string }) => EMPTY_SELECTION_CODES.has(code);
  const messages = [...problems, ...errors].filter(isEmptyError).map(({ message }) => message);
  return {
    ...rest,
    problems: problems.filter((candidate) => !isEmptyError(candidate)),
    errors: errors.filter((error) => !isEmptyError(error)),
    notes: [...notes, ...messages.map((message) => `${message}; no scenarios ran`)],
  };
}

function planRuns(
  { scenario, ...part }: Pick<PlannedRun, 'scenario' | 'cut' | 'nameFlag' | 'index'>,
  { seeds, uptime, flags: shared = [] }: SelectionCriteria,
): PlannedRun[] {
  const flags = [...shared, ...uptimeFlags(uptime && scenario.uptime)];
  return (seeds ?? [scenario.seed]).map((seed) => ({ ...part, scenario, seed, flags }));
}

/** Returns the matching scenarios, or an error if there are none. */
function filterScenarios(
  scenarios: readonly ScenarioModel[],
  { name, tag: tags = [] }: SelectionCriteria,
  mask: SecretMask,
): readonly ScenarioModel[] | QuorateError {
  const indexOf = (scenario: ScenarioModel) =>
    scenarios.filter(({ file }) => file === scenario.file).indexOf(scenario);
  const shownName = (scenario: ScenarioModel) => publicName(scenario, indexOf(scenario), mask);

  // Accept a cell's label even if its name is not masked here. A replay command loads only one file, which may not
  // reveal that the name contains a secret.
  const hasName = (scenario: ScenarioModel) =>
    !name ||
    name.test(scenario.name) ||
    name.text === shownName(scenario) ||
    name.text === cellLabel(indexOf(scenario));

  const named = scenarios.filter(hasName);
  if (name && named.length === 0) {
    const names = scenarios.map(shownName);
    const parameters = { name: `\`${name.text}\``, names: formatList(names) };
    return selectionError('command-line/no-such-name', parameters, didYouMean(name.text, names));
  }

  const usedTags = [...new Set(scenarios.flatMap((scenario) => scenario.tags))].sort();
  const unknown = tags.find(({ word, excluded }) => !excluded && !usedTags.includes(word));
  if (unknown) {
    const parameters = { tag: `\`${unknown.word}\``, tags: formatList(usedTags) };
    return selectionError(
      'command-line/no-such-tag',
      parameters,
      didYouMean(unknown.word, usedTags),
    );
  }

  const selected = named.filter((model) => hasTags(model, tags));
  if (selected.length > 0) return selected;

  const asked = [
    ...(name ? [`-t ${name.text}`] : []),
    ...tags.map(({ word, excluded }) => `--tag ${excluded ? '!' : ''}${word}`),
  ];
  return selectionError('command-line/nothing-selected', { asked: formatList(asked) });
}

function selectionError(code: ErrorCode, parameters: Facts, hint?: Text): QuorateError {
  return new QuorateError(code, parameters, hint?.toString().replace(/^d/, 'D'));
}

/** Whether a scenario has one of the wanted tags, if any, and no excluded one. */
function hasTags({ tags }: ScenarioModel, filters: readonly TagFilter[]): boolean {
  const wanted = filters.filter(({ excluded }) => !excluded);
  if (filters.some(({ word, excluded }) => excluded && tags.includes(word))) return false;
  return wanted.length === 0 || wanted.some(({ word }) => tags.includes(word));
}

function nothingMatched(paths: readonly string[]): Problem {
  const where = paths.length === 0 ? 'this directory' : formatList(paths);
  const at = { file: paths[0] ?? '.', line: 1, column: 1, length: 1 };
  return problem('input/nothing-matched', { paths: where }, at);
}
