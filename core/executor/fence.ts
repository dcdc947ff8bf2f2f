/** Attributes forbidden calls and unhandled rejections in this thread to the current executor. */

import { GONE } from '../machine/process.ts';
import { forbidCalls } from './forbidden-calls.ts';
import type { InlineExecutor } from './inline.ts';

const behind: { executor: InlineExecutor | undefined; laid: boolean } = {
  executor: undefined,
  laid: false,
};

/** Sets the executor whose hosts get the errors of this thread, if any. */
export function fence(executor: InlineExecutor | undefined): void {
  behind.executor = executor;
  if (behind.laid) return;
  behind.laid = true;
  forbidCalls(() => behind.executor?.active);
  process.on('unhandledRejection', (reason) => {
    const machine = behind.executor?.active ?? behind.executor?.machines[0];
    if (machine) machine.threw(machine.processInside, reason);
  });
}

let isFiltering = false;

/**
 * For a thread that belongs to somebody else, such as a test. A process that ends unwinds by rejecting
 * its promises with `Gone`, and not all of them have a handler. Other rejections pass.
 */
export function hideEndedProcesses(): void {
  if (isFiltering) return;
  isFiltering = true;
  // A listener is not enough: test runners have their own, which fail for every rejection.
  const emit = process.emit as (...parameters: unknown[]) => boolean;
  process.emit = function (this: unknown, name: unknown, ...rest: unknown[]) {
    return (name === 'unhandledRejection' && rest[0] === GONE) || emit.call(this, name, ...rest);
  } as typeof process.emit;
}
