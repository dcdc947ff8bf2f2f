/** Runs the steps of an installation that are not in the cache yet, and reports their progress. */

import { existsSync } from 'node:fs';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { pluralize } from '../../../report/text/units.ts';
import { createDirectoryOnce } from '../../machine/tools/cache.ts';

const REPORT_EVERY_SECONDS = 30;

export interface InstallStep {
  /** What the step does, such as `fetching hadoop`. */
  readonly title: string;
  /** The folder of the cache that the step creates. */
  readonly directory: string;
  /** What hosts and later steps see of that folder: the path in the sandbox -> the path on this machine. */
  readonly mounts: Readonly<Record<string, string>>;
  /** Whether the installation continues if the step's download fails. */
  readonly isOptional?: boolean | undefined;
  make(draft: string): Promise<void>;
}

/** @param mounts gains the mounts of each step as soon as it is done */
export async function runInstallSteps(
  steps: readonly InstallStep[],
  mounts: Record<string, string>,
  onProgress: (text: string) => void,
): Promise<void> {
  const missing = steps.filter(({ directory }) => !existsSync(directory));
  if (missing.length > 0)
    onProgress(
      `installing the real software first, in ${pluralize(missing.length, 'step')}. This happens once, and can take 10 to 20 minutes for Hadoop and HBase`,
    );

  for (const step of steps) {
    const label = `step ${missing.indexOf(step) + 1} of ${missing.length}`;
    const report = (text: string) => onProgress(`  ${label}: ${text}`);
    try {
      await createDirectoryOnce(step.directory, (draft) => makeWithProgress(step, draft, report));
      Object.assign(mounts, step.mounts);
    } catch (error) {
      const isUnavailable = error instanceof QuorateError && error.code === 'real/fetch-failed';
      if (!step.isOptional || !isUnavailable) throw error;
      report(`skipped, so only scenarios that do not use it can run: ${error.parameters.why}`);
    }
  }
  if (missing.length > 0) onProgress('the real software is installed');
}

async function makeWithProgress(
  step: InstallStep,
  draft: string,
  report: (text: string) => void,
): Promise<void> {
  report(step.title);
  let seconds = 0;
  const timer = setInterval(() => {
    seconds += REPORT_EVERY_SECONDS;
    report(`still running after ${seconds} s`);
  }, REPORT_EVERY_SECONDS * 1_000);

  try {
    await step.make(draft);
  } finally {
    clearInterval(timer);
  }
}
