/** Builtins about processes: wait, jobs, disown, kill, exec. */

import { failureOf, NotModelled } from '../../lib/errors.ts';
import { parseOptions } from '../../lib/options.ts';
import {
  noteSharedPid,
  type ParsedSignal,
  parseSignal,
  sendSignal,
  translateSignal,
} from '../../lib/signals.ts';
import { formatJob, formatSignalNotice, type Job, SIGNAL_NOTICES } from '../jobs.ts';
import { ExitShell } from '../jumps.ts';
import { runWords } from '../run-text.ts';
import type { Shell } from '../shell.ts';
import { type Builtin, type BuiltinCall, refuseOptions } from './builtin.ts';

export const wait: Builtin = async (call) => {
  const { shell } = call;
  const options = parseOptions(call.args, { flags: 'n', ordered: true });
  const { operands } = options;
  const targets =
    operands.length === 0
      ? [...shell.jobs.open(), ...shell.jobs.inputWriters]
      : operands.map((word) => findJob(call, word));
  if (options.has('n'))
    return waitForAny(
      shell,
      targets.filter((job) => typeof job !== 'number').filter((job) => !job.settled),
    );

  let status = 0;
  for (const job of targets) {
    if (typeof job === 'number') {
      status = job;
      continue;
    }
    const { code, hasEnded } = await shell.signals.waitForJob(
      shell.jobs.exitCodeOf(job, shell.sys),
    );
    if (!hasEnded) return code;
    if (!job.settled && operands.length > 0) announceSignal(call, job);
    job.settled = true;
    status = code;
  }
  return operands.length === 0 ? 0 : status;
};

/** A script reports a job that SIGHUP or SIGKILL has ended. bash may do so before `wait`, if it sees the exit earlier. */
function announceSignal({ shell, streams, line }: BuiltinCall, { pid, status, text }: Job): void {
  const signal = status?.signal;
  if (shell.interactive || (signal !== 'HUP' && signal !== 'KILL')) return;
  shell.complain(streams, formatSignalNotice(pid, SIGNAL_NOTICES[signal]!, text), line);
}

async function waitForAny(shell: Shell, candidates: readonly Job[]): Promise<number> {
  if (candidates.length === 0) return 127;

  const first = Promise.race(candidates.map((job) => shell.jobs.exitCodeOf(job, shell.sys)));
  const { code, hasEnded } = await shell.signals.waitForJob(first);
  if (hasEnded) candidates.find((job) => job.status?.code === code)!.settled = true;
  return code;
}

/** @returns the job, or the exit code of `wait` after an error message */
function findJob({ shell, fail }: BuiltinCall, word: string): Job | number {
  if (word.startsWith('%')) return shell.jobs.bySpec(word) ?? fail(127, `${word}: no such job`);
  if (!/^\d+$/.test(word)) return fail(1, `\`${word}': not a pid or valid job spec`);
  return shell.jobs.byPid(Number(word)) ?? fail(127, `pid ${word} is not a child of this shell`);
}

export const jobs: Builtin = ({ shell, args, print }) => {
  const options = parseOptions(args, { flags: 'lpr' });
  if (options.operands.length > 0) throw new NotModelled('listing single jobs');

  for (const job of [...shell.parentJobs, ...shell.jobs.list(shell.sys)]) {
    if (options.has('r') && job.state !== 'Running') continue;
    print(`${options.has('p') ? job.firstPid : formatJob(job, options.has('l'))}\n`);
  }
  if (!options.has('p', 'r'))
    for (const job of shell.jobs.open()) job.settled = job.status !== undefined;
  return 0;
};

/** `-h` has nothing to do, because no shell sends SIGHUP to its jobs here. */
export const disown: Builtin = (call) => {
  const options = parseOptions(call.args, { flags: 'ah' });
  const words = options.operands.length > 0 ? options.operands : ['%+'];
  const targets = options.has('a')
    ? call.shell.jobs.open()
    : words.map((word) => findJob(call, word));

  let status = 0;
  for (const job of targets) {
    if (typeof job === 'number') status = 1;
    else if (!options.has('h')) job.settled = true;
  }
  return status;
};

const KILL_USAGE =
  'kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]';

export const kill: Builtin = (call) => {
  const { args, fail, usage } = call;
  const [first = '', second] = args;
  if (first === '-l' || first === '-L') return listSignals(call, args.slice(1));

  let signal = 'TERM';
  let targets = args;
  if (first === '-s' || first === '-n') {
    if (second === undefined) return fail(1, `${first}: option requires an argument`);
    signal = second;
    targets = args.slice(2);
  } else if (/^-./.test(first) && first !== '--') {
    signal = first.slice(1);
    targets = args.slice(1);
  }
  if (targets[0] === '--') targets = targets.slice(1);

  const choice = parseSignal(signal);
  if ('unknown' in choice) return fail(1, `${signal}: invalid signal specification`);
  if (targets.length === 0) {
    usage(KILL_USAGE);
    return 2;
  }
  if ('notModelled' in choice) throw new NotModelled(`signal ${choice.notModelled}`);

  const codes = targets.map((target) => send(call, target, choice));
  return Math.max(...codes);
};

/** @returns the exit code */
function send({ shell, fail }: BuiltinCall, target: string, choice: ParsedSignal): number {
  const isSpec = target.startsWith('%');
  if (!isSpec && !/^-?\d+$/.test(target))
    return fail(1, `${target}: arguments must be process or job IDs`);
  const pids = isSpec ? shell.jobs.bySpec(target)?.pids : [Number(target)];
  if (!pids) return fail(1, `${target}: no such job`);
  if (pids[0]! <= 0) throw new NotModelled('process groups');

  const reachesProcessGroup = isSpec && shell.interactive;
  if (!reachesProcessGroup)
    for (const pid of pids)
      noteSharedPid(shell.sys, pid, choice, isSpec || shell.jobs.byPid(pid) !== undefined);

  const reasons = pids.map((pid) => failureOf(() => sendSignal(shell.sys, pid, choice)));
  return reasons.includes(undefined) ? 0 : fail(1, `(${pids.at(-1)}) - ${reasons.at(-1)}`);
}

function listSignals({ print, fail }: BuiltinCall, specs: readonly string[]): number {
  if (specs.length === 0) throw new NotModelled('kill -l without a signal');
  let status = 0;
  for (const spec of specs) {
    const text = translateSignal(spec);
    if (text !== undefined) print(`${text}\n`);
    else {
      status = fail(1, `${spec}: invalid signal specification`);
    }
  }
  return status;
}

/** Runs a program in place of the shell, which leaves its signals to the program and exits with its code. */
export const exec: Builtin = async ({ shell, args, streams, line }) => {
  // The redirections of a plain `exec` never get here, but those of `command exec` would.
  if (args.length === 0) throw new NotModelled('exec without a command');
  refuseOptions(args.slice(0, 1));
  shell.isReplaced = true;
  throw new ExitShell(await runWords(shell, args, streams, line));
};
