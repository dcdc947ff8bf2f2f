/** ps: the processes of this host. CPU time and memory are not modelled and show as `-`. */

import type { System } from '../../../core/plugin/index.ts';
import type { ProcessInfo } from '../../../core/plugin/internal.ts';
import { reportUnseen } from '../../../core/plugin/internal.ts';
import { accountOf } from '../lib/accounts.ts';
import { rawCommand } from '../lib/command.ts';
import { BareError, NotModelled } from '../lib/errors.ts';
import { type OptionSpec, type Options, parseOptions } from '../lib/options.ts';
import { formatRow, type ProcessColumn, parseColumn } from '../lib/process-columns.ts';
import { mentionPlaceholders, noteMissingFigures } from '../lib/process-figures.ts';
import { arrangeAsForest } from '../lib/process-forest.ts';
import { afterExec, commandName, listedItems, sortedProcesses } from '../lib/process-table.ts';
import { markPids } from '../lib/signals.ts';

const LONG = {
  forest: '|',
  pid: 'p',
  ppid: 'P',
  user: 'U',
  format: 'o',
  'no-headers': 'h',
  'no-heading': 'h',
};
/** procps has two syntaxes. `-u` takes a user, while `u` selects a format. */
const UNIX_SYNTAX: OptionSpec = { flags: 'eAfw', values: 'opuUC', longValues: 'P', long: LONG };
const BSD_SYNTAX: OptionSpec = { flags: 'axuwhf', values: 'opU', longValues: 'P', long: LONG };

/** A first argument without a dash. `-aux` and `-ax` are read as if they had none. */
const BSD_ARGUMENT = /^([^-]|-[afuw]*x)/;

const FORMATS = {
  short: 'pid,tname,time,ucmd',
  full: 'user=UID,pid,ppid,c,stime,tname,time,cmd',
  bsd: 'pid,tname,stat,bsdtime,args',
  bsdUser: 'user,pid,%cpu,%mem,vsz,rss,tname,stat,start_time,bsdtime,args',
};

export const ps = rawCommand({
  name: 'ps',
  summary: 'Lists the processes on this host',
  usage:
    'ps [-e | aux | -p PID | -u USER | -C NAME] [-f | -o COLUMN,...] [--forest] [--no-headers]',
  main(sys, args) {
    reportUnseen(sys, 'ps');
    const isBsd = BSD_ARGUMENT.test(args[0] ?? '');
    const options = parseOptions(withLeadingDash(args), isBsd ? BSD_SYNTAX : UNIX_SYNTAX);
    const columns = chooseColumns(sys, options, isBsd);
    if (options.all('o').length === 0) mentionPlaceholders(sys);

    let processes = selectedProcesses(sys, options);
    markPids(
      sys,
      processes.map(({ pid }) => pid),
      'either',
    );
    if (options.all('p').length > 0) processes = processes.map((info) => afterExec(sys, info));

    if (!options.has('h')) printHeaders(sys, columns);
    for (const { info, branch } of arrangeRows(sys, processes, options, isBsd)) {
      const cells = columns.map(({ cell }) => String(cell?.(info, sys) ?? '-'));
      sys.print(formatRow(columns, cells, branch));
    }
    return processes.length > 0 ? 0 : 1;
  },
});

function withLeadingDash([first, ...rest]: readonly string[]): string[] {
  if (first === undefined) return [];
  return [first.replace(/^(?=[a-z])/i, '-'), ...rest];
}

function chooseColumns(sys: System, options: Options, isBsd: boolean): ProcessColumn[] {
  const requested = columnsOf(options.all('o'));
  if (requested.length === 0) return columnsOf([usualFormat(options, isBsd)]);

  // Readers recognize only the usual formats.
  if (requested.some(({ cell }) => !cell)) noteMissingFigures(sys);
  return requested;
}

function printHeaders(sys: System, columns: readonly ProcessColumn[]): void {
  const headers = columns.map(({ header }) => header);
  if (headers.some((header) => header !== '')) sys.print(formatRow(columns, headers));
}

function arrangeRows(
  sys: System,
  processes: readonly ProcessInfo[],
  options: Options,
  isBsd: boolean,
): { info: ProcessInfo; branch: string }[] {
  const isForest = options.has('|') || (isBsd && options.has('f'));
  if (!isForest) return processes.map((info) => ({ info, branch: '' }));

  const includesInit = options.has('e', 'A', 'a') || (options.has('x') && sys.user === 'root');
  return arrangeAsForest(processes, includesInit);
}

function usualFormat(options: Options, isBsd: boolean): string {
  if (isBsd) return options.has('u') ? FORMATS.bsdUser : FORMATS.bsd;
  return options.has('f') ? FORMATS.full : FORMATS.short;
}

function columnsOf(formats: readonly string[]): ProcessColumn[] {
  return listedItems(formats).map(parseColumn);
}

/** Each option adds processes. Without one, all are listed, since processes have no terminal here. */
function selectedProcesses(sys: System, options: Options): ProcessInfo[] {
  const pids = listedItems([...options.all('p'), ...options.operands]).map(parsePid);
  const parents = listedItems(options.all('P')).map(parsePid);
  const names = listedItems(options.all('C')).map((name) => name.slice(0, 15));
  const users = listedItems([...options.all('u'), ...options.all('U')]).map((name) => {
    const account = accountOf(sys, name);
    if (!account) throw new BareError('error: user name does not exist');
    return account.name;
  });
  if (options.has('x')) users.push(sys.user);

  const isListed = options.values.some(({ letter }) => letter !== 'o') || pids.length > 0;
  if (isListed && [pids, parents, names, users].every(({ length }) => length === 0))
    throw new BareError('error: improper list');
  if (options.has('a') && !options.has('x')) throw new NotModelled('selection by terminal');
  if (options.has('e', 'A', 'a') || (!isListed && !options.has('x'))) return sortedProcesses(sys);

  return sortedProcesses(sys).filter(
    (info) =>
      pids.includes(info.pid) ||
      parents.includes(info.ppid) ||
      names.includes(commandName(info)) ||
      users.includes(info.user),
  );
}

function parsePid(text: string): number {
  if (!/^\d+$/.test(text)) throw new BareError('error: process ID list syntax error');
  return Number(text);
}
