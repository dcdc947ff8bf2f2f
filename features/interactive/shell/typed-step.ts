/** Validates steps entered at the prompt in the same way as steps in a scenario file. */

import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import { syntheticSpan, toSourceNode } from '../../../core/scenario/load/plain.ts';
import type { ClusterModel, Step } from '../../../core/scenario/model.ts';
import { readStandaloneStep } from '../../../core/scenario/validate/standalone-step.ts';
import { InputError, TYPED_FILE_NAME, type TypedStepData } from './plain-step.ts';

/** @throws InputError */
export function parseTypedStep(
  plain: TypedStepData,
  place: PauseState,
  cluster: ClusterModel,
  registry: Registry,
): Step {
  const node = toSourceNode(acceptingAnyExit(plain), syntheticSpan(TYPED_FILE_NAME));
  const read = readStandaloneStep(node, { cluster, registry, place });
  if ('verb' in read) return read;
  throw new InputError(read);
}

/** Lets a command entered at the prompt exit with any code, unless the step specifies an expected outcome. */
export function acceptingAnyExit(plain: TypedStepData): TypedStepData {
  return hasExpectedOutcome(plain) ? plain : { ...plain, exit: 'any' };
}

/** True if the step is not a command, or is a command with an `exit` or `expect` key. */
export function hasExpectedOutcome(plain: TypedStepData): boolean {
  return plain.run === undefined || plain.exit !== undefined || plain.expect !== undefined;
}
