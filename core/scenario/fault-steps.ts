/** Finds the faults of a scenario, and those that lose unsynced data. */

import { allSteps, type ScenarioModel, type Step } from './model.ts';

export const POWER_FAULTS = ['power-off', 'replace'];

export function losesUnsyncedData({ fault, options }: Step<'fault'>): boolean {
  return POWER_FAULTS.includes(fault) && options.synced !== true;
}

export function faultStepsOf({ setup, timeline, eventually }: ScenarioModel): Step<'fault'>[] {
  const steps = allSteps([...setup, ...timeline, ...eventually.flatMap((goal) => goal.steps)]);
  return steps.flatMap((step) => (step.verb === 'fault' && step.skip === undefined ? step : []));
}
