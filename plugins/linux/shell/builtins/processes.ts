/** Builtins about processes: wait, jobs, kill, exec. */

import { failureOf, NotModelled } from '../../lib/errors.ts';
import { type ParsedSignal, parseSignal, sendSignal, translateSignal } from '../../lib/signals.ts';
import { ExitShell } from '../jumps.ts';
import { runWords } from '../run-text.ts';
import { type Builtin, type BuiltinCall, refuseOptions } from './builtin.ts';

export const wait: Builtin = async ({ shell, args, fail }) => {
  const { jobs } = shell;
  refuseOptions(args);
  if (args.length === 0) {
    for (const job of jobs.open()) {
      await shell.runner.untilInterrupted(jobs.exitCodeOf(job, shell.sys));
      job.settled = true;
    }
    return 0;
  }
  let status = 0;
  for (const arg of args) {
    const isSpec = arg.startsWith('%');
    if (!isSpec && !/^\d+$/.test(arg)) {
      status = fail(1, `\`${arg}': not a pid or valid job spec`);
      continue;
    }
    const job = isSpec ? jobs.bySpec(arg) : jobs.byPid(Number(arg));
    if (!job) {
      status = fail(
        127,
        isSpec ? `${arg}: no such job` : `pid ${arg} is not a child of this shell`,
      );
      continue;
    }
    status = await shell.runner.untilInterrupted(jobs.exitCodeOf(job, shell.sys));
    job.settled = true;
  }
  return status;
};

export const jobs: Builtin = ({ shell, args, print }) => {
  if (args.length > 0) throw new NotModelled(`option ${args[0]}`);
  for (const line of shell.jobs.report(shell.sys, false)) print(`${line}\n`);
  return 0;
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
  const pid = isSpec ? shell.jobs.bySpec(target)?.pid : Number(target);
  if (pid === undefined) return fail(1, `${target}: no such job`);
  if (pid <= 0) throw new NotModelled('process groups');
  const reason = failureOf(() => sendSignal(shell.sys, pid, choice));
  return reason === undefined ? 0 : fail(1, `(${pid}) - ${reason}`);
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
