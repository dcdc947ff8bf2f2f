/**
 * The benchmark cases. Each run of a case yields one number; `main.ts` repeats the runs, takes medians
 * and compares them.
 */

import { spawnSync } from 'node:child_process';
import { performance } from 'node:perf_hooks';
import { type AssessFigures, timeAssess } from './assess.ts';
import { PLAIN, SHOWN_COMMANDS, wordsOf } from './beside-build.ts';
import { logOf } from './command-inputs.ts';
import { TIMED_COMMANDS } from './commands.ts';
import type { Figure } from './figure.ts';
import { HISTORY_CHECKS } from './histories.ts';
import { type Launch, type Measured, measure } from './measure.ts';
import { BUILD, CLI } from './places.ts';
import { CLUSTERS, type ExecutorName, fileOf, load, play } from './play.ts';
import {
  appends,
  ensembleOf,
  failover,
  hbaseAtScale,
  idleHour,
  lightLoad,
  withDataNodes,
} from './scenarios.ts';
import { WATCHED_CHECKS } from './watched-checks.ts';
import { whyWithHundredKeys, whyWithTenSteps } from './why.ts';
import { writeLoad } from './write-load.ts';

const LAB = `${CLUSTERS}/zk-ensemble/lab.yaml`;
const HDFS_LAB = `${CLUSTERS}/ha-hdfs/lab.yaml`;
const FULL_STACK = `${CLUSTERS}/full-stack`;
const EXECUTORS = ['inline', 'threads'] as const;

export const FIGURES: readonly Figure[] = [
  figure('start-up of the command line (--version)', 'ms', false, () => cli('--version')),
  figure('the lab, prompt to last line, inline', 'ms', false, () =>
    cli('run', LAB, '--executor', 'inline'),
  ),
  figure('the lab, prompt to last line, threads', 'ms', false, () => cli('run', LAB)),
  figure('the lab, peak memory, threads', 'MB', false, () => memoryOf('run', LAB)),
  figure('engine events, 3 servers under write load, inline', 'events/s', true, async () => {
    const { events, seconds } = await writeLoad({ writes: 5_000 });
    return events / seconds;
  }),
  figure('committed writes, 3 servers, inline', 'writes/s', true, async () => {
    const { writes, seconds } = await writeLoad({ writes: 5_000 });
    return writes / seconds;
  }),
  figure('an idle hour of 3 servers, inline', 'ms', false, () => timed(idleHour(), 'inline')),
  figure('virtual to real time, idle, inline', 'x', true, async () => {
    return 3_600_000 / (await timed(idleHour(), 'inline'));
  }),
  figure('windows of 3 idle servers, inline', 'windows/s', true, () => windowsPerSecond('inline')),
  figure('windows of 3 idle servers, threads', 'windows/s', true, () =>
    windowsPerSecond('threads'),
  ),
  ...[3, 10, 25, 50].map((hosts) =>
    figure(`an ensemble of ${hosts} starts and elects, inline`, 'ms', false, () =>
      timed(ensembleOf(hosts), 'inline'),
    ),
  ),
  figure('the HDFS lab, prompt to last line, inline', 'ms', false, () =>
    cli('run', HDFS_LAB, '--executor', 'inline'),
  ),
  figure('the HDFS lab, prompt to last line, threads', 'ms', false, () => cli('run', HDFS_LAB)),
  figure('the YARN lab, prompt to last line, inline', 'ms', false, () =>
    cli('run', `${CLUSTERS}/yarn-ha/lab.yaml`, '--executor', 'inline'),
  ),
  figure('the YARN lab, prompt to last line, threads', 'ms', false, () =>
    cli('run', `${CLUSTERS}/yarn-ha/lab.yaml`),
  ),
  figure('the lab of the whole platform, prompt to last line, threads', 'ms', false, () =>
    cli('run', `${FULL_STACK}/lab.yaml`),
  ),
  figure('the lab of the whole platform, prompt to last line, inline', 'ms', false, () =>
    cli('run', `${FULL_STACK}/lab.yaml`, '--executor', 'inline'),
  ),
  figure('the whole platform under random faults, peak memory', 'MB', false, () =>
    memoryOf('run', `${FULL_STACK}/random-faults.yaml`, '--executor', 'inline'),
  ),
  ...EXECUTORS.flatMap((executor) => [
    figure(`HDFS starts, fails over and goes on for 60 s, ${executor}`, 'ms', false, () =>
      timed(failover(), executor),
    ),
    figure(`virtual to real time, HDFS fails over, ${executor}`, 'x', true, async () => {
      const { virtualTimeMs, wallTimeMs } = await play(await load(failover()), executor);
      return virtualTimeMs / wallTimeMs;
    }),
    figure(`traced events, HDFS fails over, ${executor}`, 'events/s', true, async () => {
      const { traceEvents, wallTimeMs } = await play(await load(failover()), executor);
      return (traceEvents * 1_000) / wallTimeMs;
    }),
  ]),
  figure('run --why, ten steps on HDFS', 'ms', false, whyWithTenSteps),
  figure('run --why, files with 100 keys', 'ms', false, whyWithHundredKeys),
  figure('troubles reads a log of 32 MB', 'ms', false, () => cli('troubles', fileOf(logOf(32)))),
  figure('the failover of HDFS alone, inline', 'ms', false, failoverAlone),
  figure('acknowledged appends to HDFS, inline', 'appends/s', true, async () => {
    const { workloads, wallTimeMs } = await play(await load(appends()), 'inline');
    return ((workloads[0]?.measures.acknowledged?.value ?? 0) * 1_000) / wallTimeMs;
  }),
  ...[
    { servers: 100, regions: 10_000 },
    { servers: 300, regions: 30_000 },
    { servers: 1_000, regions: 100_000 },
  ].flatMap(({ servers, regions }) => {
    const what = `${servers} RegionServers with ${regions} regions lose ${servers / 20}`;
    return large(`HBase, ${what}`, hbaseAtScale(servers, regions, servers / 20));
  }),
  ...[100, 300, 1_000].flatMap((count) =>
    large(`HDFS with ${count} DataNodes starts`, withDataNodes(count)),
  ),
  ...[1, 24].flatMap((hours) => large(`${hours} h of HDFS under light load`, lightLoad(hours))),
  ...[100_000, 1_000_000].map((writes) => ({
    ...figure(`${writes} znodes are created on one server`, 'ms', false, async () => {
      return (await writeLoad({ writes, servers: 1, creates: true })).seconds * 1_000;
    }),
    repeats: 1,
    isLong: true,
  })),
  ...WATCHED_CHECKS,
  ...HISTORY_CHECKS,
  ...SHOWN_COMMANDS.flatMap((command) =>
    used(command.name, () => ({ build: BUILD, words: wordsOf(command) })),
  ),
  ...TIMED_COMMANDS.flatMap(({ name, launch }) => used(name, () => launch(BUILD))),
  ...assessed('assess the whole platform', 0),
  ...assessed('assess the whole platform with 200 workers', 195),
];

/** `more` says whether a higher value is better. `name` is the figure's key in `figures.json`. */
function figure(name: string, unit: string, more: boolean, measure: () => Promise<number>): Figure {
  return { name, unit, more, measure };
}

function large(name: string, yaml: string): readonly Figure[] {
  return used(name, () => ({
    build: BUILD,
    words: ['run', fileOf(yaml), '--executor', 'inline', PLAIN],
  }));
}

/** CPU time and peak memory of one run of a command. */
function used(name: string, launch: () => Launch): readonly Figure[] {
  const once = { repeats: 1, isLong: true };
  let run: Measured | undefined;
  const measured = () => {
    run ??= measure(launch());
    return run;
  };
  return [
    { ...figure(`${name}, CPU time`, 'ms', false, async () => measured().cpuMs), ...once },
    { ...figure(`${name}, peak memory`, 'MB', false, async () => measured().memoryMb), ...once },
  ];
}

/** One run gives all four figures. */
function assessed(name: string, workers: number): readonly Figure[] {
  let run: Promise<AssessFigures> | undefined;
  const parts = {
    'first row': 'firstRowMs',
    'last row': 'rowsMs',
    end: 'endMs',
    'peak memory': 'memoryMb',
  } as const;
  return Object.entries(parts).map(([what, part]) => {
    const measure = async () => {
      run ??= timeAssess(workers);
      return (await run)[part];
    };
    return {
      ...figure(`${name}, ${what}`, part === 'memoryMb' ? 'MB' : 'ms', false, measure),
      repeats: 1,
    };
  });
}

async function cli(...parameters: string[]): Promise<number> {
  const started = performance.now();
  const { status, stderr } = spawnSync(process.execPath, [CLI, ...parameters]);
  if (status !== 0) throw new Error(`quorate ${parameters.join(' ')}: ${status} ${stderr}`);
  return performance.now() - started;
}

/** Peak resident memory of a command, as reported by the kernel. */
async function memoryOf(...parameters: string[]): Promise<number> {
  const told = "process.on('exit',()=>console.error('peak',process.resourceUsage().maxRSS))";
  const given = [
    '--import',
    `data:text/javascript,${encodeURIComponent(told)}`,
    CLI,
    ...parameters,
  ];
  const { stderr } = spawnSync(process.execPath, given, { encoding: 'utf8' });
  return Number(/peak (\d+)/.exec(stderr)?.[1]) / 1024;
}

async function timed(yaml: string, executor: ExecutorName): Promise<number> {
  const scenario = await load(yaml);
  const started = performance.now();
  await play(scenario, executor);
  return performance.now() - started;
}

async function windowsPerSecond(executor: ExecutorName): Promise<number> {
  const scenario = await load(idleHour());
  const started = performance.now();
  let windows = 0;
  await play(scenario, executor, { onWindow: () => windows++ });
  return (windows * 1_000) / (performance.now() - started);
}

/** From the kill of the active NameNode until the other one is active. */
async function failoverAlone(): Promise<number> {
  const scenario = await load(failover());
  const ends = new Map<string, number>();
  await play(scenario, 'inline', {
    onStep: ({ title }) => ends.set(title.split(':')[0] ?? '', performance.now()),
  });
  return (ends.get('expect') ?? 0) - (ends.get('fault') ?? 0);
}
