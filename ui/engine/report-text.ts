/** Renders the text that `quorate run` prints for a run, without colours. */

import type { ScenarioResult } from '../../core/result/result.ts';
import {
  commandForFailure,
  scenarioRef,
  uniqueNameFilter,
  whyOffer,
} from '../../core/runner/planned-run.ts';
import {
  type DecidingSettings,
  settingFlags,
  uptimeFlags,
} from '../../core/scenario/deciding-settings.ts';
import type { LoadedFiles } from '../../core/scenario/load-files.ts';
import { exitCodeForRun } from '../../report/exit-code.ts';
import { prettyReporter } from '../../report/reporters/pretty.ts';
import type { SuiteRun } from './suite.ts';

/** Renders a run's text report. Also returns the result, with `failure.replay` set to the command that repeats it. */
export async function renderRunReport(
  { scenarios, sources }: Pick<LoadedFiles, 'scenarios' | 'sources'>,
  { scenario, whole, cut }: SuiteRun,
  settings: DecidingSettings,
  runResult: ScenarioResult,
): Promise<{ readonly result: ScenarioResult; readonly text: string }> {
  const others = scenarios.filter((model) => model.file === scenario.file && model !== whole);
  const otherNames = others.map(({ name }) => name);
  const nameFlag = uniqueNameFilter(scenario.name, otherNames);
  const { seed, failure, wallTimeMs } = runResult;
  const range = settings.uptime && scenario.uptime;
  const flags = [...settingFlags(settings), ...uptimeFlags(range)];
  const plannedRun = { scenario, seed, cut, nameFlag, flags };

  // The failure of a sweep brings its own command.
  const replay = failure && (failure.replay ?? commandForFailure(plannedRun, failure));
  const result = replay
    ? { ...runResult, failure: { ...failure, replay, ...whyOffer(plannedRun, failure) } }
    : runResult;

  let text = '';
  const reporter = prettyReporter({
    write: (chunk) => {
      text += chunk;
    },
    colour: false,
    columns: undefined,
    verbose: false,
    readFile: (file) => sources.get(file),
  });

  const scenarioRefs = [scenarioRef(plannedRun)];
  const info = {
    mode: 'run',
    version: '',
    seed,
    executor: 'inline',
    scenarios: scenarioRefs,
  } as const;
  await reporter.onRunStart?.(info);
  await reporter.onScenarioEnd?.(result);
  await reporter.onRunEnd?.({
    passed: result.passed,
    exitCode: exitCodeForRun([result], [], undefined),
    interrupted: undefined,
    wallTimeMs,
    scenarios: [result],
    notRun: [],
    problems: [],
    warnings: [],
    errors: [],
  });
  return { result, text };
}
