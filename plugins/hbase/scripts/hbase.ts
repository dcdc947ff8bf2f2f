/** `bin/hbase`: dispatches a subcommand to its program. */

import { SystemError } from '../../../core/plugin/index.ts';
import { refuse, reportUsageError, splitList } from '../../../core/plugin/internal.ts';
import { ABSENT_TOOLS } from '../absent.ts';
import { tools } from '../tools/index.ts';
import { quorumOf } from '../zookeeper/zk-watcher.ts';
import { VERSION_INFO } from '../zookeeper/znode-contents.ts';
import { type HBaseScriptContext, hbaseScript, loadScriptConfiguration } from './environment.ts';
import { javaOf, missingJava } from './java.ts';

interface Command {
  readonly about: string;
  /** The simulated program; none for commands that are not modelled. */
  readonly program?: string;
}

export const COMMANDS: Readonly<Record<string, Command>> = {
  shell: { about: 'work with tables and the cluster', program: 'HBaseShell' },
  hbck: { about: 'check the regions, without changing them', program: 'HBaseFsck' },
  snapshot: { about: 'create, show or export snapshots', program: 'snapshot' },
  wal: { about: 'not modelled' },
  hfile: { about: 'not modelled' },
  zkcli: { about: 'look into the ZooKeeper of this cluster', program: 'zkCli.sh' },
  master: { about: 'run a master in the foreground', program: 'HMaster' },
  regionserver: { about: 'run a RegionServer in the foreground', program: 'HRegionServer' },
  zookeeper: { about: 'not modelled' },
  rest: { about: 'not modelled' },
  thrift: { about: 'not modelled' },
  thrift2: { about: 'not modelled' },
  clean: { about: 'not modelled' },
  classpath: { about: 'show the class path' },
  version: { about: 'show the version' },
};

/** Commands that are short names of tool classes. */
const CLASSES: Readonly<Record<string, string>> = {
  canary: 'CanaryTool',
  rowcounter: 'RowCounter',
};

/** JRuby runs the Ruby scripts of `bin`. */
const SHIPPED_PACKAGES = [
  'org.apache.hadoop.',
  'org.apache.hbase.',
  'org.apache.zookeeper.',
  'org.jruby.',
];

const SNAPSHOT_TOOLS: Readonly<Record<string, string>> = {
  create: 'CreateSnapshot',
  info: 'SnapshotInfo',
  export: 'ExportSnapshot',
};

const OPTIONS = `Options:
  --config DIR         read the configuration from here
  --hosts HOSTS        a file to use instead of conf/regionservers`;

const VERSION = `HBase ${VERSION_INFO.version}
Source code repository ${VERSION_INFO.url} revision=${VERSION_INFO.revision}
Compiled by ${VERSION_INFO.user} on ${VERSION_INFO.date}
From source with checksum ${VERSION_INFO.srcChecksum}`;

export const hbase = hbaseScript({
  summary: 'Runs HBase servers and tools',
  usage: 'hbase [--config DIR] COMMAND [ARG]...',
  repl: { prompt: /hbase(\(main\))?:\d+:\d+[>*]/, opensWith: /^shell$/ },
  async run(script) {
    const { sys } = script;
    const [name, ...args] = script.args;
    if (name === undefined || name === '--help' || name === '-h') {
      sys.print(usage());
      return name === undefined ? 1 : 0;
    }

    const complaint = missingJava(script);
    if (complaint && name !== 'classpath') return sys.fail(127, complaint);
    if (name === 'version' || name === 'classpath') {
      sys.print(name === 'version' ? VERSION : `${script.confDir}:${script.home}/lib/*`);
      return 0;
    }
    if (name === 'snapshot') return snapshotTool(script, args);

    const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
    const tool = toolNamed(name);
    if (tool) return runProgram(script, tool, args);

    const isAbsent =
      SHIPPED_PACKAGES.some((start) => name.startsWith(start)) ||
      splitList(ABSENT_TOOLS).includes(name);
    if (isAbsent) return refuse(sys, 'hbase', name);
    if (!command) {
      reportUsageError(sys);
      return sys.fail(1, `Error: Could not find or load main class ${name}`);
    }

    // `hbase master stop` and `clear` use the master's command line, but do not start a master.
    const isTool = name === 'master' && args[0] !== 'start';
    const program = isTool ? 'HMasterCommandLine' : command.program;
    if (program === undefined) return refuse(sys, 'hbase', name);

    const server = name === 'zkcli' ? ['-server', quorumOf(loadScriptConfiguration(script))] : [];
    return runProgram(script, program, [...server, ...args]);
  },
});

/** Finds a tool by its short name or by the full name of its class. */
function toolNamed(name: string): string | undefined {
  if (Object.hasOwn(CLASSES, name)) return CLASSES[name];
  const [, simpleName = ''] = /^org\.apache\.hadoop\.hbase\.(?:[a-z]+\.)*(\w+)$/.exec(name) ?? [];
  return Object.hasOwn(tools, simpleName) ? simpleName : undefined;
}

function snapshotTool(script: HBaseScriptContext, [name = '', ...args]: readonly string[]) {
  const program = Object.hasOwn(SNAPSHOT_TOOLS, name) ? SNAPSHOT_TOOLS[name] : undefined;
  if (program) return runProgram(script, program, args);
  const subcommands = `Subcommands:
  create          take a snapshot
  info            list snapshots, or the files of one
  export          copy a snapshot to another place`;
  script.sys.print(
    `Usage: hbase [<options>] snapshot <subcommand> [<args>]\n${OPTIONS}\n\n${subcommands}`,
  );
  return 1;
}

/** Runs the program as a child that takes the script's signals, as after the real script's `exec`. */
async function runProgram(
  script: HBaseScriptContext,
  program: string,
  args: readonly string[],
): Promise<number> {
  const { sys, variables } = script;
  try {
    const child = sys.spawnProgram(program, [program, ...args], {
      ...javaOf(script, { command: script.args[0]!, args }, program),
      env: variables.environment(),
      takesSignals: true,
    });
    return (await child.exited).code;
  } catch (error) {
    if (!(error instanceof SystemError) || error.code !== 'ENOEXEC') throw error;
    return refuse(sys, 'hbase', program);
  }
}

function usage(): string {
  const lines = Object.entries(COMMANDS).map(([name, { about }]) => `  ${name.padEnd(17)}${about}`);
  const head = `Usage: hbase [<options>] <command> [<args>]\n${OPTIONS}\n\nCommands:`;
  return `${head}\n${lines.join('\n')}\n  CLASSNAME        run a tool by its class`;
}
