/** What the hosts of a real run need from their start, because a later step of the scenario uses it. */

import { posix } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import { roleSelectorsIn } from '../../../core/plugin/matchers/selector.ts';
import { allSteps, type ScenarioModel, type Step } from '../../../core/scenario/model.ts';
import { MAIN_TERMINAL } from '../../../core/simulator/host/control/control.ts';

/** Commands can fill a disk this small without a fault. Larger ones get no limit, since a limited disk lives in memory. */
const SMALL_DISK_BYTES = 1024 ** 3;

export interface Equipment {
  /** The terminals in which steps can type to a running program. */
  readonly keyboards: readonly string[];
  /** The directories that are disks of their own, beside `/`. Undefined if no disk fills up, or if it is isolated. */
  readonly disks: readonly string[] | undefined;
  /**
   * Whether a step selects the daemon that holds something, as in `HRegionServer of hbase:meta`. Unlike a check, a
   * selector cannot wait for a view, so the holders must be known beforehand.
   */
  readonly followsHolders: boolean;
}

export function equipmentFor({ cluster, setup, timeline }: ScenarioModel): Equipment {
  const steps = allSteps([...setup, ...timeline]).filter(({ skip }) => skip === undefined);
  const disks = steps.flatMap((step) => diskOf(step) ?? []);
  const { capacityBytes, isolated } = cluster.disk;
  const canFillUp = disks.length > 0 || capacityBytes <= SMALL_DISK_BYTES;

  return {
    keyboards: unique(steps.flatMap((step) => keyboardOf(step) ?? [])),
    disks: canFillUp && !isolated ? unique(disks).filter((path) => path !== '/') : undefined,
    followsHolders: roleSelectorsIn(timeline).some(({ holds }) => holds !== undefined),
  };
}

function keyboardOf(step: Step): string | undefined {
  if (step.verb === 'transcript') return MAIN_TERMINAL;
  return step.verb === 'run' || step.verb === 'type' ? step.terminal : undefined;
}

/** Returns the directory that a fault of a disk is for. */
export function diskOf(step: Step): string | undefined {
  if (step.verb !== 'fault' || step.fault !== 'disk') return undefined;
  return posix.resolve('/', String(step.options.dir ?? '/'));
}
