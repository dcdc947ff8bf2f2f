/** Checks typed steps like the steps of a file. */

import type { Registry } from '../../plugin/registry.ts';
import { readStandaloneStep } from '../../scenario/check/standalone-step.ts';
import { syntheticSpan, toSourceNode } from '../../scenario/load/plain.ts';
import type { ClusterModel, Step } from '../../scenario/model.ts';
import type { PauseState } from '../../scenario/run/live/interactive-client.ts';
import { InputError, type PlainStep, TYPED_FILE_NAME } from './plain-step.ts';

/** @throws InputError */
export function parseTypedStep(
  plain: PlainStep,
  place: PauseState,
  cluster: ClusterModel,
  registry: Registry,
): Step {
  const node = toSourceNode(acceptingAnyExit(plain), syntheticSpan(TYPED_FILE_NAME));
  const read = readStandaloneStep(node, { cluster, registry, place });
  if ('verb' in read) return read;
  throw new InputError(read);
}

/** The exit code of a typed command is displayed, not checked, unless the step expects an outcome. */
export function acceptingAnyExit(plain: PlainStep): PlainStep {
  return hasExpectedOutcome(plain) ? plain : { ...plain, exit: 'any' };
}

/** True for steps that are not commands, and for commands with an expected exit. */
export function hasExpectedOutcome(plain: PlainStep): boolean {
  return plain.run === undefined || plain.exit !== undefined || plain.expect !== undefined;
}
