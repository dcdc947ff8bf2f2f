/** Builds the explanation of a loaded scenario or cluster. */

import { describeSelector } from '../../plugin/matchers/selector.ts';
import { formatDuration } from '../../plugin/values/duration.ts';
import type { LoadedCluster } from '../cluster-loader.ts';
import { allSteps, type ScenarioModel } from '../model.ts';
import { MONITOR_KEYWORDS } from '../monitors.ts';
import type { LoadedScenario } from '../scenario-loader.ts';
import { entryTitle } from '../step-title.ts';
import { entryOf, formatOneLine } from '../validate/shape.ts';
import { type Stage, stagePath } from '../validate/stages.ts';
import type {
  ExplainedCheck,
  ExplainedInvariant,
  ExplainedParam,
  ExplainedStage,
  Explanation,
} from './explanation.ts';
import { explainHosts, formatLocation } from './hosts.ts';
import { explainSelectors } from './selectors.ts';
import { explainSteps } from './steps.ts';

export function explainCluster(cluster: LoadedCluster): Explanation {
  const { model, stages } = cluster;
  return {
    ...sharedParts(cluster),
    kind: 'cluster',
    name: model.name,
    file: model.file,
    line: 1,
    note: undefined,
    tags: [],
    skip: undefined,
    seed: undefined,
    cell: {},
    params: [],
    stages: [...stages.values()].map((stage) => explainStage(stage, cluster)),
    bindings: [],
    timeline: [],
    workloads: [],
    fails: undefined,
    selectors: [],
    faults: [],
    checks: [],
    invariants: invariantsOf(cluster, []),
  };
}

export function explainScenario(loaded: LoadedScenario): Explanation {
  const { model, cluster, written } = loaded;
  const stages = stagePath(model.start, cluster.stages) ?? [];

  return {
    ...sharedParts(cluster),
    kind: 'scenario',
    name: model.name,
    file: model.file,
    line: model.at.line,
    note: model.note,
    tags: model.tags,
    skip: model.skip,
    seed: model.seed,
    cell: model.cell,
    params: paramsOf(loaded),
    stages: stages.map((stage) => explainStage(stage, cluster)),
    bindings: model.bindings.map(({ name, value }) => ({
      name,
      value: 'text' in value ? value.text : describeSelector(value.selector),
    })),
    timeline: explainSteps(model.timeline, written),
    workloads: model.workloads.map(({ name, workload, hosts }) => ({
      name,
      workload,
      hosts: describeSelector(hosts),
      summary: cluster.registry.workloads.get(workload)?.definition.summary ?? '',
    })),
    fails: model.fails?.by,
    selectors: explainSelectors(model),
    faults: faultsOf(model, cluster),
    checks: checksOf(model),
    invariants: invariantsOf(cluster, model.without),
  };
}

function sharedParts(cluster: LoadedCluster) {
  const { model, registry } = cluster;
  const { latency, jitter } = model.network;
  return {
    cluster: { name: model.name, file: model.file },
    plugins: registry.plugins.map(({ name, summary }) => ({ name, summary })),
    software: model.software,
    network: `latency ${formatDuration(latency)}, jitter up to ${formatDuration(jitter)}`,
    hosts: explainHosts(cluster),
  };
}

function explainStage({ name, from, steps, at }: Stage, cluster: LoadedCluster): ExplainedStage {
  const byPlugins = from === undefined ? 'the disks at time zero' : 'the plugins';
  const by = at ? formatLocation(at) : byPlugins;
  return { name, from, by, steps: explainSteps(steps, cluster.written) };
}

function paramsOf({ model, params, values }: LoadedScenario): ExplainedParam[] {
  return params.map(({ name, type, about }) => {
    const node = entryOf(values, name)?.value;
    const value = node ? formatOneLine(node) : '';
    const from = Object.hasOwn(model.params, name) ? 'command line' : 'default';
    return { name, type, value, from, about };
  });
}

function faultsOf({ timeline }: ScenarioModel, { registry }: LoadedCluster) {
  const names = new Set(
    allSteps(timeline).flatMap((step) => (step.verb === 'fault' ? step.fault : [])),
  );
  return [...names].map((name) => {
    const summary = registry.faults.get(name)?.definition.summary ?? '';
    return { name, summary };
  });
}

function checksOf(model: ScenarioModel): ExplainedCheck[] {
  const eventually = model.eventually
    .flatMap(({ steps }) => allSteps(steps))
    .filter(({ verb }) => verb !== 'steps')
    .map((step) => ({ title: entryTitle(step), at: step.at }));

  const whenever = (model.whenever ?? []).map(({ when, answer, within, at }) => {
    const [trigger, response] = [when, answer].map((checks) =>
      checks.map(({ title }) => title).join('; '),
    );
    return { title: `${trigger}, then within ${formatDuration(within.max)}: ${response}`, at };
  });
  const checksByKeyword = { ...model, eventually, whenever };

  return [...MONITOR_KEYWORDS, 'eventually' as const].flatMap((when) =>
    checksByKeyword[when].map(({ title, at }) => ({
      when,
      check: title,
      file: at.file,
      line: at.line,
    })),
  );
}

function invariantsOf(
  { registry }: LoadedCluster,
  without: ScenarioModel['without'],
): ExplainedInvariant[] {
  return [...registry.invariants].map(([name, { definition }]) => {
    const exemption = without.find(({ invariant }) => invariant === name);
    return { name, summary: definition.summary, on: !exemption, because: exemption?.because };
  });
}
