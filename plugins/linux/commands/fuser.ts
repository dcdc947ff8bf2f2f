/** fuser: lists the processes that use a port; -k kills them. Only pids go to stdout. */

import type { System } from '../../../core/plugin/index.ts';
import { reportUnseen } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { NotModelled, UsageError } from '../lib/errors.ts';

const NAME_WIDTH = 21;
const USER_WIDTH = 9;
const PID_WIDTH = 6;

export const fuser = command({
  name: 'fuser',
  summary: 'Shows or kills the processes that use a TCP port',
  usage: 'fuser [-vk] PORT/tcp...',
  options: { flags: 'vk', values: 'n' },
  main(sys, options) {
    const space = options.value('n') ?? 'file';
    if (options.operands.length === 0) throw new UsageError('No process specification given');

    let isFound = false;
    for (const operand of options.operands) {
      const name = operand.replace(/\/tcp$/, '');
      if (name === operand && space !== 'tcp') throw new NotModelled(`name space ${space}`);

      const holders = sys.net.holders(Number(name));
      if (holders.length === 0) {
        reportUnseen(sys, 'fuser', operand);
        continue;
      }

      if (options.has('v') && !isFound) {
        sys.stderr.write(`${' '.repeat(NAME_WIDTH)}USER        PID ACCESS COMMAND\n`);
      }

      isFound = true;
      show(sys, `${name}/tcp:`, holders, options.has('v'));
      if (options.has('k')) for (const pid of holders) sys.kill(pid, 'KILL');
    }

    return isFound ? 0 : 1;
  },
});

function show(sys: System, name: string, pids: readonly number[], isVerbose: boolean): void {
  const processes = new Map(sys.processes().map((info) => [info.pid, info]));
  sys.stderr.write(name.padEnd(NAME_WIDTH));
  for (const [i, pid] of pids.entries()) {
    const process = processes.get(pid);
    const indent = i > 0 ? ' '.repeat(NAME_WIDTH) : '';
    if (isVerbose) sys.stderr.write(indent + (process?.user ?? 'root').padEnd(USER_WIDTH));
    sys.stdout.write(String(pid).padStart(PID_WIDTH));
    if (isVerbose) sys.stderr.write(` F.... ${process?.jvm ? 'java' : (process?.program ?? '')}\n`);
  }
  if (!isVerbose) sys.stderr.write('\n');
}
