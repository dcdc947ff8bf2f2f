/** One small combination, on which each law is tried. */

import {
  drawCombination,
  drawTwin,
  hasRollingChange,
  type TwinKind,
} from '../../../tools/combinations/draw/combination.ts';

const SEED = 1;

/** The first combination that is cheap to run, and has a workload, data of its own and a rolling change. */
function findSmall(): number {
  for (let index = 1; ; index++) {
    const { kind, scenario } = drawCombination(SEED, index);
    const hasCounters = JSON.stringify(scenario.eventually ?? []).includes('counters.lost');
    const storesData = scenario.timeline.some(({ name }) => name === 'checks hold at first');
    if (kind === 'zookeeper' && hasCounters && storesData && hasRollingChange(scenario))
      return index;
  }
}

const index = findSmall();

export const small = { ...drawCombination(SEED, index), twin: undefined };

export const smallTwin = (kind: TwinKind) => drawTwin(SEED, index, kind);
