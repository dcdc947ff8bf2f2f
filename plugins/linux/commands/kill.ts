/** kill, killall and pidof. The last two find processes by name, which is `java` for all Java programs. */

import { reportUnseen } from '../../../core/plugin/internal.ts';
import { command, rawCommand } from '../lib/command.ts';
import { failureOf, NotModelled, UsageError } from '../lib/errors.ts';
import { parseOptions } from '../lib/options.ts';
import { commandName, sortedProcesses } from '../lib/process-table.ts';
import {
  markPids,
  noteSharedPid,
  parseSignal,
  SIGNAL_OPTION,
  sendSignal,
  translateSignal,
} from '../lib/signals.ts';

export const kill = rawCommand({
  name: 'kill',
  summary: 'Sends a signal to processes',
  usage: 'kill [-SIGNAL | -s SIGNAL] PID... | kill -l SIGNAL',
  main(sys, args) {
    const [first = '', second = ''] = args;
    if (first === '-l') {
      const text = translateSignal(second);
      return text === undefined
        ? sys.fail(1, `kill: unknown signal name ${second}`)
        : sys.print(text);
    }

    const isLong = first === '-s' || first === '--signal';
    const isGiven = !isLong && /^-./.test(first) && first !== '--';
    const name = isLong ? second : isGiven ? first.slice(1) : 'TERM';
    const pids = args.slice(isLong ? 2 : Number(isGiven)).filter((arg) => arg !== '--');

    const choice = parseSignal(name);
    if ('unknown' in choice) return sys.fail(1, `kill: invalid argument ${name}`);
    if ('notModelled' in choice) throw new NotModelled(`signal ${choice.notModelled}`);
    if (pids.length === 0) return sys.usage() - 1;

    let code = 0;
    for (const pid of pids) {
      if (!/^\d+$/.test(pid)) return sys.fail(1, `kill: failed to parse argument: '${pid}'`);
      noteSharedPid(sys, Number(pid), choice);
      const reason = failureOf(() => sendSignal(sys, Number(pid), choice));
      if (reason !== undefined) code = sys.fail(1, `kill: (${pid}): ${reason}`);
    }
    return code;
  },
});

export const killall = rawCommand({
  name: 'killall',
  summary: 'Sends a signal to all processes running a program',
  usage: 'killall [-q] [-SIGNAL | -s SIGNAL] NAME...',
  main(sys, args) {
    const isSignal = (arg: string) => SIGNAL_OPTION.test(arg);
    const options = parseOptions(
      args.filter((arg) => !isSignal(arg)),
      { flags: 'q', values: 's', long: { quiet: 'q', signal: 's' } },
    );
    if (options.operands.length === 0) throw new UsageError('no process name given');

    const name = options.value('s') ?? args.find(isSignal)?.slice(1) ?? 'TERM';
    const choice = parseSignal(name);
    if ('unknown' in choice)
      return sys.fail(1, `${name}: unknown signal; killall -l lists signals.`);
    if ('notModelled' in choice) throw new NotModelled(`signal ${choice.notModelled}`);

    let code = 0;
    for (const program of options.operands) {
      const found = sortedProcesses(sys).filter((info) => commandName(info) === program);
      if ('signal' in choice) for (const { pid } of found) sys.kill(pid, choice.signal);
      if (found.length > 0) continue;
      reportUnseen(sys, 'killall', program);
      code = 1;
      if (!options.has('q')) sys.stderr.write(`${program}: no process found\n`);
    }

    return code;
  },
});

export const pidof = command({
  name: 'pidof',
  summary: "Prints a program's process IDs",
  usage: 'pidof [-s] NAME...',
  options: { flags: 's' },
  main(sys, options) {
    const found = sortedProcesses(sys)
      .filter((info) => options.operands.includes(commandName(info)))
      .reverse();
    if (found.length === 0) {
      reportUnseen(sys, 'pidof', options.operands.join(' '));
      return 1;
    }
    const shown = options.has('s') ? found.slice(0, 1) : found;
    markPids(
      sys,
      shown.map(({ pid }) => pid),
      'jvm',
    );
    sys.print(shown.map(({ pid }) => pid).join(' '));
    return 0;
  },
});
