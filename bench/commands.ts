/** Times each command, and `play`, on a small and a large input. command-inputs.ts has the files. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { inputPath } from './command-inputs.ts';
import type { Launch } from './measure.ts';
import { SOURCES } from './places.ts';

/** A command line that runs among the inputs, unless it is `isInNewDirectory`. */
export interface TimedCommand {
  readonly name: string;
  readonly repeats: number;
  readonly warmUps: number;
  readonly launch: (build: string) => Launch;
}

type Details = Pick<Launch, 'exitCode' | 'isInNewDirectory' | 'interruptAt'>;

/** In a line, `$INPUTS` stands for the directory of the inputs. */
type Row = readonly [title: string, small: string, large: string, details?: Details];

const INTERRUPTED = 130;
const WRITES = { isInNewDirectory: true } as const;
const FAILS = { exitCode: 1 } as const;
const PLAIN = '--no-strict --executor inline';
const OTHER_REPORTERS = ['dot', 'json', 'blob', 'junit', 'tap', 'github-actions']
  .map((name) => `--reporter ${name}=report.${name}`)
  .join(' ');

/** A row whose lines differ only in the input. `SIZE` stands for `small` or `large`. */
function bySize(title: string, line: string, details: Details = {}): Row {
  return [title, line.replace('SIZE', 'small'), line.replace('SIZE', 'large'), details];
}

const PLUGIN_SCENARIOS = ['plugin/scenarios/counts-on.yaml', 'service/scenarios/failover.yaml'];

function withPlugin(executor: 'inline' | 'threads'): Row {
  const [small, large] = PLUGIN_SCENARIOS.map((file) => `run ${file} --executor ${executor}`);
  return [`run with a plugin, ${executor}`, small!, large!];
}

const ROWS: readonly Row[] = [
  ['init', 'init', 'init --conf $INPUTS/conf-205', WRITES],
  ['validate', 'validate small.yaml', 'validate stack-205.yaml'],
  ['validate with host directories', 'validate imported-50.yaml', 'validate imported-205.yaml'],
  ['list', 'list small.yaml', 'list suite'],
  ['explain', 'explain small.yaml', 'explain stack-205.yaml'],
  ['schema', 'schema scenario small.yaml', 'schema scenario stack-205.yaml'],
  [
    'conf export',
    'conf export $INPUTS/small-cluster.yaml conf',
    'conf export $INPUTS/stack-205.yaml conf',
    WRITES,
  ],
  bySize('run, plain', `run SIZE.yaml ${PLAIN}`),
  bySize('run, plain with threads', 'run SIZE.yaml --no-strict --executor threads'),
  bySize('run, strict', 'run SIZE.yaml --executor inline'),
  withPlugin('inline'),
  withPlugin('threads'),
  bySize('HTML reporter', `run $INPUTS/SIZE.yaml ${PLAIN} --reporter html=report.html`, WRITES),
  bySize('other reporters', `run $INPUTS/SIZE.yaml ${PLAIN} ${OTHER_REPORTERS}`, WRITES),
  bySize('a failure', 'run SIZE-failure.yaml --executor inline', FAILS),
  bySize('shell start', 'shell SIZE-cluster.yaml'),
  bySize('serve start', 'serve SIZE-cluster.yaml --json', { interruptAt: /\n/ }),
  ['ui start', 'ui small.yaml', 'ui suite', { interruptAt: /http:/ }],
  bySize('explore one storm', 'explore $INPUTS/SIZE-cluster.yaml --runs 1 --no-opening', WRITES),
  bySize('assess, first row', 'assess SIZE-cluster.yaml --quick --no-cache', {
    interruptAt: /^ +\d+\/\d+ /m,
    exitCode: INTERRUPTED,
  }),
  ['troubles', 'troubles NameNode is not formatted', 'troubles namenode.log'],
  [
    'merge-reports',
    'merge-reports $INPUTS/1-run.json',
    'merge-reports $INPUTS/40-runs.json --reporter html=report.html',
    WRITES,
  ],
];

/** The short cases are repeated, and fill the bytecode cache for the long ones. */
const REPEATED = { repeats: 3, warmUps: 1 };
const ONCE = { repeats: 1, warmUps: 0 };

function commandOf(
  name: string,
  counts: typeof REPEATED,
  line: string,
  details: Details = {},
): TimedCommand {
  const launch = (build: string) => {
    const words = line.split(' ').map((word) => word.replace('$INPUTS', () => inputPath()));
    return { build, cwd: inputPath(), words, ...details };
  };
  return { name: `command: ${name}`, ...counts, launch };
}

function playOf(
  name: string,
  counts: typeof REPEATED,
  scenario: string,
  runs: number,
): TimedCommand {
  const launch = (build: string) => {
    const words = [build, scenario, String(runs)];
    return { build, cwd: inputPath(), script: join(SOURCES, 'bench/call-play.mjs'), words };
  };
  return { name: `command: ${name}`, ...counts, launch };
}

/** Real runs mostly wait, so their wall-clock time is what counts. */
function realCommands(): TimedCommand[] {
  const hasRedis = spawnSync('redis-server', ['--version']).status === 0;
  if (!hasRedis) return [];

  return [
    commandOf('real Redis, plain', REPEATED, 'run redis.yaml --allow-commands --no-strict'),
    commandOf('real Redis, strict', ONCE, 'run redis.yaml --allow-commands'),
  ];
}

export const TIMED_COMMANDS: readonly TimedCommand[] = [
  ...ROWS.flatMap(([title, small, large, details]) => [
    commandOf(`${title}, small`, REPEATED, small, details),
    commandOf(`${title}, large`, ONCE, large, details),
  ]),
  playOf('play, small', REPEATED, 'small.yaml', 1),
  playOf('play three times, small', REPEATED, 'small.yaml', 3),
  playOf('play, large', ONCE, 'large.yaml', 1),
  commandOf('--why, small', ONCE, 'run small-failure.yaml --executor inline --why', FAILS),
  commandOf('assess, whole report, small', ONCE, 'assess small-cluster.yaml --quick --no-cache'),
  ...realCommands(),
];

/** Pairs of names whose CPU times are compared within one build. */
export const COMMAND_PAIRS = [
  ['validate with host directories, large', 'validate, large'],
  ['run, plain with threads, large', 'run, plain, large'],
  ['run, strict, large', 'run, plain, large'],
].map(([one, other]) => [{ name: `command: ${one}` }, { name: `command: ${other}` }] as const);
