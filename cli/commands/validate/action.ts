/** Implements `quorate validate`: reads and checks files and calls the reporters. */

import { groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { Problem } from '../../../core/plugin/values/source.ts';
import { noteToProblem } from '../../../core/result/stored-notes.ts';
import { findWaiver } from '../../../core/rules/waiver.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import { loadCourse } from '../../../features/interactive/course/load-course.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { openReporters } from '../../output/reporters.ts';
import { acceptedKeys } from '../../output/warning-notes.ts';
import type { AppliedConfig } from '../command.ts';
import { schemaWarnings } from './schema-warnings.ts';

export async function validateCommand(
  paths: readonly string[],
  flags: Pick<RunFlags, 'color' | 'param' | 'reporter' | 'junitFormat' | 'verbose'>,
  _command: unknown,
  config?: AppliedConfig,
): Promise<number> {
  const startedAt = performance.now();
  const course = await loadCourse(paths, { params: flags.param, checkSteps: true });
  const { scenarios, clusters, stepsFiles, problems, sources } = course.loaded;
  const warnings = [
    ...course.loaded.warnings,
    ...notesOf(scenarios),
    ...schemaWarnings(course, config?.file),
  ];
  const accepted = acceptedKeys(warnings, course.loaded.loaded, flags.verbose);

  const mask = new SecretMask(sources, scenarios, clusters, flags.param);
  const reporter = await openReporters(flags, mask, sources);
  await reporter.reportProblems(problems);
  await reporter.emit('onRunStart', {
    mode: 'validate',
    version: packageVersion(),
    seed: 1,
    executor: 'threads',
    scenarios: scenarios.map(({ name, file }) => ({ name, file, seed: 1 })),
    notes: accepted.notes,
    isAccepted: accepted.covers,
    clusters: clusters.length,
    stepsFiles: stepsFiles.length,
  });
  return reporter.finish({ wallTimeMs: performance.now() - startedAt, problems, warnings });
}

/**
 * Collects the notes that `run` would print with each scenario. Within one scenario file, notes with the same code and
 * location are duplicates. Across files, the message must match too.
 */
function notesOf(scenarios: readonly ScenarioModel[]): Problem[] {
  const problems = groupBy(scenarios, ({ file }) => file).flatMap((cells) => {
    const cellProblems = cells.flatMap((cell) =>
      (cell.notes ?? []).filter(({ code, at }) => !findWaiver(cell, code, at)).map(noteToProblem),
    );
    return uniqueBy(cellProblems, ({ code, at }) => JSON.stringify([code, at]));
  });
  return uniqueBy(problems, ({ code, at, message }) => JSON.stringify([code, at, message]));
}
