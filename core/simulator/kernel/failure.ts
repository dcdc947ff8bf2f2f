/** The trace event that reports a fatal error in a lane. */

import { type ErrorParameters, QuorateError } from '../../base/errors/quorate-error.ts';
import type { ErrorCode } from '../../base/errors/table.ts';
import type { PlainValue } from './codec.ts';

/** The event kind of a fatal error. The lane fires no further events, and the run ends one look-ahead later. */
export const FAILED_EVENT = 'kernel/failed';

export function errorOfFailedEvent(data: { readonly [key: string]: PlainValue }): QuorateError {
  return new QuorateError(data.code as ErrorCode, data.parameters as ErrorParameters);
}
