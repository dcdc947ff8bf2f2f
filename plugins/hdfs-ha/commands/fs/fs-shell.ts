/** `org.apache.hadoop.fs.FsShell` (`hdfs dfs`, `hadoop fs`): runs a command or prints its usage. */

import type { System } from '../../../../core/plugin/index.ts';
import { recordRefusal, reportUsageError } from '../../../../core/plugin/internal.ts';
import {
  commonKeys,
  FAILED,
  type HadoopProcess,
  JAVA,
  JavaException,
  userOf,
} from '../../../hadoop-common/api.ts';
import { DFSClient } from '../../client/dfs-client.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { replacedView } from '../../client/view-substitute.ts';
import { WebHdfsFileSystem } from '../../client/web/web-hdfs-file-system.ts';
import { hdfsTool } from '../hdfs-tool.ts';
import { FsInvocation, type ShellContext } from './command.ts';
import { parseOptions } from './command-format.ts';
import { COMMANDS } from './command-table.ts';
import { FileSystems } from './file-systems.ts';
import { usageOf, usageOfAll } from './help.ts';
import { LocalFileSystem } from './local-file-system.ts';
import { parsePath } from './path.ts';

const MINUTE_MS = 60_000;
const WRONG_CALL: readonly string[] = [JAVA.illegalArgument, JAVA.hadoopIllegalArgument];

export const fsShell = hdfsTool({
  summary: 'Runs file system commands: hdfs dfs, hadoop fs',
  usage: 'hdfs dfs [generic options] -command [options] [arguments]',
  run,
});

/** Deprecated Hadoop 1 commands -> the command and option they run, and the replacement their warning suggests. */
const FORMER: Readonly<Record<string, readonly [now: string, option: string, advice: string]>> = {
  lsr: ['ls', '-R', 'ls -R'],
  rmr: ['rm', '-r', '-rm -r'],
  dus: ['du', '-s', 'du -s'],
};

async function run(process: HadoopProcess, [word, ...words]: readonly string[]): Promise<number> {
  const { sys } = process;
  if (word === undefined || word === '-') {
    sys.stderr.write(usageOfAll());
    return FAILED;
  }

  const name = word.slice(1);
  const former = Object.hasOwn(FORMER, name) ? FORMER[name] : undefined;
  if (!word.startsWith('-') || !(former || usageOf(name))) {
    return wrongCall(sys, word, 'Unknown command', '');
  }

  if (former) {
    sys.stderr.write(`${name}: DEPRECATED: Please use '${former[2]}' instead.\n`);
    words.unshift(former[1]);
  }

  const command = COMMANDS[former?.[0] ?? name];
  if (!command) return sys.fail(FAILED, recordRefusal(sys, 'hdfs dfs', word));

  try {
    const context = contextOf(process);
    const { min = 1, flags = [], valued } = command;
    const line = command.parse?.(words) ?? parseOptions(words, { ...command, min }, flags, valued);
    const call = new FsInvocation(context, name, line);
    for (const [flag, what] of Object.entries(command.ignored ?? {})) {
      if (call.has(flag)) sys.caveat({ notModelled: `hdfs dfs ${word} -${flag}`, what });
    }
    return await call.execute(command);
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    if (!WRONG_CALL.includes(error.javaClass))
      return sys.fail(FAILED, `${word}: Fatal internal error\n${error.text}`);
    return wrongCall(sys, word, error.message, usageOf(name) ?? '');
  }
}

function wrongCall(sys: System, word: string, why: string, usage: string): number {
  reportUsageError(sys);
  sys.stderr.write(`${word}: ${why}\n${usageOfAll()}${usage}`);
  return FAILED;
}

function contextOf({ sys, conf, log, rpc }: HadoopProcess): ShellContext {
  const openHdfs = (authority: string, isView: boolean) =>
    new DistributedFileSystem(new DFSClient(sys, conf, authority, rpc, isView));
  const openWebHdfs = (authority: string | undefined, path: string) =>
    WebHdfsFileSystem.of(sys, conf, authority, path);
  const hasView = replacedView(conf) !== undefined;
  const defaultFs = parsePath(conf.read(commonKeys['fs.defaultFS']));

  return {
    sys,
    systems: new FileSystems(
      sys,
      new LocalFileSystem(sys),
      defaultFs,
      openHdfs,
      openWebHdfs,
      hasView,
    ),
    log,
    user: userOf(sys),
    trashIntervalMs: conf.read(commonKeys['fs.trash.interval']) * MINUTE_MS,
    safeFiles: conf.read(commonKeys['hadoop.shell.safely.delete.limit.num.files']),
  };
}
