/** Chooses the mode of a run from its options. */

import type { SimulationOptions } from '../options.ts';
import { interactiveMode } from './interactive-mode.ts';
import { type RunMode, SIMULATED_MODE } from './run-mode.ts';
import { servedMode } from './served-mode.ts';

export function selectMode({ mode = SIMULATED_MODE, outside, client }: SimulationOptions): RunMode {
  const base = outside ? servedMode(mode, outside) : mode;
  return client ? interactiveMode(base, client) : base;
}
