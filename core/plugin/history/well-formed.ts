/** Refuses operations and models with which the search would accept a wrong history. */

import { type HistoryOperation, isComplete, type Model } from './model.ts';
import { valueKey } from './value-key.ts';

/** @throws TypeError */
export function checkModel(model: Model): void {
  for (const name of ['init', 'step', 'keyOf', 'isRead', 'specialize'] as const) {
    const isOmitted = name !== 'init' && name !== 'step' && model[name] === undefined;
    if (!isOmitted && typeof model?.[name] !== 'function')
      throw new TypeError(`\`${name}\` of the model is not a function`);
  }
}

/** @throws TypeError */
export function checkOperation(operation: HistoryOperation, index: number): void {
  const problem = problemOf(operation);
  if (problem) throw new TypeError(`operation ${index} ${problem}`);
}

function problemOf(operation: HistoryOperation): string | undefined {
  if (operation?.input === undefined) return 'has no `input`';
  const { startMs, endMs, output } = operation;
  const end = endMs ?? Number.POSITIVE_INFINITY;
  if (!Number.isFinite(startMs) || typeof end !== 'number' || !(startMs <= end)) {
    const times = `\`startMs\` ${valueKey(startMs)} and \`endMs\` ${valueKey(endMs)}`;
    return `has ${times}; they must be numbers, in this order`;
  }
  if (endMs === undefined && output !== undefined && output !== null)
    return 'has an `output` but no `endMs`, so it would count as a timeout';
  return undefined;
}

/**
 * Gives the output `null` to each read that was answered with `undefined`, which `step`
 * would take for a time-out.
 */
export function withEmptyAnswers<Input, Output>(
  model: Model,
  operations: readonly HistoryOperation<Input, Output>[],
): HistoryOperation<Input, Output>[] {
  const answered = operations.filter(
    (operation) => isComplete(operation) && operation.output !== undefined,
  );
  const answeredKinds = new Set(answered.map(({ input }) => kindOf(input)));
  return operations.map((operation) => {
    const { input, output } = operation;
    if (output !== undefined || !isComplete(operation)) return operation;
    const isRead = model.isRead?.(input) ?? answeredKinds.has(kindOf(input));
    return isRead ? { ...operation, output: null as Output } : operation;
  });
}

/** Names the kind of a request: by its `op` or the like, or else by the names of its fields. */
function kindOf(input: unknown): string {
  if (typeof input !== 'object' || input === null) return valueKey(input);
  if (Array.isArray(input)) return valueKey(input[0]);
  const { op, type, kind } = input as Record<string, unknown>;
  return valueKey(op ?? type ?? kind ?? Object.keys(input).sort());
}
