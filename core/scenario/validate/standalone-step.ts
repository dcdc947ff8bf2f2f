/** Validates a step that is not in a file: one typed interactively, or sent to a cluster run by `quorate serve`. */

import type { Registry } from '../../plugin/loading/registry.ts';
import type { Problem, SourceNode } from '../../plugin/values/source.ts';
import type { BoundKind } from '../../plugin/values/types.ts';
import { syntheticSpan } from '../load/plain.ts';
import type { ClusterModel, Step } from '../model.ts';
import { Scope } from './scope.ts';
import { readStep } from './steps.ts';

export interface StandaloneStepContext {
  readonly cluster: ClusterModel;
  readonly registry: Registry;
  /** The names in scope and the open terminals, where the step will run. */
  readonly place: {
    readonly names: readonly (readonly [name: string, kind: BoundKind])[];
    readonly terminals: readonly { readonly name: string; readonly host: string }[];
  };
}

export function readStandaloneStep(
  node: SourceNode,
  { cluster, registry, place }: StandaloneStepContext,
): Step | readonly Problem[] {
  const problems: Problem[] = [];
  const scope = new Scope(cluster, registry, problems, {}, place.names);
  for (const { name, host } of place.terminals) {
    scope.openTerminal(name, { kind: 'host', name: host }, syntheticSpan(node.at.file));
  }
  const step = readStep(node, scope);
  return step && problems.length === 0 ? step : problems;
}
