/** `org.apache.hadoop.hdfs.tools.DebugAdmin` (`hdfs debug`): recovers leases and checks replicas. */

import {
  GENERIC_USAGE,
  type HadoopProcess,
  JAVA,
  JavaException,
} from '../../../hadoop-common/api.ts';
import { hdfsTool } from '../hdfs-tool.ts';
import type { DebugCommand } from './debug-command.ts';
import { computeMeta, verifyMeta } from './meta-files.ts';
import { recoverLease } from './recover-lease.ts';
import { verifyEC } from './verify-ec.ts';

const COMMANDS: Readonly<Record<string, DebugCommand>> = {
  verifyMeta,
  computeMeta,
  recoverLease,
  verifyEC,
};

export const debugAdmin = hdfsTool({
  summary: 'Recovers leases, and verifies replica files: hdfs debug',
  usage: 'hdfs debug recoverLease|verifyMeta|computeMeta|verifyEC|help [OPTION]...',
  run,
});

async function run({ sys, conf }: HadoopProcess, [word = '', ...args]: readonly string[]) {
  const name = word.replace(/^-/, '');
  const command = find(name === 'help' ? args[0] : name);
  if (!command) {
    sys.stdout.write(usage());
    return 0;
  }
  if (name === 'help' || args.length === 0) {
    sys.print(`${command.usage}\n${command.help}\n`);
    return name === 'help' ? 0 : 1;
  }

  try {
    return await command.run(sys, args, conf);
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    const kind = error.javaClass === JAVA.illegalArgument ? 'RuntimeException' : 'IOException';
    return sys.fail(1, `${kind}: ${error.text}\n`);
  }
}

function find(name = ''): DebugCommand | undefined {
  const plain = name.replace(/^-/, '');
  return Object.hasOwn(COMMANDS, plain) ? COMMANDS[plain] : undefined;
}

function usage(): string {
  const list = Object.values(COMMANDS).map((command) => `${command.usage}\n`);
  return `Usage: hdfs debug <command> [arguments]

${list.join('')}
${GENERIC_USAGE}`;
}
