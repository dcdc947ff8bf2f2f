/** Every release gets the scripts of Hadoop 3. This notes where those of Hadoop 2 would do something else. */

import type { System } from '../../../core/plugin/index.ts';
import { isVersionInRange, launchContextOf, msg } from '../../../core/plugin/internal.ts';
import { resolvePath } from '../../zookeeper/api.ts';
import type { ScriptVariables } from './script-variables.ts';

export const HADOOP_2_SCRIPTS = 'hadoop-2-scripts';

/** Marks a call from another script, which has its own note. Unlike a variable, an option survives `su` and `ssh`. */
export const NESTED = '--nested';

const LOCAL_SCRIPT = /-(daemon|balancer)\.sh$/;
const HDFS_DAEMONS = ['NAMENODE', 'SECONDARYNAMENODE', 'DATANODE', 'JOURNALNODE', 'ZKFC'];

export function isHadoop2(sys: System): boolean {
  return sys.release.behaviours.includes(HADOOP_2_SCRIPTS);
}

/** The options with which one script calls another. */
export function nestedOptions(sys: System): string[] {
  // Hadoop 3.0 has the new scripts, but not yet `getconf -journalNodes`, which ours call.
  const version = sys.release.versions.hadoop;
  return version && isVersionInRange(version, { before: '3.1' }) ? [NESTED] : [];
}

/** @param args the arguments after the script's options */
export function noteHadoop2(
  sys: System,
  args: readonly string[],
  variables: ScriptVariables,
): void {
  if (!isHadoop2(sys) || sys.argv.includes(NESTED) || launchContextOf(sys).isGenerated) return;
  const name = sys.argv[0]!.replace(/.*\//, '');
  const options = sys.argv.slice(1, sys.argv.length - args.length);
  const newer = newerWord(name, options, args[0]);
  const command = newer ? `${name} ${newer}` : name;
  const what =
    newer || name === 'workers.sh'
      ? msg`[command-not-in-release] that release has no such command, so the Hadoop 3 script ran instead`
      : differenceOf(name);
  if (what)
    sys.caveat({
      notModelled: msg`[hadoop-2-command] ${command} on Hadoop 2`,
      what,
      isMinor: !newer && hasSameEffect(sys, name, variables),
      isLenient: true,
    });
}

/** Whether the script of Hadoop 2 would start or stop the same daemons, as the same user. */
function hasSameEffect(sys: System, name: string, variables: ScriptVariables): boolean {
  if (LOCAL_SCRIPT.test(name)) return true;
  if (!name.endsWith('-dfs.sh')) return false;

  const [workers, slaves] = ['workers', 'slaves'].map((list) => {
    const path = resolvePath(sys.cwd, `${variables.get('HADOOP_CONF_DIR')}/${list}`);
    return sys.disk.exists(path) ? sys.disk.readText(path) : undefined;
  });
  const users = HDFS_DAEMONS.map((daemon) => variables.get(`HDFS_${daemon}_USER`));
  return (
    slaves !== undefined &&
    (workers ?? slaves) === slaves &&
    users.every((user) => user === '' || user === sys.user)
  );
}

/** The option or subcommand of a call that came with Hadoop 3. */
function newerWord(name: string, options: readonly string[], first = ''): string | undefined {
  if (first === (name.includes('-daemon') ? 'status' : 'envvars')) return first;
  return options.find((option) => option === '--daemon' || option === '--workers');
}

/** `start-all.sh` and `stop-all.sh` get the notes of the scripts that they call. */
function differenceOf(name: string) {
  if (name.endsWith('-yarn.sh'))
    return msg`[hadoop-2-local-manager] the real script starts or stops a ResourceManager only on its own host, but the Hadoop 3 script ran instead`;
  if (/-(dfs|daemons)\.sh$/.test(name))
    return msg`[hadoop-2-slaves] the real script reads \`slaves\` and ignores variables such as \`HDFS_DATANODE_USER\`, but the Hadoop 3 script ran instead`;
  if (LOCAL_SCRIPT.test(name))
    return msg`[hadoop-2-daemon-script] the Hadoop 3 script ran instead, whose output, waits, and pid and log file names can differ`;
  return undefined;
}
