/** Validates a steps file on its own, ignoring problems that depend on the scenario that uses it. */

import { collectInto } from '../plugin/values/problem.ts';
import type { MapNode, Problem, SourceNode } from '../plugin/values/source.ts';
import { ClusterLoader, type LoadContext } from './cluster-loader.ts';
import { type Param, readParams } from './expand/params.ts';
import { substituteParams } from './expand/substitute.ts';
import { toSourceNode } from './load/plain.ts';
import { checkStepsFileKeys } from './load/steps-files.ts';
import { Scope } from './validate/scope.ts';
import { entryOf } from './validate/shape.ts';
import { readSteps } from './validate/steps.ts';

/** Matches the codes of problems that depend on the including scenario's cluster, plugins or bound names. */
const CALLER_DEPENDENT_CODES =
  /^(language\/(unknown-(host|role|state|handle|fault|expectation|event|option)|unbound-name|bad-field|bad-selector|wrong-handle|missing-option|name-taken)|cluster\/|plugin\/)/;

export async function checkStepsFile(
  file: string,
  root: MapNode,
  context: LoadContext,
): Promise<readonly Problem[]> {
  const problems: Problem[] = [];
  checkStepsFileKeys(root, collectInto(problems));

  const params = readParams(root, collectInto(problems));
  const { at } = root;
  const dummyCluster = toSourceNode({ hosts: ['m1'] }, at) as MapNode;
  const cluster = await new ClusterLoader(context, []).loadCluster(file, dummyCluster, [file]);
  const body = entryOf(root, 'steps');
  if (!cluster || !body) return problems;

  const values = params.map((param) => ({ key: param.name, keyAt: at, value: sampleValue(param) }));
  const stepProblems: Problem[] = [];
  const scope = new Scope(cluster.model, cluster.registry, stepProblems, {
    use: context.use,
    chain: [file],
  });
  readSteps(substituteParams(body.value, values, scope), scope);
  return [...problems, ...stepProblems.filter(({ code }) => !CALLER_DEPENDENT_CODES.test(code))];
}

/**
 * Returns a parameter's default, or else an arbitrary value of its type. An invented string or selector may not suit
 * the place where it is used, so its span is marked as `told` (already reported), which suppresses problems there.
 */
function sampleValue(param: Param): SourceNode {
  const texts = { text: 'x', int: '1', duration: '1s', bytes: '1MB', percent: '1%', bool: 'true' };
  const text = param.type === 'selector' ? 'm1' : (param.choices?.[0] ?? texts[param.type]);
  const isGuess = param.type === 'text' || param.type === 'selector';
  if (param.default) return param.default;
  return { kind: 'scalar', text, at: { ...param.at, ...(isGuess && { told: true as const }) } };
}
