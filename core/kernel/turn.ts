/** Lets woken code finish before a lane's next event. */

// Saved before the global is trapped.
const realSetImmediate = setImmediate;

const { _tickCallback } = process as { _tickCallback?: () => void };
/**
 * What Node does after each callback: it runs all microtasks and reports unhandled rejections. With it,
 * one callback serves many turns. Browsers have none. It is deprecated, and has another name if Node
 * would warn of that.
 */
const drain = _tickCallback?.name === 'runNextTicks' ? _tickCallback : undefined;
/** Between two passes of the event loop, in which the thread hears messages. */
const TURNS = 32;
const CALLBACKS = drain ? 1 : TURNS;

let begun = 0;
let next: Promise<void> | undefined;
let arrive = () => {};

/** Resolves when all pending microtasks have run, as after one turn of the real event loop. */
export function turn(): Promise<void> {
  next ??= new Promise((resolve) => {
    arrive = resolve;
  });
  if (begun === 0) for (; begun < CALLBACKS; begun++) realSetImmediate(serveTurns);
  return next;
}

function serveTurns(): void {
  begun--;
  for (let left = TURNS; next && left > 0; left--) {
    next = undefined;
    arrive();
    drain?.();
  }
}
