/** Collects the times that programs asked for and did not get, such as the time-out of a ZooKeeper session. */

import { groupBy, unique } from '../../base/util/lists.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import type { ScenarioResult } from '../../result/result.ts';
import { allSteps, type ScenarioModel } from '../../scenario/model.ts';
import {
  CAPPED_TAG,
  type CappedTime,
  fromCappedAnnotation,
  SESSION_TIMEOUT,
} from '../../simulator/host/records/capped.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';
import { DEFAULT_TIMEOUT_MS } from '../../zookeeper/client/options.ts';

export function collectCappedTimes(
  annotations: readonly Annotation[],
  registry: Registry,
  { timeline }: ScenarioModel,
): Pick<ScenarioResult, 'capped'> {
  const configuredKeys = allSteps(timeline).flatMap((step) =>
    step.verb === 'configure' ? Object.keys(step.set) : [],
  );
  const reports = annotations
    .filter(({ words }) => words[0] === CAPPED_TAG)
    .map(({ words }) => fromCappedAnnotation(words))
    .map(({ program, ...time }) => ({
      program,
      time: withKey(time, program, registry, configuredKeys),
    }));

  const capped = groupBy(reports, ({ time }) => JSON.stringify(time)).map((group) => ({
    ...group[0]!.time,
    programs: unique(group.map(({ program }) => program)),
  }));
  return capped.length > 0 ? { capped } : {};
}

/** For a session timeout, adds the configuration key that sets it, and whether the requested time is the default. */
function withKey(
  time: CappedTime,
  program: string,
  registry: Registry,
  configuredKeys: readonly string[],
) {
  if (time.what !== SESSION_TIMEOUT) return time;

  const { roles, workloads, commands, plugins, configurationFiles } = registry;
  const { plugin } = roles.get(program) ?? workloads.get(program) ?? commands.get(program) ?? {};
  const key = plugins.find(({ name }) => name === plugin)?.service?.sessionKey;
  if (key === undefined)
    return { ...time, isDefault: commands.has(program) && time.askedMs === DEFAULT_TIMEOUT_MS };

  const files = [...configurationFiles.values()];
  const [defaultMs] = files.flatMap(({ definition }) => definition.keys[key]?.default ?? []);
  return {
    ...time,
    key,
    isDefault: Number(defaultMs) === time.askedMs && !configuredKeys.includes(key),
  };
}
