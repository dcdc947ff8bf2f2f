/** Counts how often a restart policy has started a member again. */

import type { ProgramPlan } from '../../core/plugin/guest.ts';
import { defineMeasure, type PluginDefinition } from '../../core/plugin/index.ts';

/** `restarts` for all members, and `restarts.SERVICE` for each service of a Compose file. */
export function restartMeasures(programs: readonly ProgramPlan[]): PluginDefinition['measures'] {
  const images = programs.flatMap(({ command }) => command?.image ?? []);
  if (images.length === 0) return undefined;

  const placed = images.flatMap(({ compose }) => Object.entries(compose?.services ?? {}));
  const ofServices = [...Map.groupBy(placed, ([, { name }]) => name)].map(([name, replicas]) => [
    `restarts.${name}`,
    restartsOn((host) => replicas.some(([replica]) => replica === host)),
  ]);
  return { restarts: restartsOn(() => true), ...Object.fromEntries(ofServices) };
}

function restartsOn(isCounted: (host: string) => boolean) {
  return defineMeasure<number[]>({
    about: 'How often a restart policy has started a member again',
    unit: 'count',
    start: () => [],
    on: {
      'process/restarted'(timesUs, { host, time }) {
        if (isCounted(host)) timesUs.push(time);
      },
    },
    value: (timesUs, periods) =>
      timesUs.filter((time) => periods.some(({ from, to }) => from <= time && time <= to)).length,
  });
}
