/** Tells the panels of a run about its real processes. */

import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { ScenarioResult } from '../../../core/result/result.ts';

export const RealProcessesContext = createContext<ScenarioResult['realProcesses']>(undefined);

/** Undefined in a simulated run. */
export function useRealProcesses(): ScenarioResult['realProcesses'] {
  return useContext(RealProcessesContext);
}
