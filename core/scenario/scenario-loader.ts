/** Loads a scenario file: resolves parameters, expands the matrix, and checks each scenario. */

import { msg } from '../base/errors/message.ts';
import { collectInto, problem } from '../plugin/values/problem.ts';
import type { MapNode, Problem, SourceNode } from '../plugin/values/source.ts';
import { ClusterLoader, type LoadContext, type LoadedCluster } from './cluster-loader.ts';
import { withStatedTiming } from './default-timing.ts';
import {
  cellTitle,
  matrixAxisValues,
  mergeProblems,
  readMatrix,
  withEarlierValues,
} from './expand/matrix.ts';
import { type Param, paramValues, parseParamFlag, readParams } from './expand/params.ts';
import { substitute, substituteInMap } from './expand/substitute.ts';
import type { ScenarioModel } from './model.ts';
import { contextOfFinding, isSavedRun, withFindingFormat } from './saved-finding.ts';
import { readScenario } from './validate/scenario.ts';
import type { StepSources } from './validate/scope-context.ts';
import { entryOf } from './validate/shape.ts';

const REQUIRED_KEYS = [
  { key: 'timeline', example: '[…]' },
  { key: 'cluster', example: './cluster.yaml' },
];

const MATRIX_PLACEHOLDER = /\$\{\{\s*matrix\.([\w-]+)/g;

export interface LoadedScenario {
  readonly model: ScenarioModel;
  /** The source of the scenario, with parameters and matrix values filled in. */
  readonly root: MapNode;
  readonly cluster: LoadedCluster;
  readonly params: readonly Param[];
  readonly values: MapNode;
  readonly written: StepSources;
}

export interface LoadedScenarioFile {
  readonly params: readonly Param[];
  /** Scenarios without problems. */
  readonly scenarios: readonly LoadedScenario[];
  readonly problems: readonly Problem[];
}

/** Reads and validates a scenario file. Errors in the file are returned as problems, never thrown. */
export async function loadScenarioFile(
  file: string,
  root: MapNode,
  context: LoadContext,
): Promise<LoadedScenarioFile> {
  const problems = missingKeyProblems(root);
  const reporter = collectInto(problems);

  const params = readParams(root, reporter);
  const flagTexts = new Map<string, string>();
  for (const { name } of params) {
    if (context.params.has(name)) flagTexts.set(name, context.params.get(name)!);
  }

  const valueFromFlag = (param: Param) => {
    const text = flagTexts.get(param.name);
    return text === undefined ? undefined : parseParamFlag(param, text);
  };

  const values = paramValues(params, valueFromFlag, reporter);
  const matrix = entryOf(root, 'matrix');
  const filledMatrix = matrix && substitute(matrix.value, new Map([['params', values]]), reporter);
  const cells = readMatrix(filledMatrix && { ...matrix, value: filledMatrix }, root, reporter);
  if (!entryOf(root, 'cluster')) return { params, scenarios: [], problems };

  // `params` and `matrix` declare the values, and have been filled in.
  const entries = root.entries.filter(({ key }) => key !== 'params' && key !== 'matrix');
  const text = context.sources.texts.get(file) ?? '';
  const timelineEnd = lastTimelineLine(root, text);

  // A saved run must repeat exactly, and an answer to an exercise must get the same grade everywhere. So both have only
  // the timing that their files state.
  const statesTiming = isSavedRun(text) || entryOf(root, 'exercise') !== undefined;
  const uptime = statesTiming && !context.uptime?.overrides ? undefined : context.uptime;
  const loadCluster = cachedClusterLoader(file, contextOfFinding(context, text), (cluster) =>
    withFindingFormat(statesTiming ? withStatedTiming(cluster) : cluster, text),
  );

  const shared = {
    file,
    unexpanded: root,
    timelineEnd,
    axes: matrixAxisValues(cells),
    use: context.use,
    uptime,
    given: flagTexts,
  };

  const scenarios: LoadedScenario[] = [];
  const results = cells.map((cell) => ({ cell, problems: [] as Problem[] }));
  for (const { cell, problems: cellProblems } of results) {
    const cellValues = withEarlierValues(cell.values, collectInto(cellProblems));
    const substitutions = new Map(Object.entries({ params: values, matrix: cellValues }));
    const expanded = substituteInMap(
      { ...root, entries },
      substitutions,
      collectInto(cellProblems),
    );
    const node = entryOf(expanded, 'cluster')?.value;
    const cluster = node && (await loadCluster(node, cellProblems));
    if (!cluster) continue;
    const written: StepSources = new Map();
    const scenario = { root: expanded, cluster, params, values, written };
    const title = cellTitle(cell, matrixNamesInTitle(root));
    const model = readScenario({ ...shared, ...scenario, cell: cell.texts, title }, cellProblems);
    if (cellProblems.length === 0 && problems.length === 0) scenarios.push({ model, ...scenario });
  }

  return { params, scenarios, problems: [...problems, ...mergeProblems(results)] };
}

function missingKeyProblems(root: MapNode): Problem[] {
  const firstKeyAt = root.entries[0]?.keyAt ?? root.at;
  return REQUIRED_KEYS.filter(({ key }) => !entryOf(root, key)).map(({ key, example }) => {
    const parameters = { where: msg`[scenario] a scenario`, key, example };
    return problem('language/missing-key', parameters, firstKeyAt);
  });
}

function lastTimelineLine({ entries }: MapNode, text: string): number {
  const timelineIndex = entries.findIndex(({ key }) => key === 'timeline');
  const nextKeyLine = entries[timelineIndex + 1]?.keyAt.line;
  if (nextKeyLine === undefined) return text.trimEnd().split('\n').length;
  return Math.max(entries[timelineIndex]?.keyAt.line ?? 1, nextKeyLine - 1);
}

/** Returns a loader that loads a cluster once for all matrix cells, but reports its problems to every cell. */
function cachedClusterLoader(
  file: string,
  context: LoadContext,
  adapt: (cluster: LoadedCluster) => LoadedCluster,
) {
  const loaded = new Map<
    SourceNode,
    { cluster: LoadedCluster | undefined; clusterProblems: Problem[] }
  >();
  return async (node: SourceNode, problems: Problem[]) => {
    if (!loaded.has(node)) {
      const clusterProblems: Problem[] = [];
      const cluster = await new ClusterLoader(context, clusterProblems).clusterOf(file, node);
      loaded.set(node, { cluster: cluster && adapt(cluster), clusterProblems });
    }
    const { cluster, clusterProblems } = loaded.get(node)!;
    problems.push(...clusterProblems);
    return cluster;
  };
}

function matrixNamesInTitle(root: MapNode): string[] {
  const name = entryOf(root, 'name')?.value;
  if (name?.kind !== 'scalar') return [];
  return [...name.text.matchAll(MATRIX_PLACEHOLDER)].map(([, key = '']) => key);
}
