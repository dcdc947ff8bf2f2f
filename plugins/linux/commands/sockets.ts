/** ss and netstat: the TCP sockets of this host. */

import type { System } from '../../../core/plugin/index.ts';
import { reportUnseen } from '../../../core/plugin/internal.ts';
import { printColumns } from '../lib/columns.ts';
import { command, rawCommand } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { baseName } from '../lib/paths.ts';
import { commandName } from '../lib/process-table.ts';

const OPTIONS = {
  flags: 'tulanp4',
  long: { tcp: 't', listening: 'l', all: 'a', numeric: 'n', processes: 'p', program: 'p' },
};

/** The sockets that the options select, each with the name of its program. */
function selectSockets(sys: System, options: Options) {
  if (options.operands.length > 0) throw new NotModelled(`filter ${options.operands.join(' ')}`);
  if (options.has('u') && !options.has('t')) return [];
  reportUnseen(sys, baseName(sys.argv[0]!));
  const names = new Map(sys.processes().map((info) => [info.pid, commandName(info)]));
  return sys.net
    .sockets()
    .filter(({ state }) => options.has('a') || options.has('l') === (state === 'LISTEN'))
    .map((socket) => ({ ...socket, name: names.get(socket.pid) }));
}

export const ss = command({
  name: 'ss',
  summary: 'Lists TCP sockets',
  usage: 'ss [-tlanp]',
  options: OPTIONS,
  main(sys, options) {
    const rows = selectSockets(sys, options).map(({ state, local, remote, pid, name, backlog }) => [
      state === 'LISTEN' ? state : 'ESTAB',
      '0',
      String(backlog),
      `${local.address === '0.0.0.0' ? '*' : local.address}:${local.port}`,
      remote ? `${remote.address}:${remote.port}` : '*:*',
      options.has('p') ? `users:(("${name}",pid=${pid}))` : '',
    ]);

    const heads = [
      'State',
      'Recv-Q',
      'Send-Q',
      'Local Address:Port',
      'Peer Address:Port',
      'Process',
    ];
    printColumns(sys, [heads, ...rows], (at) => at === 3 || at === 4);
  },
});

export const netstat = rawCommand({
  name: 'netstat',
  summary: 'Lists TCP sockets',
  usage: 'netstat [-tlanp]',
  main(sys, args) {
    const options = parseOptions(args, OPTIONS);
    const sockets = selectSockets(sys, options);
    const others = args.join('').includes('a') ? 'servers and established' : 'w/o servers';
    sys.print(`Active Internet connections (${options.has('l') ? 'only servers' : others})`);

    const printRow = (start: string, local: string, peer: string, state: string, owner: string) => {
      const ends = `${local.padEnd(23)} ${peer.padEnd(23)} ${state.padEnd(11)}`;
      sys.print(`${start} ${ends} ${options.has('p') ? owner : ''}`.trimEnd());
    };

    printRow(
      'Proto Recv-Q Send-Q',
      'Local Address',
      'Foreign Address',
      'State',
      'PID/Program name',
    );

    for (const { state, local, remote, pid, name } of sockets) {
      const peer = remote ? `${remote.address}:${remote.port}` : '0.0.0.0:*';
      printRow(
        'tcp        0      0',
        `${local.address}:${local.port}`,
        peer,
        state,
        `${pid}/${name}`,
      );
    }
  },
});
