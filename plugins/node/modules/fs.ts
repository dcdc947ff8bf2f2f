/** `node:fs`: each call as a synchronous function, with a callback, and as a promise. */

import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { abortError, checkCallback } from '../runtime/errors.ts';
import { POOL_MS } from '../runtime/loop.ts';
import { callableSubclass } from '../runtime/real.ts';
import { refusingStubs } from '../runtime/refusal.ts';
import type { Callback, Runtime } from '../runtime/runtime.ts';
import type { Done } from './disk.ts';
import { checkPath, FS_CONSTANTS, type Options } from './file-arguments.ts';
import { ONLY_OPEN } from './file-calls/copies.ts';
import { asNodeError } from './file-calls/errors.ts';
import { fileCalls } from './file-calls/index.ts';
import { watchCalls } from './file-watch.ts';
import { Dir, Dirent, Stats } from './stats.ts';
import { drawPoolMs, type PoolCall, writeFileCalls } from './write-file.ts';

/** For calls that return a byte count and a buffer: the count's property name in the promise's result. */
const COUNTS = {
  read: 'bytesRead',
  readv: 'bytesRead',
  write: 'bytesWritten',
  writev: 'bytesWritten',
};
const OF_HANDLES = `appendFile chmod:fchmod chown:fchown datasync:fdatasync read readFile readv
  stat:fstat sync:fsync truncate:ftruncate utimes:futimes write writeFile writev`.split(/\s+/);

const OF_DESCRIPTORS = /^(close|readv?|writev?|f\w+)$/;
const CHANGES = /^(writev?|f?truncate|rename|unlink|rm)$/;

type Calls = Record<string, Callback>;

export function createFs(runtime: Runtime): object {
  const { loop } = runtime;
  /** Set while an asynchronous call runs, to defer its disk wait instead of blocking the process. */
  let defer: ((start: (done: Done) => void) => void) | undefined;
  const calls = fileCalls(runtime, (start) => (defer ? defer(start) : start())) as Calls;

  const atOnce = (name: string, values: unknown[]) => {
    try {
      return calls[name]!(...values);
    } catch (error) {
      throw asNodeError(error, name, values);
    }
  };
  const later = (name: string, values: unknown[], done: Callback) => {
    let result: unknown;
    let isWaiting = false;

    const finish = (error?: unknown) => {
      if (error) done(asNodeError(error, name, values));
      else done(null, result, ...(name in COUNTS ? [values[1]] : []));
    };

    defer = (start) => {
      if (!isWaiting) loop.request(start, finish);
      isWaiting = true;
    };

    let failure: unknown;
    try {
      const signal = name === 'readFile' ? (values[1] as Options | undefined)?.signal : undefined;
      if (signal?.aborted) throw abortError(signal);
      result = calls[name]!(...values);
    } catch (error) {
      failure = error;
    }

    defer = undefined;
    if (!isWaiting && runtime.guest.isAlive) finish(failure);
  };

  /** The first argument of each call that changes a file and has not run yet. */
  const changing: unknown[] = [];
  /** Calls run in several threads, so one can overtake another. That matters only if they change the same file. */
  const inAnyOrder = (name: string, values: unknown[], done: Callback) => {
    const [file] = values;
    const ms = changing.includes(file) ? drawPoolMs(runtime) : POOL_MS;
    const changes = CHANGES.test(name);
    if (changes) changing.push(file);
    loop.later(() => {
      if (changes) changing.splice(changing.indexOf(file), 1);
      later(name, values, done);
    }, ms);
  };
  /** Other code can see the target empty, and a kill can leave it so. */
  const copyInSteps = ([from, to, flags]: unknown[], done: Callback) => {
    const step = (values: unknown[], next: Callback) =>
      loop.later(() => later('copyFile', values, next), POOL_MS / 2);
    step([from, to, flags, ONLY_OPEN], (error) => (error ? done(error) : step([from, to], done)));
  };

  const module: Calls = {};
  const promised: Calls = {};
  for (const name of Object.keys(calls)) {
    const call = (...values: unknown[]) => {
      const done = name === 'close' && values.length === 1 ? () => {} : values.pop();
      checkCallback(done, 'cb');
      const takesDescriptor = OF_DESCRIPTORS.test(name) || typeof values[0] === 'number';
      if (!takesDescriptor && name !== 'realpath') checkPath(values[0]);
      if (name === 'copyFile') copyInSteps(values, done as Callback);
      else inAnyOrder(name, withBuffer(name, values), done as Callback);
    };

    const count = COUNTS[name as keyof typeof COUNTS];
    promised[name] = (...values) =>
      new Promise((resolve, reject) =>
        call(...values, (error: unknown, result: unknown, buffer: unknown) =>
          error ? reject(error) : resolve(count ? { [count]: result, buffer } : result),
        ),
      );
    module[name] = Object.assign(call, count && { [promisify.custom]: promised[name] });
    module[`${name}Sync`] = (...values) => atOnce(name, values);
  }
  const inPool: PoolCall = (name, values, ms) =>
    new Promise((resolve, reject) => {
      loop.later(
        () => later(name, values, (error, result) => (error ? reject(error) : resolve(result))),
        ms,
      );
    });
  for (const [name, flag] of [
    ['writeFile', 'w'],
    ['appendFile', 'a'],
  ] as const) {
    const inSteps = writeFileCalls(runtime, inPool, flag);
    module[name] = inSteps.withCallback;
    promised[name] = inSteps.promised;
  }
  for (const name of ['realpath', 'realpathSync'])
    Reflect.set(module[name]!, 'native', module[name]);

  const existsSync = (path: unknown) => {
    try {
      return atOnce('access', [path]) === undefined;
    } catch {
      return false;
    }
  };
  const streams = streamsOf(module);
  const { watchAsIterator, ...watches } = watchCalls(runtime, module);
  return Object.assign(module, FS_CONSTANTS, streams, watches, {
    ...refusingStubs(runtime, 'fs', 'openAsBlob'),
    constants: FS_CONSTANTS,
    Dir,
    Dirent,
    Stats,
    existsSync,
    exists: (path: unknown, done: Callback) => loop.later(() => done(existsSync(path))),
    promises: {
      ...refusingStubs(runtime, 'fs.promises', 'lchmod'),
      watch: watchAsIterator,
      ...promisesOf(promised, streams),
      constants: FS_CONSTANTS,
    },
  });
}

/** Normalizes the arguments of `read`, whose buffer may be passed in an options object or omitted. */
function withBuffer(name: string, values: unknown[]): unknown[] {
  const [fd, options] = values;
  if (name !== 'read' || ArrayBuffer.isView(options)) return values;
  const buffer = (options as { buffer?: Buffer } | undefined)?.buffer ?? Buffer.alloc(16_384);
  return [fd, buffer, options];
}

/** Reuses Node's file stream classes, passing them the simulated functions through their `fs` option. */
function streamsOf(module: Calls) {
  const over = <T extends NodeJS.EventEmitter>(
    Real: abstract new (...values: never[]) => T,
    defaults = {},
  ) =>
    callableSubclass(Real, {}, (stream, [path, given]) => {
      const options = typeof given === 'string' ? { encoding: given } : (given as object);
      const file = (options as { fd?: number | { fd: number } } | undefined)?.fd;
      const handle = typeof file === 'object' && file;
      const fd = handle && { fd: handle.fd };
      (Real as unknown as Callback).call(stream, path, {
        fs: module,
        ...defaults,
        ...options,
        ...fd,
      });
      if (handle) stream.once('close', () => Object.assign(handle, { fd: -1 }));
    });

  // Node 26 would otherwise read files with the smaller default that `ThreadLease` pins for all streams.
  const ReadStream = over(fs.ReadStream, { highWaterMark: 65_536 });
  const WriteStream = over(fs.WriteStream);

  return {
    ReadStream,
    WriteStream,
    FileReadStream: ReadStream,
    FileWriteStream: WriteStream,
    createReadStream: (...values: unknown[]) => new ReadStream(...values),
    createWriteStream: (...values: unknown[]) => new WriteStream(...values),
  };
}

function promisesOf(promised: Calls, streams: ReturnType<typeof streamsOf>): object {
  class FileHandle {
    readonly #pending = new Set<Promise<unknown>>();

    constructor(public fd: number) {
      for (const [name, call = name] of OF_HANDLES.map((handle) => handle.split(':'))) {
        Reflect.set(this, name!, (...values: unknown[]) => this.use(promised[call!]!, values));
      }
    }

    /** Makes a call on the descriptor. `close` waits for it. */
    use(call: Callback, values: unknown[]): Promise<unknown> {
      const result = call(this.fd, ...values) as Promise<unknown>;
      this.#pending.add(result);
      return result.finally(() => this.#pending.delete(result));
    }

    async close(): Promise<void> {
      const { fd } = this;
      this.fd = -1;
      if (this.#pending.size > 0) await Promise.allSettled(this.#pending);
      if (fd >= 0) await promised.close!(fd);
    }

    [Symbol.asyncDispose](): Promise<void> {
      return this.close();
    }

    createReadStream(options?: object) {
      return streams.createReadStream(null, { ...options, fd: this });
    }

    createWriteStream(options?: object) {
      return streams.createWriteStream(null, { ...options, fd: this });
    }

    readLines(options?: object) {
      return createInterface({
        input: this.createReadStream(options),
        crlfDelay: Number.POSITIVE_INFINITY,
      });
    }
  }

  const ofPaths = Object.entries(promised)
    .filter(([name]) => !OF_DESCRIPTORS.test(name))
    .map(([name, call]) => [
      name,
      (file: unknown, ...rest: unknown[]) =>
        file instanceof FileHandle ? file.use(call, rest) : call(file, ...rest),
    ]);
  const open = async (...values: unknown[]) =>
    new FileHandle((await promised.open!(...values)) as number);
  return { ...Object.fromEntries(ofPaths), open };
}
