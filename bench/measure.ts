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
  /** Runs each time in a new, empty directory instead of `cwd`. For a command that writes files. */
  readonly isInNewDirectory?: boolean;
  /** The process gets SIGINT as soon as it prints this. For a command that would go on. */
  readonly interruptAt?: RegExp;
  /** A script to run instead of `quorate`. */
  readonly script?: string;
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

const interruptionAt = (output: RegExp) => `let interruption;
for (const stream of [process.stdout, process.stderr]) {
  const write = stream.write.bind(stream);
  stream.write = (text, ...rest) => {
    if (${output}.test(text)) interruption ??= setImmediate(() => process.kill(process.pid, 'SIGINT'));
    return write(text, ...rest);
  };
}`;

const MAX_OUTPUT_BYTES = 2 ** 28;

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
  const startedAt = performance.now();
  const stderr = execute(launch, [process.execPath, ...preload(REPORT)]);
  const wallMs = performance.now() - startedAt;
  const [, cpuMs, memoryMb] = /^used (\S+) (\S+)/m.exec(stderr) ?? [];
  return { cpuMs: Number(cpuMs), wallMs, memoryMb: Number(memoryMb) };
}

function preload(code: string): string[] {
  return ['--import', `data:text/javascript,${encodeURIComponent(code)}`];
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
  launch: Launch,
  [program, ...flags]: readonly string[] = [process.execPath],
): string {
  const { build, words, exitCode = 0, env, interruptAt } = launch;
  const script = launch.script ?? join(build, 'cli/main.js');
  const interruption = interruptAt ? preload(interruptionAt(interruptAt)) : [];
  const command = [...flags, ...interruption, script, ...words];

  const cwd = launch.isInNewDirectory ? temporaryDirectory() : launch.cwd;
  const options = {
    cwd,
    env: { ...ENVIRONMENT, ...env },
    encoding: 'utf8',
    maxBuffer: MAX_OUTPUT_BYTES,
  } as const;
  const { status, error, stdout, stderr } = spawnSync(program!, command, options);
  if (error) throw new Error(`cannot run ${program}: ${error.message}`);
  if (status === exitCode) return stderr;
  throw new Error(
    `quorate ${words.join(' ')} of ${build} exited with ${status}\n${stdout}${stderr}`,
  );
}
