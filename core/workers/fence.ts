/** Attributes forbidden calls and unhandled rejections in this thread to the current executor. */

import { PROCESS_ENDED } from '../simulator/host/process/process.ts';
import { trapCommonNodeApis } from './forbidden-calls.ts';
import type { InlineExecutor } from './inline.ts';
import { runningMachine, setHostsOfThread } from './process-globals.ts';

let current: InlineExecutor | undefined;
let isInstalled = false;

/** Routes this thread's forbidden calls and unhandled rejections to `executor`. Installs traps on the first call. */
export function setCurrentExecutor(executor: InlineExecutor | undefined): void {
  current = executor;
  setHostsOfThread(executor);
  if (isInstalled) return;
  isInstalled = true;
  trapCommonNodeApis(() => current?.active);
  process.on('unhandledRejection', (reason) => {
    const machine = current?.active ?? current?.machines[0];
    if (machine) machine.handleError(machine.currentProcess, reason);
  });
}

let isIntercepting = false;

/**
 * For threads that Quorate does not own, such as a test runner's: gives a simulated process's unhandled rejections to
 * its host, and suppresses those with which an exiting process unwinds. The test's own rejections are unaffected.
 */
export function interceptRejections(): void {
  if (isIntercepting) return;
  isIntercepting = true;
  // Patch `emit`, since test runners install listeners that fail the test on any unhandled rejection.
  const emit = process.emit as (...parameters: unknown[]) => boolean;
  process.emit = function (this: unknown, name: unknown, ...rest: unknown[]) {
    if (name === 'unhandledRejection') {
      const isFromSimulation = takeRejection(rest[0]);
      if (isFromSimulation) return true;
    }
    return emit.call(this, name, ...rest);
  } as typeof process.emit;
}

/** Returns whether the rejection came from the simulation. */
function takeRejection(reason: unknown): boolean {
  const machine = runningMachine();
  machine?.handleError(machine.currentProcess, reason);
  return machine !== undefined || reason === PROCESS_ENDED;
}
