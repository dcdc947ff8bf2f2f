/** Helpers for async tasks: run one under a lock, or get its Java exception as a value. */

import type { Lock } from '../../core/plugin/index.ts';
import { JavaException } from '../../core/stdlib/java/index.ts';

export async function withLock<T>(lock: Lock, task: () => T | Promise<T>): Promise<T> {
  await lock.acquire();
  try {
    return await task();
  } finally {
    lock.release();
  }
}

/** The result of a task, or the Java exception that it threw. */
export async function resultOrException<T>(task: () => T | Promise<T>): Promise<T | JavaException> {
  try {
    return await task();
  } catch (error) {
    if (error instanceof JavaException) return error;
    throw error;
  }
}

/** The Java exception that a task threw; undefined if it succeeded. */
export async function exceptionOf(task: () => unknown): Promise<JavaException | undefined> {
  const outcome = await resultOrException(task);
  return outcome instanceof JavaException ? outcome : undefined;
}
