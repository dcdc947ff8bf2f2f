/** Converts errors of the operating system to `IOException` with Linux's message. */

import { ERRNO_TEXT, SystemError } from '../../../core/plugin/index.ts';
import { ioError, JAVA, JavaException } from '../../../core/stdlib/java/index.ts';

/** Converts a caught error. Rethrows everything that is not a {@link SystemError}. */
export function ioException(error: unknown): JavaException {
  if (error instanceof JavaException) return error;
  if (!(error instanceof SystemError)) throw error;
  const { code, subject } = error;
  const text = ERRNO_TEXT[code];
  return code === 'ENOENT' || code === 'EISDIR' || code === 'EACCES'
    ? new JavaException(JAVA.fileNotFound, `${subject} (${text})`)
    : ioError(text);
}

/** Runs a disk operation and converts its errors. @throws JavaException */
export async function withJavaIo<T>(run: () => T | Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    throw ioException(error);
  }
}
