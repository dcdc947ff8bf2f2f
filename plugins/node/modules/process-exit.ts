/** The ways in which a Node program ends: `process.exit`, an uncaught error, or an empty event loop. */

import type { EventEmitter } from 'node:events';
import { inspect, types } from 'node:util';
import { traceOf } from '../../programs/api.ts';
import { topFrameLocation } from '../runtime/errors.ts';
import type { Callback, Runtime } from '../runtime/runtime.ts';

export const EXIT = { uncaught: 1, handlerThrew: 7, unsettledAwait: 13, aborted: 134 };

/** What this file needs of the simulated `process`. */
export interface ExitingProcess extends EventEmitter {
  exitCode: number | string | undefined;
}

export class ProcessExit {
  /** Receives uncaught errors in place of the listeners. */
  captureCallback: Callback | null = null;
  /** Callbacks that are offered an uncaught error before the listeners, newest first. */
  readonly addedCallbacks: Callback[] = [];
  private isExiting = false;
  private isMainPending = false;

  constructor(
    private readonly runtime: Runtime,
    private readonly process: ExitingProcess,
  ) {}

  /** Ends the process after the listeners of `exit`, which may still change the code. */
  exit(code: number | string | undefined): never {
    const { process } = this;
    // An assignment would throw if the program has frozen `process`.
    const isStored = Reflect.set(process, 'exitCode', code);

    if (!this.isExiting) {
      this.isExiting = true;
      Reflect.set(process, '_exiting', true);
      process.emit('exit', Number(code ?? 0));
    }

    const finalCode = isStored ? process.exitCode : code;
    return this.exitAtOnce(Number(finalCode ?? 0));
  }

  exitAtOnce(code: number): never {
    this.runtime.loop.flush(true);
    return this.runtime.sys.exit(code & 0xff);
  }

  awaitMain(main: Promise<unknown> | undefined): void {
    const onFailure = (error: unknown) =>
      this.runtime.loop.guarded(() => this.onUncaught(error, 'uncaughtException'));

    this.isMainPending = main !== undefined;
    void main?.catch(onFailure).then(() => {
      this.isMainPending = false;
    });
  }

  /** Handles an event of the real `process` that this program has caused. */
  onEvent(event: string, value: unknown, detail: unknown): void {
    const { process } = this;
    if (event === 'uncaughtException') this.onUncaught(value, detail);
    if (event === 'unhandledRejection' && !process.emit(event, value, detail))
      this.onUncaught(value, event);

    // Forwards only listener leak warnings. Node emits the others only once per thread.
    const isLeak = event === 'warning' && (value as Error).name === 'MaxListenersExceededWarning';
    if (isLeak) process.emit(event, value);
  }

  /** Ends the process, unless a listener of `beforeExit` starts new work. */
  onIdle(): void {
    const { process } = this;
    const { loop } = this.runtime;
    process.emit('beforeExit', Number(process.exitCode ?? 0));

    loop.run(() => {
      const defaultCode = this.isMainPending ? EXIT.unsettledAwait : undefined;
      if (loop.isIdle) this.exit(process.exitCode ?? defaultCode);
    });
  }

  private onUncaught(error: unknown, origin: unknown): void {
    try {
      if (this.offerToHandlers(error, origin)) return;
    } catch (handlerError) {
      if (!this.runtime.guest.isAlive) return;
      this.reportCrash(handlerError);
      this.exitAtOnce(EXIT.handlerThrew);
    }

    this.reportCrash(error);
    this.exit(EXIT.uncaught);
  }

  /** @returns whether the program goes on */
  private offerToHandlers(error: unknown, origin: unknown): boolean {
    this.process.emit('uncaughtExceptionMonitor', error, origin);

    const { captureCallback } = this;
    if (captureCallback) {
      captureCallback(error);
      return true;
    }

    if (this.addedCallbacks.some((callback) => callback(error) === true)) return true;
    return this.process.emit('uncaughtException', error, origin) && !this.isExiting;
  }

  private reportCrash(error: unknown): void {
    const { sys, loop, launch } = this.runtime;
    loop.flush(true);
    sys.stderr.write(`${describe(error)}\n`);

    const [text = ''] = (types.isNativeError(error) ? `${error}` : inspect(error)).split('\n');
    traceOf(sys).observe('crashed', {
      role: launch.name,
      error: text,
      place: topFrameLocation(error),
    });
  }
}

function describe(error: unknown): string {
  if (!types.isNativeError(error)) return `Uncaught ${inspect(error)}`;
  // Strips the brackets that `inspect` puts around an error without stack frames, such as a syntax error.
  return inspect(error).replace(/^\[(.*)\]( \{.*\})?$/s, '$1$2');
}
