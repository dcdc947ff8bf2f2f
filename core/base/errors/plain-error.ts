/** Errors as plain data, for transfer between threads. */

import { QuorateError } from './quorate-error.ts';
import type { ErrorCode } from './table.ts';

export interface PlainError {
  readonly code: ErrorCode;
  readonly parameters: Readonly<Record<string, string | number>>;
  readonly detail: string | undefined;
}

/** Converts an error to plain data. Anything but a `QuorateError` becomes an internal error. */
export function toPlainError(error: unknown): PlainError {
  if (error instanceof QuorateError) {
    const { code, parameters, detail } = error;
    return { code, parameters, detail };
  }
  const why = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const detail = error instanceof Error ? error.stack : undefined;
  return { code: 'command-line/defect', parameters: { error: why }, detail };
}

export function fromPlainError({ code, parameters, detail }: PlainError): QuorateError {
  return new QuorateError(code, parameters, detail);
}
