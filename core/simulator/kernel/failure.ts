/** The trace event that reports a fatal error in a lane. */

import { QuorateError } from '../../base/errors/quorate-error.ts';
import type { DataOf } from './events.ts';

/** The event kind of a fatal error. The lane fires no further events, and the run ends one look-ahead later. */
export const FAILED_EVENT = 'kernel/failed';

export function errorOfFailedEvent(data: DataOf<typeof FAILED_EVENT>): QuorateError {
  return new QuorateError(data.code, data.parameters);
}
