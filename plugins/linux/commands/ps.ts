/** ps: the processes of this host. Times and sizes are not modelled and show as `-`. */

import type { ProcessInfo } from '../../../core/plugin/index.ts';
import { rawCommand } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { commandLine, commandName, sortedProcesses } from '../lib/process-table.ts';

type Layout = readonly [header: string, formatRow: (info: ProcessInfo) => string];

const SHORT: Layout = [
  '    PID TTY          TIME CMD',
  (info) => `${pidText(info.pid)} ?               - ${commandName(info)}`,
];

const LAYOUTS: Readonly<Record<string, Layout>> = {
  '-e': SHORT,
  '-A': SHORT,
  '-ef': [
    'UID          PID    PPID  C STIME TTY          TIME CMD',
    (info) =>
      `${info.user.padEnd(8)} ${pidText(info.pid)} ${pidText(info.ppid)}  -     - ?               - ${commandLine(info)}`,
  ],
  aux: [
    'USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND',
    (info) =>
      `${info.user.padEnd(8)} ${pidText(info.pid)}    -    -      -     - ?        ${(info.stopped ? 'T' : 'S').padEnd(4)}     -      - ${commandLine(info)}`,
  ],
};

export const ps = rawCommand({
  name: 'ps',
  summary: 'Lists the processes of this host',
  usage: 'ps [-e | -ef | aux]',
  main(sys, args) {
    const [option = '-e', extra] = args;
    if (extra !== undefined) throw new NotModelled(`option ${extra}`);
    if (!Object.hasOwn(LAYOUTS, option)) throw new NotModelled(`option ${option}`);
    const [header, formatRow] = LAYOUTS[option]!;
    sys.print(header);
    for (const info of sortedProcesses(sys)) sys.print(formatRow(info));
  },
});

function pidText(pid: number): string {
  return String(pid).padStart(7);
}
