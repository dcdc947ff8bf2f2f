/** Runs the calls of `node:fs` by name: at once, or later, as Node's thread pool would. */

import { abortError } from '../../runtime/errors.ts';
import { POOL_MS } from '../../runtime/loop.ts';
import type { Callback, Runtime } from '../../runtime/runtime.ts';
import type { Done } from '../disk.ts';
import type { Options } from '../file-arguments.ts';
import { drawPoolMs, type PoolCall } from '../write-file.ts';
import { ONLY_OPEN } from './copies.ts';
import { asNodeError } from './errors.ts';
import { fileCalls } from './index.ts';

/** For calls that return a byte count and a buffer: the count's property name in the promise's result. */
export const COUNTS: Readonly<Record<string, string>> = {
  read: 'bytesRead',
  readv: 'bytesRead',
  write: 'bytesWritten',
  writev: 'bytesWritten',
};
const CHANGING_CALLS = /^(writev?|f?truncate|rename|unlink|rm)$/;

export type Calls = Record<string, Callback>;

export class FileCallRunner {
  private readonly calls: Calls;
  /** Set while an asynchronous call runs, to defer its disk wait instead of blocking the process. */
  private defer: ((start: (done: Done) => void) => void) | undefined;
  /** The first argument of each call that changes a file and has not run yet. */
  private readonly changingFiles: unknown[] = [];

  constructor(private readonly runtime: Runtime) {
    this.calls = fileCalls(runtime, (start) => (this.defer ? this.defer(start) : start())) as Calls;
  }

  get names(): string[] {
    return Object.keys(this.calls);
  }

  runSync(name: string, values: unknown[]): unknown {
    try {
      return this.calls[name]!(...values);
    } catch (error) {
      throw asNodeError(error, name, values);
    }
  }

  /** Calls run in several threads, so one can overtake another. That matters only if they change the same file. */
  runInAnyOrder(name: string, values: unknown[], done: Callback): void {
    const { runtime, changingFiles } = this;
    const [file] = values;
    const delayMs = changingFiles.includes(file) ? drawPoolMs(runtime) : POOL_MS;
    const changesFile = CHANGING_CALLS.test(name);

    if (changesFile) changingFiles.push(file);
    runtime.loop.later(() => {
      if (changesFile) changingFiles.splice(changingFiles.indexOf(file), 1);
      this.runWithoutBlocking(name, values, done);
    }, delayMs);
  }

  readonly runAfterDelay: PoolCall = (name, values, delayMs) =>
    new Promise((resolve, reject) => {
      const settle: Callback = (error, result) => (error ? reject(error) : resolve(result));
      this.runtime.loop.later(() => this.runWithoutBlocking(name, values, settle), delayMs);
    });

  /** Other code can see the target empty, and a kill can leave it so. */
  copyInSteps([from, to, flags]: unknown[], done: Callback): void {
    const step = (values: unknown[], next: Callback) =>
      this.runtime.loop.later(() => this.runWithoutBlocking('copyFile', values, next), POOL_MS / 2);

    step([from, to, flags, ONLY_OPEN], (error) => (error ? done(error) : step([from, to], done)));
  }

  /** Runs a call now. If it has to wait for the disk, only `done` waits. */
  private runWithoutBlocking(name: string, values: unknown[], done: Callback): void {
    const { loop, guest } = this.runtime;
    let result: unknown;
    let isWaiting = false;

    const finish = (error?: unknown) => {
      const [, buffer] = values;
      if (error) done(asNodeError(error, name, values));
      else if (name in COUNTS) done(null, result, buffer);
      else done(null, result);
    };

    this.defer = (start) => {
      if (!isWaiting) loop.request(start, finish);
      isWaiting = true;
    };

    let failure: unknown;
    try {
      if (name === 'readFile') throwIfAborted(values[1] as Options | undefined);
      result = this.calls[name]!(...values);
    } catch (error) {
      failure = error;
    }

    this.defer = undefined;
    if (!isWaiting && guest.isAlive) finish(failure);
  }
}

function throwIfAborted(options: Options | undefined): void {
  if (options?.signal?.aborted) throw abortError(options.signal);
}
