/** Drains the microtask queue, so that promise continuations finish before a lane's next event. */

// Save `setImmediate` before the global is replaced with a trap.
const realSetImmediate = setImmediate;

const { _tickCallback } = process as { _tickCallback?: () => void };
/**
 * Node's internal function that runs all microtasks and reports unhandled rejections, so one `setImmediate` can
 * drain many times. Undefined in browsers, and if Node has wrapped it to print a deprecation warning.
 */
const drain = _tickCallback?.name === 'runNextTicks' ? _tickCallback : undefined;
/** Maximum drains per event loop iteration. The limit lets the loop advance, so the thread still receives messages. */
const TURNS = 32;
const CALLBACKS = drain ? 1 : TURNS;

let scheduledCallbacks = 0;
let next: Promise<void> | undefined;
let resolveNext = () => {};

/** Resolves when all pending microtasks have run, as they would after one iteration of Node's event loop. */
export function drainMicrotasks(): Promise<void> {
  next ??= new Promise((resolve) => {
    resolveNext = resolve;
  });
  if (scheduledCallbacks === 0)
    for (; scheduledCallbacks < CALLBACKS; scheduledCallbacks++) realSetImmediate(serveTurns);
  return next;
}

function serveTurns(): void {
  scheduledCallbacks--;
  for (let left = TURNS; next && left > 0; left--) {
    next = undefined;
    resolveNext();
    drain?.();
  }
}
