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
let mayDrainNow = false;

/** Resolves when all pending microtasks have run, as they would after one iteration of Node's event loop. */
export function drainMicrotasks(): Promise<void> {
  next ??= new Promise((resolve) => {
    resolveNext = resolve;
  });
  if (scheduledCallbacks === 0)
    for (; scheduledCallbacks < CALLBACKS; scheduledCallbacks++) realSetImmediate(serveTurns);
  return next;
}

/**
 * Calls `work` outside any microtask, where it can use {@link drainNow} and so needs no promise for each event.
 * In a browser it is called at once, and cannot.
 */
export async function outsideMicrotasks<T>(work: () => T | Promise<T>): Promise<T> {
  if (!drain) return work();

  return new Promise((resolve, reject) => {
    realSetImmediate(() => {
      mayDrainNow = true;
      try {
        resolve(work());
      } catch (error) {
        reject(error);
      } finally {
        mayDrainNow = false;
      }
    });
  });
}

export function canDrainNow(): boolean {
  return mayDrainNow;
}

/** Runs all pending microtasks. Only allowed if {@link canDrainNow}, which is false for these microtasks. */
export function drainNow(): void {
  mayDrainNow = false;
  drain!();
  mayDrainNow = true;
}

function serveTurns(): void {
  scheduledCallbacks--;
  for (let left = TURNS; next && left > 0; left--) {
    next = undefined;
    resolveNext();
    drain?.();
  }
}
