/** Runs a scenario in this thread, with the plugins of the page. */

import { simulateConfirmed } from '../../core/runner/clients/confirmed-run.ts';
import { createInlineExecutor } from '../../core/runner/machines.ts';
import type { SimulationOptions } from '../../core/runner/options.ts';
import type { SimulationResult } from '../../core/runner/simulate.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { useHostConsole } from '../../core/workers/host-console.ts';
import type { InlineExecutor } from '../../core/workers/inline.ts';
import { RUN_EXPLAINER } from '../../report/run-explainer.ts';
import { PLUGINS } from './plugins.ts';
import { reportingRejections } from './rejections.ts';

export function runInline(
  scenario: ScenarioModel,
  options: Pick<SimulationOptions, 'seed' | 'interrupted'> & Partial<SimulationOptions>,
): Promise<SimulationResult> {
  let hosts: InlineExecutor | undefined;
  const restoreConsole = useHostConsole(() => hosts?.active);

  return simulateConfirmed(scenario, {
    executor: 'inline',
    windows: 'reach',
    plugins: PLUGINS,
    explainer: RUN_EXPLAINER,
    makeHosts: async (spec) => {
      hosts = reportingRejections(await createInlineExecutor(spec, PLUGINS, undefined));
      return hosts;
    },
    yieldToEventLoop: createYielder(),
    onStep: () => {},
    onProgress: () => {},
    ...options,
  }).finally(restoreConsole);
}

const YIELD_EVERY_MS = 50;

/** Yields to the event loop periodically. Otherwise an idle cluster would never yield, blocking Ctrl-C. */
function createYielder(): () => Promise<void> | undefined {
  let yieldedAt = performance.now();
  return () => {
    if (performance.now() - yieldedAt < YIELD_EVERY_MS) return undefined;
    return new Promise((resolve) => {
      setTimeout(() => {
        yieldedAt = performance.now();
        resolve();
      });
    });
  };
}
