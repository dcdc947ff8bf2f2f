/** Linux signal names and numbers for `kill`. Only some of these signals are modelled. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import {
  changeLaunchContext,
  launchContextOf,
  msg,
  type ProcessInfo,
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

const foundAsJvms = new WeakSet<object>();

/** Records that `jps`, `pgrep` or `pidof` has printed these pids. For a script with a JVM, they find the JVM. */
export function markFoundAsJvms(sys: System, found: readonly ProcessInfo[]): void {
  for (const { pid } of found) foundAsJvms.add(processIdentityOf(sys, pid) ?? {});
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
    isMinor: !isJob && foundAsJvms.has(processIdentityOf(sys, pid) ?? {}),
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
