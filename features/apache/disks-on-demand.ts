/** Decides whether the hosts of the real ZooKeeper, Hadoop and HBase get isolated disks. */

import { faultStepsOf, losesUnsyncedData } from '../../core/scenario/fault-steps.ts';
import type { ScenarioModel, Step } from '../../core/scenario/model.ts';
import { STAGES_BEFORE_RUNNING } from '../../core/scenario/uptime.ts';
import { LINUX_WRITE_BACK_US } from '../../core/simulator/host/disk/write-back.ts';

/** Returns the scenario with isolated disks if a fault needs them, unless its cluster declines them. */
export function withNeededDisks(scenario: ScenarioModel): ScenarioModel {
  const { isolated, isIsolationDeclined } = scenario.cluster.disk;
  if (isolated || isIsolationDeclined) return scenario;

  const steps = faultStepsOf(scenario);
  if (steps.some(losesUnsyncedData)) return withStartWrittenBack(withDisks(scenario, true));

  // A disk can fill up without isolation.
  const needsDisks = steps.some(({ fault, options }) => fault === 'disk' && options.is !== 'full');
  return needsDisks ? withDisks(scenario, true) : scenario;
}

/**
 * A running cluster stands for one that has been up for a while. Without an uptime, a power failure would destroy what
 * only a first start leaves unsynced, such as ZooKeeper's first snapshot.
 */
function withStartWrittenBack(scenario: ScenarioModel): ScenarioModel {
  if (scenario.uptime || STAGES_BEFORE_RUNNING.includes(scenario.start)) return scenario;
  return { ...scenario, uptime: { min: LINUX_WRITE_BACK_US, max: LINUX_WRITE_BACK_US } };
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
