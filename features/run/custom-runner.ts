/** Lets a worker thread run a scenario with other code than `runScenario`, as `--executor real` does. */

import { runScenario } from './run.ts';

/** It is named by URL, because a function cannot cross threads. */
export interface CustomRunner {
  /** A module whose default export takes a scenario, the options of the run, and `settings`. */
  readonly moduleUrl: string;
  readonly settings: unknown;
}

export async function loadRunner(runner: CustomRunner | undefined): Promise<typeof runScenario> {
  if (!runner) return runScenario;
  const { default: run } = await import(runner.moduleUrl);
  return (scenario, options) => run(scenario, options, runner.settings);
}
