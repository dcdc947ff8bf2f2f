/** Decides whether the hosts of the real ZooKeeper, Hadoop and HBase get isolated disks. */

import { allSteps, type ScenarioModel, type Step } from '../../../core/scenario/model.ts';

export const POWER_FAULTS = ['power-off', 'replace'];

/** Returns the scenario with isolated disks if a fault needs them, unless its cluster declines them. */
export function withNeededDisks(scenario: ScenarioModel): ScenarioModel {
  if (scenario.cluster.disk.isIsolationDeclined) return scenario;

  // A disk can fill up without isolation.
  const needsDisks = (step: Step<'fault'>) =>
    losesUnsyncedData(step) || (step.fault === 'disk' && step.options.is !== 'full');
  return faultStepsOf(scenario).some(needsDisks) ? withDisks(scenario, true) : scenario;
}

/** Decides in place of {@link withNeededDisks}. A cluster that asks for isolated disks keeps them. */
export function withDisks(scenario: ScenarioModel, areIsolated: boolean): ScenarioModel {
  const { cluster } = scenario;
  const choice = areIsolated
    ? ({ isolated: true } as const)
    : ({ isIsolationDeclined: true } as const);
  return { ...scenario, cluster: { ...cluster, disk: { ...cluster.disk, ...choice } } };
}

/** The power failures that would lose data, if the hosts had isolated disks. */
export function losslessPowerCuts(scenario: ScenarioModel): Step<'fault'>[] {
  return scenario.cluster.disk.isolated ? [] : powerCutsOf(scenario);
}

/** The power failures without `synced`. */
export function powerCutsOf(scenario: ScenarioModel): Step<'fault'>[] {
  return faultStepsOf(scenario).filter(losesUnsyncedData);
}

export function losesUnsyncedData({ fault, options }: Step<'fault'>): boolean {
  return POWER_FAULTS.includes(fault) && options.synced !== true;
}

export function faultStepsOf({ setup, timeline, eventually }: ScenarioModel): Step<'fault'>[] {
  const steps = allSteps([...setup, ...timeline, ...eventually.flatMap((goal) => goal.steps)]);
  return steps.flatMap((step) => (step.verb === 'fault' && step.skip === undefined ? step : []));
}
