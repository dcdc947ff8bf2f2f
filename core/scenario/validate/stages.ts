/**
 * Stages at which a timeline can begin: `bare` is a fresh machine, `configured` adds the plugins'
 * disk images, and setup steps lead to `formatted` and `running`. Clusters can add or redefine stages.
 */

import { msg } from '../../base/errors/message.ts';
import type { PluginDefinition } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { rootPluginOf } from '../../plugin/loading/reserved.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { collectInto, formatList, problem } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, Problem, Span } from '../../plugin/values/source.ts';
import type { ComposeCluster } from '../compose.ts';
import { toSourceNode } from '../load/plain.ts';
import type { ClusterModel, ScenarioModel, Step } from '../model.ts';
import { pluginSpan } from '../plugin-span.ts';
import { commandPrograms } from '../real-members.ts';
import { locateConfErrors } from './invalid-conf-value.ts';
import { Scope } from './scope.ts';
import type { ScopeContext, StepSources } from './scope-context.ts';
import { checkKeys, checkName, entryOf, expectMap, mapAt } from './shape.ts';
import { defaultStartSteps, formedSteps, sortByDependencies } from './start-roles.ts';
import { readSteps } from './steps.ts';

export interface Stage {
  readonly name: string;
  /** The preceding stage. Undefined for `bare`, and for the built-in `configured`, which starts from disk images. */
  readonly from: string | undefined;
  readonly steps: readonly Step[];
  /** The location in the cluster file; undefined for stages of plugins. */
  readonly at: Span | undefined;
  /** Set for the last stage that a `formed-by` names. It takes the place of `running` as the default stage. */
  readonly isFormed?: boolean;
}

export type Stages = ReadonlyMap<string, Stage>;

/** Built-in stage -> its predecessor. This is the default `from` if a cluster redefines the stage. */
const PREVIOUS_STAGE: Readonly<Record<string, string>> = {
  configured: 'bare',
  formatted: 'configured',
  running: 'formatted',
};

export interface StagesSource {
  readonly root: MapNode;
  readonly cluster: ClusterModel;
  readonly registry: Registry;
  readonly use: ScopeContext['use'];
  readonly written: StepSources;
  /** True if scenarios can only start `bare`. The plugins' setup steps, which are slow to compute, are then skipped. */
  readonly isBareOnly: boolean;
  readonly composed?: ComposeCluster | undefined;
}

/** Returns all stages of a cluster. Invalid ones are reported and omitted. */
export function readStages(source: StagesSource, problems: Problem[]): Stages {
  const stages = new Map(builtInStages(source, problems).map((stage) => [stage.name, stage]));
  const wanted = msg`[map-loaded-from] a map, such as \`{ loaded: { from: running, steps: [{ wait: 1s }] } }\``;
  const map = mapAt(source.root, 'stages', collectInto(problems), wanted);
  const writtenStages = (map?.entries ?? []).flatMap(
    (entry) => readStage(entry, source, problems) ?? [],
  );
  for (const { stage } of writtenStages) stages.set(stage.name, stage);

  for (const { stage, fromAt } of writtenStages) {
    const unreachable = checkReachable(stages, stage, fromAt);
    if (unreachable) problems.push(unreachable);
  }

  const formed = addReadinessWaits(stages, source, problems);
  if (formed === undefined) return stages;
  stages.set(formed, { ...stages.get(formed)!, isFormed: true });

  // A stage without `from` follows the default stage, which is now `formed`. Skip those on the way to `formed`, or they
  // would form a cycle.
  for (const { stage, hasFrom } of writtenStages) {
    if (!hasFrom && stage.from === 'running' && !buildsOn(formed, stage.name, stages))
      stages.set(stage.name, { ...stage, from: formed });
  }
  return stages;
}

/**
 * Appends each program's readiness wait to the stage in its `formed-by`. Returns the last of those stages.
 *
 * The stages must lie on one chain that starts at `running`, so that all programs are ready in the last. Programs come
 * in any order, so each stage must either lie between `running` and the last one so far, or build on that one.
 */
function addReadinessWaits(
  stages: Map<string, Stage>,
  { root, cluster, registry, written }: StagesSource,
  problems: Problem[],
): string | undefined {
  const scope = new Scope(cluster, registry, problems, { written });
  let lastFormed: string | undefined;
  for (const { name: program, formedBy: name } of cluster.programs ?? []) {
    if (name === undefined) continue;

    const programMap = mapAt(mapAt(root, 'programs', scope)!, program, scope)!;
    const { at } = entryOf(programMap, 'formed-by')!.value;
    const stage = stages.get(name);
    if (!stage) scope.problem(unknownStageProblem(name, stages, at));
    // A stage that cannot be reached has already been reported.
    if (!stage || !stagePath(name, stages)) continue;

    const isEarlier = lastFormed !== undefined && buildsOn(lastFormed, name, stages);
    const prerequisite = isEarlier ? 'running' : (lastFormed ?? 'running');
    if (!buildsOn(name, prerequisite, stages))
      scope.report('cluster/forming-order', { name, other: prerequisite }, at);
    else if (!isEarlier) lastFormed = name;

    const waits = formedSteps(program, registry.roles.get(program)!.definition, cluster);
    const steps = [
      ...stage.steps,
      ...withAwaitedRole(readSteps(toSourceNode(waits, at), scope), program),
    ];
    stages.set(name, { ...stage, steps });
  }

  return lastFormed;
}

/** A stage also builds on itself. */
function buildsOn(name: string, earlier: string, stages: Stages): boolean {
  return stagePath(name, stages)?.some((stage) => stage.name === earlier) ?? false;
}

/** The stage in which all services are ready. */
export function defaultStage(stages: Iterable<Stage>): string {
  return [...stages].find(({ isFormed }) => isFormed)?.name ?? 'running';
}

function builtInStages(source: StagesSource, problems: Problem[]): Stage[] {
  const bare: Stage = { name: 'bare', from: undefined, steps: [], at: undefined };
  const configured: Stage = { ...bare, name: 'configured' };
  const stageFromPlugins = (name: 'formatted' | 'running'): Stage => ({
    name,
    from: PREVIOUS_STAGE[name],
    steps: source.isBareOnly ? [] : pluginSteps(name, source, problems),
    at: undefined,
  });
  return [bare, configured, stageFromPlugins('formatted'), stageFromPlugins('running')];
}

/** Collects the plugins' steps for a stage, in dependency order. */
function pluginSteps(
  stage: 'formatted' | 'running',
  { cluster, registry, written, composed }: StagesSource,
  problems: Problem[],
): Step[] {
  const scope = new Scope(cluster, registry, problems, { written });
  return startOrder(cluster, registry).flatMap((plugin: PluginDefinition) => {
    const span = pluginSpan(rootPluginOf(plugin.name));
    const read = (steps: readonly unknown[]) =>
      readSteps(toSourceNode(steps, span), scope, msg`[key-of] \`${stage}\` of ${plugin.name}`);

    const { hosts } = cluster;
    const ownSteps = locateConfErrors(hosts, (hosts) => plugin[stage]?.({ ...cluster, hosts }));
    if (ownSteps !== undefined && ownSteps !== null) return read(ownSteps);

    if (stage !== 'running') return [];

    const ofCompose = composed && plugin.roleOf ? readSteps(composed.startSteps, scope) : [];
    const defaults = defaultStartSteps(plugin, cluster);
    return [
      ...ofCompose,
      ...defaults.flatMap(({ role, steps }) => withAwaitedRole(read(steps), role)),
    ];
  });
}

/** For the steps of start-roles.ts, in which every check waits until the role is ready. */
function withAwaitedRole(steps: readonly Step[], awaitedRole: string): Step[] {
  return steps.map((step) => (step.verb === 'expect' ? { ...step, awaitedRole } : step));
}

/** Real processes start last, since the run follows the wall clock from then on. */
function startOrder(cluster: ClusterModel, { plugins }: Registry): readonly PluginDefinition[] {
  const sorted = sortByDependencies(plugins);
  if (commandPrograms(cluster).length === 0) return sorted;
  return [...sorted.filter(({ roleOf }) => !roleOf), ...sorted.filter(({ roleOf }) => roleOf)];
}

const STAGE_KEYS = ['from', 'steps'];

function readStage(entry: MapEntry, source: StagesSource, problems: Problem[]) {
  const { key: name, keyAt: at, value } = entry;
  const { cluster, registry, use, written } = source;
  const scope = new Scope(cluster, registry, problems, { use, written, chain: [at.file] });
  if (name === 'bare') return scope.report('cluster/fixed-stage', { name }, at);
  if (!checkName(name, at, scope)) return undefined;

  const defaultFrom = PREVIOUS_STAGE[name] ?? 'running';
  const what = msg`[stage] stage \`${name}\``;

  if (value.kind === 'list') {
    const steps = readSteps(value, scope, what);
    return { stage: { name, from: defaultFrom, steps, at }, fromAt: at, hasFrom: false };
  }

  const wanted = msg`[list-steps-map] a list of steps, or a map with \`from\` and \`steps\``;
  const map = expectMap(value, what, scope, wanted);
  if (!map) return undefined;

  checkKeys(map, STAGE_KEYS, msg`[a-stage] a stage`, scope);
  const from = scope.scalarAt(map, 'from', msg`[name-stage] the name of a stage`);
  const body = entryOf(map, 'steps');
  if (!body) {
    const parameters = { where: what, key: 'steps', example: '[{ wait: 1s }]' };
    return scope.report('language/missing-key', parameters, at);
  }

  const steps = readSteps(body.value, scope);
  const stage = { name, from: from?.text ?? defaultFrom, steps, at };
  return { stage, fromAt: from?.at ?? at, hasFrom: from !== undefined };
}

/** Returns why a stage cannot be reached: an unknown name or a cycle. */
function checkReachable(stages: Stages, stage: Stage, at: Span): Problem | undefined {
  const chain = [stage.name];
  for (let from = stage.from; from !== undefined; from = stages.get(from)?.from) {
    if (!stages.has(from)) {
      // Report an unknown name only for the stage that refers to it directly.
      return chain.length > 1 ? undefined : unknownStageProblem(from, stages, at);
    }
    if (from === stage.name) {
      return problem('cluster/cyclic-stages', { chain: [...chain, from].join(' → ') }, at);
    }
    if (chain.includes(from)) return undefined;
    chain.push(from);
  }

  return undefined;
}

export function unknownStageProblem(name: string, stages: Stages, at: Span): Problem {
  const names = [...stages.keys()];
  const hint = didYouMean(name, names) ?? msg`[stages] available stages: ${formatList(names)}`;
  return problem('cluster/unknown-stage', { name }, at, hint);
}

/** Returns the stages up to `name`, first to last; undefined if it cannot be reached. */
export function stagePath(name: string, stages: Stages): readonly Stage[] | undefined {
  const path: Stage[] = [];
  for (let next: string | undefined = name; next !== undefined;) {
    const stage: Stage | undefined = stages.get(next);
    if (!stage || path.includes(stage)) return undefined;
    path.unshift(stage);
    next = stage.from;
  }
  return path;
}

/** Returns the disk images at time zero, and the steps that lead to the stage. */
export function initialState(path: readonly Stage[]): Pick<ScenarioModel, 'image' | 'setup'> {
  const image = path[0]?.name === 'bare' ? 'bare' : 'configured';
  return { image, setup: path.flatMap(({ steps }) => steps) };
}

/**
 * Places the idle uptime directly after the default stage. If it came after later stages, their faults could end before
 * the timeline began.
 */
export function placeOfUptime(path: readonly Stage[]): Pick<ScenarioModel, 'stepsUntilRunning'> {
  const countSteps = (stages: readonly Stage[]) => stages.flatMap(({ steps }) => steps).length;
  const end = path.findIndex(({ name }) => name === defaultStage(path)) + 1;
  return end > 0 && countSteps(path.slice(end)) > 0
    ? { stepsUntilRunning: countSteps(path.slice(0, end)) }
    : {};
}
