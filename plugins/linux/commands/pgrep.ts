/** pgrep and pkill: list or signal processes by name, or with -f by their command line. */

import type { System } from '../../../core/plugin/index.ts';
import type { ProcessInfo } from '../../../core/plugin/internal.ts';
import { reportSimplification, reportUnseen } from '../../../core/plugin/internal.ts';
import { accountOf } from '../lib/accounts.ts';
import { command, rawCommand } from '../lib/command.ts';
import { CommandError, NotModelled } from '../lib/errors.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { translateRegex } from '../lib/posix-regex.ts';
import {
  commandLine,
  commandLines,
  commandName,
  isReplacedWrapper,
  listedItems,
  sortedProcesses,
} from '../lib/process-table.ts';
import { markPids, parseSignal, SIGNAL_OPTION } from '../lib/signals.ts';

const USAGE_CODE = 2;

/** The options with which both commands select processes. */
const SELECTION = {
  flags: 'fxino',
  values: 'uUP',
  long: { full: 'f', exact: 'x', 'ignore-case': 'i', newest: 'n', oldest: 'o', parent: 'P' },
  usageCode: USAGE_CODE,
};

export const pgrep = command({
  name: 'pgrep',
  summary: 'Finds processes by name, command line or user',
  usage: 'pgrep [-fxino] [-alc] [-d TEXT] [-u USER] [-P PID] [PATTERN]',
  options: {
    ...SELECTION,
    flags: `${SELECTION.flags}alc`,
    values: `${SELECTION.values}d`,
    long: { ...SELECTION.long, 'list-full': 'a', 'list-name': 'l', count: 'c', delimiter: 'd' },
  },
  main(sys, options) {
    const found = searchProcesses(sys, 'pgrep', options);
    markPids(
      sys,
      found.map(({ pid }) => pid),
      'jvm',
    );

    const entries = found.map((info) => entryOf(info, options));
    if (options.has('c')) sys.print(String(found.length));
    else if (found.length > 0) sys.print(entries.join(options.value('d') ?? '\n'));
    return found.length > 0 ? 0 : 1;
  },
});

function entryOf(info: ProcessInfo, options: Options): string {
  if (options.has('a')) return `${info.pid} ${commandLine(info)}`;
  return options.has('l') ? `${info.pid} ${commandName(info)}` : String(info.pid);
}

export const pkill = rawCommand({
  name: 'pkill',
  summary: 'Signals processes by name, command line or user',
  usage: 'pkill [-SIGNAL] [-fxino] [-u USER] [-P PID] [PATTERN]',
  main(sys, args) {
    // The signal may stand anywhere, as in `pkill -f -9 NAME`.
    const signalAt = args.findIndex((arg) => SIGNAL_OPTION.test(arg));
    const options = parseOptions(
      args.filter((_, at) => at !== signalAt),
      { ...SELECTION, longValues: 'S', long: { ...SELECTION.long, signal: 'S' } },
    );
    const name = args[signalAt]?.slice(1) ?? options.value('S') ?? 'TERM';
    const choice = parseSignal(name);
    if ('unknown' in choice) throw new CommandError(`Unknown signal "${name}".`, USAGE_CODE);
    if ('notModelled' in choice) throw new NotModelled(`signal ${choice.notModelled}`);

    const found = searchProcesses(sys, 'pkill', options);
    if ('signal' in choice) for (const { pid } of found) sys.kill(pid, choice.signal);
    return found.length > 0 ? 0 : 1;
  },
});

function searchProcesses(sys: System, name: string, options: Options): ProcessInfo[] {
  const [pattern, extra] = options.operands;
  const users = listedItems([...options.all('u'), ...options.all('U')]).map((user) =>
    userNamed(sys, user),
  );
  const parents = listedItems(options.all('P')).map(Number);
  const hint = `Try \`${name} --help' for more information.`;

  if (pattern === undefined && users.length + parents.length === 0 && !options.has('n', 'o'))
    throw new CommandError(`no matching criteria specified\n${hint}`, USAGE_CODE);
  if (extra !== undefined)
    throw new CommandError(`only one pattern can be provided\n${hint}`, USAGE_CODE);

  const matcher = compileMatcher(pattern, options);
  const textsOf = options.has('f') ? commandLines : (info: ProcessInfo) => [commandName(info)];
  const found = sortedProcesses(sys)
    .filter(({ pid }) => pid !== sys.pid)
    .filter(({ user }) => users.length === 0 || users.includes(user))
    .filter(({ ppid }) => parents.length === 0 || parents.includes(ppid))
    .filter((info) => pattern === undefined || !isReplacedWrapper(sys, info))
    .filter((info) => textsOf(info).some((text) => matcher.test(text)));

  if (found.length === 0) reportUnseen(sys, name, pattern);

  // On a real host, a signal to the script would leave its JVM running. The script is the older one, and the child of its shell.
  const script = found.find((info) => {
    const [, jvmLine] = textsOf(info);
    const [ownLine = ''] = commandLines(info);
    const prefersScript = options.has('o') || parents.length > 0;
    return (
      jvmLine !== undefined && (!matcher.test(jvmLine) || (prefersScript && matcher.test(ownLine)))
    );
  });
  if (script)
    reportSimplification(sys, `the separate JVM of ${script.program}, which this pattern misses,`);

  if (options.has('n')) return found.slice(-1);
  return options.has('o') ? found.slice(0, 1) : found;
}

function compileMatcher(pattern: string | undefined, options: Options): RegExp {
  if (pattern === undefined) return /^/;
  const source = translateRegex(pattern, 'extended');
  const flags = options.has('i') ? 'iu' : 'u';
  return new RegExp(options.has('x') ? `^(?:${source})$` : source, flags);
}

function userNamed(sys: System, nameOrId: string): string {
  const account = accountOf(sys, nameOrId);
  if (!account) throw new CommandError(`invalid user name: ${nameOrId}`, USAGE_CODE);
  return account.name;
}
