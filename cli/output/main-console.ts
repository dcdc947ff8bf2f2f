/** Keeps stdout free for reports, whatever a user's plugin logs while the main thread loads it. */

let original: Pick<Console, 'log' | 'info' | 'debug'> | undefined;

export function divertConsole(): void {
  const { log, info, debug, error } = console;
  original = { log, info, debug };
  Object.assign(console, { log: error, info: error, debug: error });
}

/** A custom reporter may print its report with `console.log`. */
export function restoreConsole(): void {
  Object.assign(console, original);
}
