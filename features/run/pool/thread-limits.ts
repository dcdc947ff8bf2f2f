/** The limits of a run's threads, which environment variables can override. */

const DEFAULT_WATCHDOG_SECONDS = 10;
/** The default memory limit. At 2,048 MB or more, V8 places its built-ins near compiled code, so calls are cheaper. */
const DEFAULT_MEMORY_MB = 2_048;

export function watchdogSeconds(): number {
  return numberFromEnv('QUORATE_WATCHDOG_SECONDS', DEFAULT_WATCHDOG_SECONDS);
}

export function memoryLimitMb(): number {
  return numberFromEnv('QUORATE_MEMORY_MB', DEFAULT_MEMORY_MB);
}

/** Reads a positive number from an environment variable. Such overrides are for tests and unusual machines. */
function numberFromEnv(name: string, fallback: number): number {
  const value = Number(process.env[name]);
  return Number.isFinite(value) && value > 0 ? value : fallback;
}
