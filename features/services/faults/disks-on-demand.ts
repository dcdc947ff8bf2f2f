/** Decides whether a run needs isolated disks, so that a scenario with only kills and partitions runs without FUSE. */

import type { Selector } from '../../../core/plugin/matchers/selector.ts';
import {
  faultStepsOf,
  losesUnsyncedData,
  POWER_FAULTS,
} from '../../../core/scenario/fault-steps.ts';
import type { ClusterModel, ScenarioModel, Step } from '../../../core/scenario/model.ts';
import type { Nemesis } from '../../../core/scenario/nemesis.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { predictCallers, systemCallOf } from '../../../core/scenario/real-triggers.ts';
import { REAL_CALLS } from '../../../core/simulator/host/outside/real-calls.ts';

const DISK_FAULTS = [...POWER_FAULTS, 'disk'];

/** Returns the scenario without isolated disks, if its cluster has them on demand and no step needs them. */
export function withDisksOnDemand(scenario: ScenarioModel): ScenarioModel {
  const { cluster } = scenario;
  if (!cluster.disk.isOnDemand || findStepThatNeedsDisks(scenario)) return scenario;

  const { isolated: _isolated, isOnDemand: _isOnDemand, ...disk } = cluster.disk;
  return { ...scenario, cluster: { ...cluster, disk } };
}

export function findStepThatNeedsDisks(scenario: ScenarioModel): Step | undefined {
  return faultStepsOf(scenario).find((step) => needsDisks(step, scenario.cluster));
}

export function needsDisks(step: Step<'fault'>, cluster: ClusterModel): boolean {
  const isAtDiskCall = REAL_CALLS.includes(systemCallOf(step.armed) ?? '');
  if (isAtDiskCall && predictCallers(step.options, cluster) !== 'simulated') return true;

  const hitsDisk = step.fault === 'disk' || losesUnsyncedData(step);
  return hitsDisk && mayHitRealProcess(step.options.host as Selector, cluster);
}

/** Storms of real processes have `disk` faults only if `kinds` lists them. */
export function stormsNeedDisks(nemesis: Partial<Nemesis> = {}): boolean {
  const { kinds = POWER_FAULTS, except = [] } = nemesis;
  return DISK_FAULTS.some((kind) => kinds.includes(kind) && !except.includes(kind));
}

/** A host without roles counts, since it is there for clients. So does a selector that only the run can resolve. */
function mayHitRealProcess(selector: Selector, cluster: ClusterModel): boolean {
  const realRoles = commandPrograms(cluster).map(({ name }) => name);
  const realHosts = cluster.hosts.filter(
    ({ roles }) => roles.length === 0 || roles.some((role) => realRoles.includes(role)),
  );

  switch (selector.kind) {
    case 'host':
      return realHosts.some(({ name }) => name === selector.name);
    case 'role':
      return (
        realRoles.includes(selector.role) ||
        realHosts.some(({ roles }) => roles.includes(selector.role))
      );
    case 'list':
      return selector.items.some((item) => mayHitRealProcess(item, cluster));
    default:
      return true;
  }
}
