/**
 * The asynchronous `writeFile` and `appendFile`. As in Node, they open, write and close in separate calls of the
 * thread pool. So other code sees the file empty in between, two of them can mix, and a kill can stop one halfway.
 */

import { abortError, bytesOf, checkCallback, wrongType } from '../runtime/errors.ts';
import type { Callback, Runtime } from '../runtime/runtime.ts';
import { checkPath, type Options, optionsOf } from './file-arguments.ts';

/** The time of one call in microseconds. One in `STALLS_ONE_IN` waits longer, as on a busy machine. */
const USUAL_MICROS = [50, 500] as const;
const STALL_MICROS = [500, 10_000] as const;
const STALLS_ONE_IN = 20;
/** The most that `fs.promises.writeFile` writes in one call. The form with a callback has no such limit. */
const CHUNK_BYTES = 512 * 1_024;

/** Makes one call of `fs` in the thread pool, where it takes `ms`. */
export type PoolCall = (name: string, values: unknown[], ms: number) => Promise<unknown>;

type Parts = Iterable<unknown> | AsyncIterable<unknown>;

export function drawPoolMs({ sys }: Runtime): number {
  const random = sys.random('thread pool');
  const [min, max] = random.int(1, STALLS_ONE_IN) === 1 ? STALL_MICROS : USUAL_MICROS;
  return random.int(min, max) / 1_000;
}

export function writeFileCalls(runtime: Runtime, inPool: PoolCall, flag: 'w' | 'a') {
  const step = (name: string, ...values: unknown[]) => inPool(name, values, drawPoolMs(runtime));

  const write = async (file: unknown, parts: Parts, options: Options, chunkBytes: number) => {
    const { encoding, mode, flush, signal } = options;
    if (signal?.aborted) throw abortError(signal);

    const fd =
      typeof file === 'number' ? file : await step('open', file, options.flag ?? flag, mode);
    try {
      for await (const part of parts) {
        const bytes = bytesOf('data', part, encoding);
        for (let at = 0; at < bytes.length; at += chunkBytes) {
          if (signal?.aborted) throw abortError(signal);
          await step('write', fd, bytes.subarray(at, at + chunkBytes));
        }
      }
      if (flush) await step('fsync', fd);
    } finally {
      if (fd !== file) await step('close', fd);
    }
  };

  return {
    withCallback(file: unknown, data: unknown, ...rest: unknown[]): void {
      const done = rest.findLast((value) => value !== undefined) as Callback;
      checkCallback(done, 'cb');
      if (typeof file !== 'number') checkPath(file);

      const options = optionsOf(rest[0] === done ? undefined : (rest[0] as Options));
      // In a tick of its own, so that an error in the callback is not taken for a rejected promise.
      const finish = (error?: unknown) => process.nextTick(done, error ?? null);
      write(file, [bytesOf('data', data, options.encoding)], options, Infinity).then(
        finish,
        finish,
      );
    },
    promised: async (file: unknown, data: unknown, options?: unknown): Promise<void> =>
      write(file, partsOf(data), optionsOf(options as Options), CHUNK_BYTES),
  };
}

function partsOf(data: unknown): Parts {
  if (typeof data === 'string' || ArrayBuffer.isView(data)) return [data];
  if (Symbol.iterator in Object(data) || Symbol.asyncIterator in Object(data)) return data as Parts;
  throw wrongType('data', 'string or an instance of Buffer, TypedArray, or DataView');
}
