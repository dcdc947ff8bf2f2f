/** Describes the delays in a real run that JVM start-up, machine load or slow clients can explain. */

import { isExplainedBySlowMachine } from '../../../features/compare/compare.ts';
import type { SlowClients } from '../../../features/compare/outcome.ts';
import { humanDuration } from '../../../report/text/units.ts';
import type { ScenarioComparison } from './comparison.ts';

export function describeDelays({
  slowStarts = [],
  slowClients,
  differences = [],
  real,
}: ScenarioComparison): string[] {
  const lines = slowStarts.map(
    ({ step, simulatedMs, realMs }) =>
      `step ${step} ended after ${humanDuration(realMs)} instead of ${humanDuration(simulatedMs)}, which JVM start-up can explain`,
  );

  if (slowClients) lines.push(describeSlowClients(slowClients));
  for (const { measure } of differences.filter(({ isSlowStart }) => isSlowStart))
    lines.push(`JVM start-up can explain the difference in ${measure}`);

  if (real?.ownLoad && differences.some(isExplainedBySlowMachine)) {
    const { load, cores } = real.ownLoad;
    lines.push(
      `the run's own JVMs caused a load of ${load} on ${cores} cores, which may have delayed it`,
    );
  }
  return lines;
}

function describeSlowClients({ step, measure, reached }: SlowClients): string {
  const effect =
    reached === undefined
      ? `step ${step} waited longer for ${measure}`
      : `${measure} reached only ${Number(reached.toFixed(2))}`;
  return `the real clients were working, but more slowly than the simulated ones: ${effect}`;
}
