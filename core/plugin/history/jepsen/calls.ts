/**
 * Translates between an operation's input and output, and an event's `f` and `value`.
 *
 * The form is the model's name, which decides the layout. `data` is a read's output, a write's value, or
 * `[expected, new]` for a `cas`. The event's `value` is `[key, data]` for `key-value`, a transaction
 * `[[operation, key, data]]` for `append`, and just `data` for the other built-in models.
 *
 * Encoding can lose information: a `delete` comes back as a `put` of null. `format.ts` then adds the field `exact`.
 */

import { type BuiltInModel, MODEL_OPERATIONS } from '../../workload/operations.ts';
import { type CollectionModel, isCollectionModel } from '../collections/types.ts';
import type { Model } from '../model.ts';
import { MODELS } from '../models.ts';
import type { JepsenEvent } from './events.ts';

export type Form = BuiltInModel | 'custom';
type Payload = Pick<JepsenEvent, 'f' | 'value'>;

export interface Call {
  readonly input: unknown;
  readonly output?: unknown;
}

/** Jepsen treats a key-value store as independent registers, and these have no `delete`. */
const REGISTER_NAMES = new Map([
  ['get', 'read'],
  ['put', 'write'],
  ['delete', 'write'],
]);
const READS = ['read', 'get', 'dequeue'];

/** @throws TypeError */
export function formOf(model: BuiltInModel | Model | CollectionModel): Form {
  if (isCollectionModel(model)) return model.collection;
  const names = Object.keys(MODEL_OPERATIONS) as BuiltInModel[];
  const objects: Partial<Record<BuiltInModel, Model>> = MODELS;
  const name =
    model && names.find((candidate) => candidate === model || objects[candidate] === model);
  if (name) return name;
  if (typeof (model as Model)?.step === 'function') return 'custom';
  throw new TypeError(`the model must be an object with \`step\`, or one of: ${names.join(', ')}`);
}

export function encode(form: Form, { input, output }: Call): Payload {
  const { op, key = null, expected = null, value = form === 'counter' ? 1 : null } = Object(input);
  const f = typeof op === 'string' ? op : 'call';
  if (form === 'custom') return { f, value: output === undefined ? value : output };
  const argument = f === 'cas' ? [expected, value] : value;
  const data = READS.includes(f) ? (output ?? null) : argument;
  if (form === 'append') return { f: 'txn', value: [[f === 'read' ? 'r' : f, key, data]] };
  if (form === 'key-value') return { f: REGISTER_NAMES.get(f) ?? f, value: [key, data] };
  return { f, value: data };
}

/** Returns the call, whose output is valid only for an `ok` event, or else what is wrong with the event. */
export function decode(form: Form, { f = 'txn', value = null }: Payload): Call | string {
  if (form === 'custom')
    return { input: { op: f, ...(value !== null && { value }) }, output: value };
  if (form === 'append') return decodeTransaction(f, value);
  if (form !== 'key-value') return decodeOperation(form, f, value, {});
  if (!isTuple(value, 2)) return 'needs the `value` [key, value]';
  // The first match wins, so `write` becomes `put` and never `delete`.
  const op = [...REGISTER_NAMES].find(([, name]) => name === f)?.[0] ?? f;
  return decodeOperation(form, op, value[1], { key: value[0] });
}

function decodeTransaction(f: string, value: unknown): Call | string {
  if (f !== 'txn' || !Array.isArray(value) || !value.every((step) => isTuple(step, 3)))
    return 'is not a `txn` with the `value` [[operation, key, value]]';
  if (value.length !== 1)
    return `is a transaction with ${value.length} operations, but only single operations can be checked`;
  const [name, key, data] = value[0]!;
  return decodeOperation('append', name === 'r' ? 'read' : String(name), data, { key });
}

function decodeOperation(
  model: BuiltInModel,
  op: string,
  value: unknown,
  keyed: { readonly key?: unknown },
): Call | string {
  if (!Object.hasOwn(MODEL_OPERATIONS[model], op))
    return `has the operation \`${op}\`, which the model \`${model}\` lacks`;
  if (READS.includes(op)) return { input: { op, ...keyed }, output: value };
  if (op !== 'cas') return { input: { op, ...keyed, value } };
  if (!isTuple(value, 2)) return 'is a `cas` without [expected, new]';
  return { input: { op, ...keyed, expected: value[0], value: value[1] }, output: true };
}

export function isTuple(value: unknown, length: number): value is unknown[] {
  return Array.isArray(value) && value.length === length;
}
