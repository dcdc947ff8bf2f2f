/** Turns the error status in a DataNode's response into an exception. */

import { ioError } from '../../../core/stdlib/java/index.ts';
import type { BlockOpResponse } from '../protocols/data-transfer.ts';

/** @param context the operation, for the error message. @throws JavaException */
export function checkStatus(response: BlockOpResponse, context: string): void {
  if (response.status === 'SUCCESS') return;
  const { status, message } = response;
  const got = `Got error, status=${status}, status message ${message}, ${context}`;
  throw ioError(got);
}
