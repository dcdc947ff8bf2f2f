/** `--executor real`: checks the scenarios and installs the software before the first JVM starts. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { problem } from '../../../core/plugin/values/problem.ts';
import { findUnsupported, prepareRealRuns } from '../../../features/apache/prepare.ts';
import { realRunner } from '../../../features/apache/runner.ts';
import type { CustomRunner } from '../../../features/run/custom-runner.ts';
import { type RealFlags, realOptionsFromFlags } from '../../flags/real-flags.ts';
import type { Selection } from '../../selection/selection.ts';

/**
 * Validates the selected scenarios and installs the software. Runs none if any uses a simulation-only feature.
 * @throws QuorateError real/missing, and other errors of installing the software
 */
export async function prepareRealSelection(
  selection: Selection,
  flags: RealFlags,
): Promise<{ readonly selection: Selection; readonly real?: CustomRunner }> {
  const selectedScenarios = new Set(selection.runs.map(({ scenario }) => scenario));
  const scenarios = [...selectedScenarios].filter(({ skip }) => skip === undefined);
  const refusals = (await Promise.all(scenarios.map(findUnsupported))).flat();
  const distinct = uniqueBy(refusals, (refusal) => JSON.stringify(refusal));
  const refused = distinct.map(({ what, at }) => problem('real/cannot-play', { what }, at));
  const problems = [...selection.problems, ...refused];
  if (refused.length > 0) return { selection: { ...selection, runs: [], problems } };
  if (scenarios.length === 0) return { selection };

  const settings = await prepareRealRuns(scenarios, realOptionsFromFlags(flags));
  return { selection, real: realRunner(settings) };
}
