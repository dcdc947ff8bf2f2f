/**
 * Marks processes in two ways that their descendants inherit. A variable is not enough, since a daemon such as Redis
 * overwrites its environment with its title. So the marker is also encoded in RLIMIT_RSS, which Linux does not enforce.
 */

import { createHash } from 'node:crypto';

/** The variable that marks every process of a run. Its value, the marker, is `RUN/NUMBER/`. */
export const MARKER = 'QUORATE_PROCESS';
/** The variable with the script that prepares a container. Its tools inherit it, but the container's program does not. */
export const START_SCRIPT = 'QUORATE_START';

const NUMBERS_PER_RUN = 2 ** 20;
/** Far more than any machine has, in case a program reads the limit. */
const LOWEST_LIMIT_KIB = 2 ** 52;

/** The processes that the run starts have the even numbers, so that it can tell them from a marker alone. */
export function markerOfProcess(runId: string, id: number): string {
  return `${runId}/${2 * id}/`;
}

/** For the keeper's own commands, such as polls. */
export function markerOfHelper(runId: string, count: number): string {
  return `${runId}/${2 * count + 1}/`;
}

/** The id of the run's process that has passed on its marker to this one, if there is one. */
export function markedProcessId(
  runId: string,
  readProc: (file: string) => string,
): number | undefined {
  const isPreparingContainer = `\0${readProc('environ')}`.includes(`\0${START_SCRIPT}=`);
  const number = isPreparingContainer ? undefined : markedNumber(runId, readProc);
  return number !== undefined && number % 2 === 0 ? number / 2 : undefined;
}

function markedNumber(runId: string, readProc: (file: string) => string): number | undefined {
  const { minKib, maxKib } = limitsOf(`${runId}/`);
  const limitKib = readLimitKib(readProc);
  if (limitKib >= minKib && limitKib <= maxKib) return limitKib - minKib;

  const [, digits] =
    new RegExp(`(?:^|\0)${MARKER}=${runId}/(\\d+)/`).exec(readProc('environ')) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

/** Returns the start of a shell script that sets the limit. It has no effect under a hard limit. */
export function limitCommand(marker: string): string {
  if (process.platform !== 'linux') return '';
  return `ulimit -S -m ${limitsOf(marker).minKib} 2>/dev/null; `;
}

/**
 * @param marker a whole marker, or `RUN/` for any process of the run
 * @param readProc reads a file in the process's directory under `/proc`
 */
export function hasMarker(marker: string, readProc: (file: string) => string): boolean {
  if (`\0${readProc('environ')}`.includes(`\0${MARKER}=${marker}`)) return true;
  const limitKib = readLimitKib(readProc);
  const { minKib, maxKib } = limitsOf(marker);
  return limitKib >= minKib && limitKib <= maxKib;
}

/** 0 if there is no limit. */
function readLimitKib(readProc: (file: string) => string): number {
  const [, bytes = 0] = /^Max resident set +(\d+)/m.exec(readProc('limits')) ?? [];
  return Number(bytes) / 1_024;
}

/**
 * Encodes a marker as a range of limits. The run's hash selects a block of `NUMBERS_PER_RUN` values, and the process's
 * number one value in it. So `RUN/7/` gives a single value, and `RUN/` the whole block.
 */
function limitsOf(marker: string): { minKib: number; maxKib: number } {
  const [run = '', number = ''] = marker.split('/');
  const runHash = createHash('sha256').update(run).digest().readUInt32BE();
  const minKib = LOWEST_LIMIT_KIB + runHash * NUMBERS_PER_RUN + (Number(number) % NUMBERS_PER_RUN);
  return { minKib, maxKib: number === '' ? minKib + NUMBERS_PER_RUN - 1 : minKib };
}
