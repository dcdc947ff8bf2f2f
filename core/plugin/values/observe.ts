/** Lets the reader of a value record an observation. */

import type { Observation } from '../../base/observation.ts';
import { reportOfValue } from '../../rules/released/reports.ts';
import type { SourceNode } from './source.ts';
import type { ReadContext } from './type.ts';

/** The context of a scenario's validation. A user's type may wrap it, to filter what is passed to `note`. */
interface ObservingContext extends ReadContext {
  readonly unwrapped?: ReadContext;
  observe?(observation: Observation, node: SourceNode): void;
}

export function observeValue(
  context: ObservingContext,
  observation: Parameters<typeof reportOfValue>[0],
  node: SourceNode,
): void {
  if (context.observe && context.unwrapped === context) return context.observe(observation, node);

  const { code, facts, isMinor } = reportOfValue(observation);
  context.note?.(code, facts, node, undefined, isMinor);
}
