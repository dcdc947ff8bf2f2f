/** One cheap use of every flag and command that writes, and the project in which they all run. */

import { resolve } from 'node:path';
import { RENDERERS } from '../../../report/document/renderers.ts';
import { REPORTER_NAMES } from '../../../report/reporters/registry.ts';

export interface Writer {
  /** The subcommand, and the flag or argument that names the output, as they are declared. */
  readonly declared: string;
  readonly command: string;
  readonly stdin?: string;
  /** Whether it runs until Ctrl-C. */
  readonly isServer?: boolean;
  /** A file that the command reads. */
  readonly input: string;
  /** Writes that file. */
  readonly after?: string;
  /** What a second use does with the output of the first. By default, it replaces it. */
  readonly again?: 'refuses' | 'adds';
  /** Whether the output is still known as Quorate's after a `git clone`. */
  readonly isPortable?: boolean;
}

const ONE_SERVER = 'hosts: { z1: { roles: QuorumPeerMain } }';
const ZOO_CFG =
  'dataDir=/data\nclientPort=2181\ninitLimit=10\nsyncLimit=5\nserver.1=z1:2888:3888\ntickTime=';

export const PROJECT: Readonly<Record<string, string>> = {
  'lab.yaml': 'cluster: { hosts: { a: {} } }\ntimeline: [{ host: a, run: echo hi, expect: hi }]\n',
  'cluster.yaml': `${ONE_SERVER}\n`,
  'storms.yaml': `cluster: cluster.yaml
timeline: []
always: { count: QuorumPeerMain, is: 1 }
nemesis: { kinds: kill, targets: QuorumPeerMain, faults: 1 }
`,
  'service.yaml': `cluster:
  programs: { Echo: { command: 'echo up; exec sleep 600', states: { up: up } } }
  hosts: { s1: { roles: Echo } }
  network: { isolated: false }
timeline: [{ expect: { count: up Echo, is: 1 } }]
`,
  'etc/zoo.cfg': `${ZOO_CFG}2000\n`,
  'slower/zoo.cfg': `${ZOO_CFG}3000\n`,
  'desks.yaml': `plugins: ['${resolve('test/fixtures/plugins/desk.ts')}']
hosts: { d1: { roles: Desk }, d2: { roles: Desk } }
`,
  'answers/ann.txt': 'zkServer.sh start\n',
  'mine.mjs':
    "export default ({ write }) => ({ onRunEnd: (run) => write(run.wallTimeMs + ' ms\\n') });\n",
};

const RUN = { command: 'run lab.yaml --no-strict', input: 'lab.yaml' };
const EXPLORE = { command: 'explore storms.yaml --no-opening --runs 1 -j 1', input: 'storms.yaml' };
const ASSESS = { command: 'assess etc --only killed --quick -j 1', input: 'etc/zoo.cfg' };
const REHEARSE = { command: 'rehearse etc slower --no-faults -j 1', input: 'etc/zoo.cfg' };
const GRADE = { command: 'grade zk-myid-missing answers -j 1', input: 'answers/ann.txt' };
const MERGE = { command: 'merge-reports shard.json', input: 'shard.json' };
const TO_SHARD = '--reporter json=shard.json';
const PORTABLE_REPORTERS = ['json', 'blob', 'junit', 'html', 'markdown', 'tap'];

type Use = Omit<Writer, 'declared'>;

function withFlag(use: Use, flag: string, value: string, more: Partial<Writer> = {}): Writer {
  const declared = `${use.command.split(' ')[0]} ${flag}`;
  return { ...use, declared, command: `${use.command} ${flag} ${value}`.trim(), ...more };
}

function withReporters(use: Use, names: Iterable<string>): Writer[] {
  return [...names].map((name) =>
    withFlag(use, '--reporter', `${name}=out/report`, {
      isPortable: PORTABLE_REPORTERS.includes(name),
    }),
  );
}

const isPortable = true;

export const WRITERS: readonly Writer[] = [
  ...withReporters(RUN, [...REPORTER_NAMES, './mine.mjs']),
  ...withReporters({ ...RUN, command: 'validate lab.yaml' }, REPORTER_NAMES),
  ...withReporters({ ...MERGE, after: `${RUN.command} ${TO_SHARD}` }, REPORTER_NAMES),
  ...[EXPLORE, ASSESS, REHEARSE].flatMap((use) => withReporters(use, RENDERERS.keys())),
  withFlag(RUN, '--trace', 'out/trace-{seed}'),
  withFlag(
    { command: 'run service.yaml --allow-commands --no-strict', input: 'service.yaml' },
    '--keep-logs',
    'out',
    { again: 'adds' },
  ),
  withFlag(EXPLORE, '--out', 'out', { isPortable }),
  {
    ...MERGE,
    declared: 'merge-reports',
    after: `${EXPLORE.command} --out out ${TO_SHARD}`,
    isPortable,
  },
  withFlag(ASSESS, '--out', 'out', { isPortable }),
  withFlag(
    { command: 'assess desks.yaml --only pauses -j 1', input: 'desks.yaml' },
    '--patch',
    'out/fix',
  ),
  withFlag(REHEARSE, '--out', 'out', { isPortable }),
  withFlag(GRADE, '--csv', 'out/grades'),
  withFlag(GRADE, '--html', 'out/grades', { isPortable }),
  withFlag({ ...RUN, command: 'ui lab.yaml' }, '--export', 'out', { isPortable }),
  withFlag({ ...RUN, command: 'schema steps lab.yaml' }, '--out', 'out', { isPortable }),
  withFlag(
    { command: 'serve cluster.yaml --no-control', isServer: true, input: 'cluster.yaml' },
    '--record',
    'out/recording',
  ),
  withFlag(
    { command: 'serve cluster.yaml --no-control', isServer: true, input: 'cluster.yaml' },
    '--save',
    'out/sent.yaml',
  ),
  { declared: 'init directory', command: 'init out', input: 'lab.yaml', again: 'refuses' },
  {
    declared: 'init directory',
    command: 'init out --conf etc',
    input: 'etc/zoo.cfg',
    again: 'refuses',
  },
  {
    declared: 'init directory',
    command: 'init out --plugin lease',
    input: 'lab.yaml',
    again: 'refuses',
  },
  {
    declared: 'conf directory',
    command: 'conf export cluster.yaml out',
    input: 'cluster.yaml',
    again: 'refuses',
  },
  {
    ...RUN,
    declared: 'shell',
    command: 'shell lab.yaml',
    stdin: 'hostname\n:save out/mine.yaml\n',
    again: 'refuses',
  },
  {
    ...RUN,
    declared: 'practise',
    command: 'practise zk-myid-missing --lang en',
    stdin: 'hostname\n:save out/mine.yaml\n',
    again: 'refuses',
  },
];

/** The other declarations that name a path or speak of writing, and why the trial leaves them out. */
export const OTHER_DECLARATIONS: Readonly<Record<string, readonly string[]>> = {
  'only read': [
    'init --compose',
    'run --replay',
    'assess --against',
    'serve --timeline',
    'serve --key-store',
    'serve --trust-store',
    'rehearse --plan',
  ],
  'name no file': ['assess --no-cache', 'ui --homework', 'init --read'],
  'exist to edit the file': ['run --update', 'conf --force', 'compare --save'],
  'share `createLogDirectory` with `run`': ['compare --keep-logs', 'serve --keep-logs'],
};
