/** Assertions about Quorate's own state. A violation ends the run as a bug in Quorate. */

import { QuorateError } from '../../base/errors/quorate-error.ts';

let violation: QuorateError | undefined;

/** The latest failed assertion. Lanes check it after each event, since a simulated program may catch the error. */
export function lastViolation(): QuorateError | undefined {
  return violation;
}

/** Throws if `condition` is falsy. In hot paths, pass a constant `message` rather than building it on every call. */
export function assert(condition: unknown, message: string): asserts condition {
  if (condition) return;
  const { stack } = new Error(message);
  violation = new QuorateError('kernel/assertion-failed', { assertion: message }, stack);
  throw violation;
}
