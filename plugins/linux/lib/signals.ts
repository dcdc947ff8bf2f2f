/** Linux signal names and numbers for `kill`. Only some of these signals are modelled. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import {
  changeLaunchContext,
  launchContextOf,
  msg,
  processIdentityOf,
  type Signal,
} from '../../../core/plugin/internal.ts';
import { commandLines } from './process-table.ts';

const NAMES = [
  ...['EXIT', 'HUP', 'INT', 'QUIT', 'ILL', 'TRAP', 'ABRT', 'BUS', 'FPE', 'KILL', 'USR1', 'SEGV'],
  ...['USR2', 'PIPE', 'ALRM', 'TERM', 'STKFLT', 'CHLD', 'CONT', 'STOP', 'TSTP', 'TTIN', 'TTOU'],
  ...['URG', 'XCPU', 'XFSZ', 'VTALRM', 'PROF', 'WINCH', 'IO', 'PWR', 'SYS'],
];

const MODELLED: readonly Signal[] = ['TERM', 'KILL', 'INT', 'HUP', 'STOP', 'CONT'];

/** `-9` or `-KILL`, as `pkill` and `killall` take it. */
export const SIGNAL_OPTION = /^-(\d+|[A-Z]{3,}\d*)$/;

export type ParsedSignal =
  | { readonly signal: Signal }
  /** `kill -0`: only checks whether the process exists. */
  | { readonly probe: true }
  | { readonly notModelled: string }
  | { readonly unknown: true };

/** Parses a signal: `9`, `KILL`, `SIGKILL`, `kill`. */
export function parseSignal(text: string): ParsedSignal {
  const name = /^\d+$/.test(text) ? NAMES[Number(text)] : text.toUpperCase().replace(/^SIG/, '');
  if (name === undefined || !NAMES.includes(name)) return { unknown: true };
  if (name === 'EXIT') return { probe: true };
  const signal = MODELLED.find((each) => each === name);
  return signal ? { signal } : { notModelled: name };
}

/** Sends the signal. For signal 0, only checks that the process exists. @throws SystemError */
export function sendSignal(sys: System, pid: number, choice: ParsedSignal): void {
  if ('signal' in choice) sys.kill(pid, choice.signal);
  else if (!sys.processes().some((info) => info.pid === pid))
    throw new SystemError('ESRCH', `${pid}`);
}

/** What a pid that a script has seen stands for. `jps`, `pgrep` and `pidof` find the JVM, but `$!` and `ps` may not. */
type PidMeaning = 'jvm' | 'either';

const meanings = new WeakMap<object, PidMeaning>();

/** Records that these pids have been shown. Once a pid may stand for a script, it stays so. */
export function markPids(sys: System, pids: readonly number[], meaning: PidMeaning): void {
  for (const process of pids.map((pid) => processIdentityOf(sys, pid))) {
    if (process && meanings.get(process) !== 'either') meanings.set(process, meaning);
  }
}

/**
 * A script and its JVM share a pid here, so `kill` cannot tell which of them is meant. The run is UNKNOWN unless the
 * pid is known to stand for the JVM.
 * @param isJob whether the calling shell has started the script
 */
export function noteSharedPid(sys: System, pid: number, choice: ParsedSignal, isJob = false): void {
  const target = 'signal' in choice && sys.processes().find((info) => info.pid === pid);
  if (!target || commandLines(target).length === 1) return;

  sys.caveat({
    notModelled: msg`[separate-jvm] The separate JVM of ${target.program}`,
    what: msg`[signal-misses-jvm] on a real host, a signal to the script's pid, such as $!, does not reach it; use pkill -f with its main class`,
    isMinor: !isJob && meanings.get(processIdentityOf(sys, pid)!) === 'jvm',
  });
}

/** Converts between a signal's name and its number, for `kill -l 9`, `kill -l 137` and `kill -l TERM`. */
export function translateSignal(text: string): string | undefined {
  if (/^\d+$/.test(text)) return NAMES[Number(text) > 128 ? Number(text) - 128 : Number(text)];
  const number = NAMES.indexOf(text.toUpperCase().replace(/^SIG/, ''));
  return number < 0 ? undefined : String(number);
}

/** Sets whether this process and its future children ignore a signal. */
export function setIgnored(sys: System, signal: string, isIgnored: boolean): void {
  const others = launchContextOf(sys).ignoredSignals.filter((name) => name !== signal);
  changeLaunchContext(sys, { ignoredSignals: isIgnored ? [...others, signal] : others });
}
