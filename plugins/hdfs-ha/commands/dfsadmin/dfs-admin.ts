/** `org.apache.hadoop.hdfs.tools.DFSAdmin` (`hdfs dfsadmin`): administration commands of HDFS. */

import { recordRefusal, reportUsageError } from '../../../../core/plugin/internal.ts';
import { FAILED, type HadoopProcess, JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { hdfsTool } from '../hdfs-tool.ts';
import { ADMIN_COMMANDS } from './commands.ts';
import { usageOf, usageOfAll } from './help.ts';

export const dfsAdmin = hdfsTool({
  summary: 'Administers HDFS: hdfs dfsadmin',
  usage: 'hdfs dfsadmin [generic options] -subcommand [arguments]',
  run,
});

async function run({ sys, conf }: HadoopProcess, [word, ...words]: readonly string[]) {
  if (word === undefined) {
    sys.stderr.write(usageOfAll());
    return FAILED;
  }

  const name = word.slice(1);
  if (usageOf(name) === undefined) {
    reportUsageError(sys);
    sys.stderr.write(`${name}: Unknown command\n${usageOfAll()}`);
    return FAILED;
  }

  const command = ADMIN_COMMANDS[name];
  if (!command) return sys.fail(FAILED, recordRefusal(sys, 'hdfs dfsadmin', name));

  const usage = `Usage: hdfs dfsadmin ${command.usage ?? usageOf(name)}`;
  const [min, max] = command.arity;
  if (words.length < min || words.length > max) {
    reportUsageError(sys);
    return sys.fail(FAILED, usage);
  }

  try {
    const fs = DistributedFileSystem.of(sys, conf);
    return (await command.run({ sys, conf, fs, client: fs.client }, words)) ?? 0;
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    const text = error.remote ? error.message.split('\n')[0] : error.message;
    const isMisuse = !error.remote && error.javaClass === JAVA.illegalArgument;
    return sys.fail(FAILED, `${name}: ${text}${isMisuse ? `\n${usage}` : ''}`);
  }
}
