/** Runs one command of a build in a new process, and measures its time and memory or counts its instructions. */

import { spawnSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { temporaryDirectory } from './places.ts';

export interface Launch {
  /** The `dist` directory. */
  readonly build: string;
  /** The arguments of `quorate`. */
  readonly words: readonly string[];
  /** Default: 0. */
  readonly exitCode?: number | undefined;
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
}

export interface Measured {
  readonly cpuMs: number;
  readonly wallMs: number;
  readonly memoryMb: number;
}

/** The bytecode cache grows with each of a command's first runs. Host threads take longest, since only one adds to it in each run. */
export const CACHE_FILLING_RUNS = 8;

const REPORT = `process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  console.error('used', (userCPUTime + systemCPUTime) / 1000, maxRSS / 1024);
});`;

/** V8 then compiles and collects garbage in the calling thread, at moments that do not depend on the clock. */
const PREDICTABLE_NODE = [process.execPath, '--predictable', '--hash-seed=1', '--random-seed=1'];
const CACHEGRIND = ['valgrind', '--tool=cachegrind', '--cache-sim=no', '--smc-check=all-non-file'];

export const ENVIRONMENT = {
  ...process.env,
  // Node would parse the certificates at each start, whatever the build.
  NODE_EXTRA_CA_CERTS: undefined,
  // Under Cachegrind, an event can take long enough to look like a hang.
  QUORATE_WATCHDOG_SECONDS: '3600',
};

/** The process reports its own CPU time and memory. */
export function measure(launch: Launch): Measured {
  const report = `data:text/javascript,${encodeURIComponent(REPORT)}`;
  const startedAt = performance.now();
  const stderr = execute(launch, [process.execPath, '--import', report]);
  const wallMs = performance.now() - startedAt;
  const [, cpuMs, memoryMb] = /^used (\S+) (\S+)/m.exec(stderr) ?? [];
  return { cpuMs: Number(cpuMs), wallMs, memoryMb: Number(memoryMb) };
}

/** Counts the machine instructions of all threads, with a bytecode cache that only this command has filled. */
export function countInstructions(command: Launch): number {
  const userCache = temporaryDirectory();
  const launch = { ...command, env: { ...command.env, XDG_CACHE_HOME: userCache } };
  refillCache(launch, userCache);
  const file = join(temporaryDirectory(), 'counts');
  execute(launch, [...CACHEGRIND, `--cachegrind-out-file=${file}`, ...PREDICTABLE_NODE]);
  return Number(/^summary: (\d+)/m.exec(readFileSync(file, 'utf8'))![1]);
}

/** Repeats the command until a run no longer writes to the bytecode cache, at most `CACHE_FILLING_RUNS` times. */
function refillCache(launch: Launch, userCache: string): void {
  let writtenAtMs = 0;
  for (let run = 0; run < CACHE_FILLING_RUNS; run++) {
    execute(launch, PREDICTABLE_NODE);
    const files = globSync('**', { cwd: userCache, absolute: true });
    const latestMs = Math.max(...files.map((file) => statSync(file).mtimeMs));
    if (latestMs <= writtenAtMs) return;
    writtenAtMs = latestMs;
  }
}

/** Returns the standard error. @throws on another exit code than the expected one, since the command may then have done less work */
export function execute(
  { build, words, exitCode = 0, cwd, env }: Launch,
  [program, ...flags]: readonly string[] = [process.execPath],
): string {
  const command = [...flags, join(build, 'cli/main.js'), ...words];
  const options = { cwd, env: { ...ENVIRONMENT, ...env }, encoding: 'utf8' } as const;
  const { status, error, stdout, stderr } = spawnSync(program!, command, options);
  if (error) throw new Error(`cannot run ${program}: ${error.message}`);
  if (status === exitCode) return stderr;
  throw new Error(
    `quorate ${words.join(' ')} of ${build} exited with ${status}\n${stdout}${stderr}`,
  );
}
