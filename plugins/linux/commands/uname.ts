/** uname and nproc: describe the machine. All hosts have the same kernel and four processors. */

import { command, rawCommand } from '../lib/command.ts';

export const uname = command({
  name: 'uname',
  summary: 'Prints system information',
  usage: 'uname [-amnorsv]',
  options: {
    flags: 'amnoprsvi',
    long: { all: 'a', machine: 'm', nodename: 'n', 'kernel-name': 's', 'kernel-release': 'r' },
  },
  main(sys, options) {
    const parts: readonly (readonly [string, string])[] = [
      ['s', 'Linux'],
      ['n', sys.host.name],
      ['r', '6.1.0-18-amd64'],
      ['v', '#1 SMP PREEMPT_DYNAMIC Debian 6.1.76-1 (2024-02-01)'],
      ['m', 'x86_64'],
      ['o', 'GNU/Linux'],
    ];
    const chosen = parts.filter(([letter]) => options.has('a') || options.has(letter));
    if (options.has('p', 'i')) chosen.push(['p', 'unknown']);
    const shown = chosen.length > 0 ? chosen : parts.slice(0, 1);
    sys.print(shown.map(([, text]) => text).join(' '));
  },
});

export const nproc = rawCommand({
  name: 'nproc',
  summary: 'Prints the number of processors',
  usage: 'nproc',
  main: (sys) => sys.print('4'),
});
