/** The options of Hadoop Streaming (`StreamJob.parseArgv`). */

import type { System } from '../../../core/plugin/index.ts';
import { msg, refuse, reportIgnoredOptions } from '../../../core/plugin/internal.ts';
import {
  type CommandLine,
  isParseException,
  optionHelp,
  parseCommandLine,
} from '../../../core/stdlib/java/index.ts';
import { GENERIC_USAGE } from '../../hadoop-common/api.ts';
import { resolvePath } from '../../linux/api.ts';
import type { JobTool } from './job-type.ts';

const HELP = 'Try -help for more information\nStreaming Command Failed!';
const LOG = 'streaming.StreamJob';
const OPTIONS = {
  '-input <path>...': 'files or directories to read',
  '-output <path>': 'a new directory for the result',
  '-mapper <cmd|JavaClassName>': 'the command of the map tasks',
  '-combiner <cmd|JavaClassName>': 'without effect',
  '-reducer <cmd|JavaClassName>': 'the command of the reduce tasks, or NONE',
  '-file <file>...': 'the older form of -files',
  '-inputformat <JavaClassName>': 'only TextInputFormat is modelled',
  '-outputformat <JavaClassName>': 'only TextOutputFormat is modelled',
  '-partitioner <JavaClassName>': 'not modelled',
  '-numReduceTasks <num>': 'how many reduce tasks run',
  '-inputreader <spec>': 'not modelled',
  '-cmdenv <n=v>': 'a variable for the commands',
  '-jobconf <n=v>': 'the older form of -D',
  '-mapdebug <cmd>': 'without effect',
  '-reducedebug <cmd>': 'without effect',
  '-io <identifier>': 'only text is modelled',
  '-lazyOutput': 'without effect',
  '-background': 'not modelled',
  '-verbose': 'without effect',
  '-info': 'show this text',
  '-help': 'show this text',
};
const USAGE = `Usage: $HADOOP_HOME/bin/hadoop jar hadoop-streaming.jar [options]
Options:
${optionHelp(OPTIONS)}
${GENERIC_USAGE}`;
const NO_ARGUMENTS = `No Arguments Given!
Usage: mapred streaming [options]
Options:
  dumptb <glob-pattern>   not modelled
  loadtb <path>           not modelled
  [streamjob] <args>      run a job; -help lists the arguments`;
/** Options that name a Java class and would change the job's result, so they cannot be ignored. */
const CLASSES = ['inputformat', 'inputreader', 'io', 'outputformat', 'partitioner'];
const MODELLED_CLASS = /^(?:org\.apache\.hadoop\.mapred\.)?Text(?:In|Out)putFormat$|^text$/;

export interface StreamingOptions {
  readonly input: readonly string[];
  readonly output: string;
  readonly mapper: string;
  readonly reducer: string | undefined;
  /** The values of the deprecated `-file`. */
  readonly files: readonly string[];
}

/** Parses the options. Returns an exit code instead if the command must exit, as after a usage error. */
export function readStreamingOptions(
  tool: JobTool,
  args: readonly string[],
): StreamingOptions | number {
  const { sys } = tool;
  const words = args[0] === 'streamjob' ? args.slice(1) : args;
  if (words.length === 0) return sys.fail(1, NO_ARGUMENTS);

  const line = parse(tool, words);
  if (typeof line === 'number') return line;

  const [input, output] = [line.values('input'), line.get('output')];
  if (input.length === 0) return sys.fail(1, `Required argument: -input <name>\n${HELP}`);
  if (output === undefined) return sys.fail(1, `Required argument: -output <name>\n${HELP}`);

  const [mapper, reducer] = [line.get('mapper'), line.get('reducer')];
  const refused = notModelled(sys, line);
  if (refused !== undefined) return refuse(sys, 'streaming', refused);
  if (mapper === undefined) return refuse(sys, 'streaming', 'a job without `-mapper`');

  const notRun = msg`[command-not-run] the command is never run`;
  reportIgnoredOptions(sys, 'mapred streaming', line, {
    combiner: notRun,
    mapdebug: notRun,
    reducedebug: notRun,
    lazyOutput: msg`[empty-output-written] empty output files are written too`,
  });
  configure(tool, line);

  const files = line.values('file');
  return { input: input.flatMap((paths) => paths.split(',')), output, mapper, reducer, files };
}

/** Returns an exit code after printing help or an error. */
function parse({ sys, log }: JobTool, words: readonly string[]): CommandLine | number {
  try {
    const line = parseCommandLine({ parser: 'basic', options: OPTIONS }, words);
    const { args } = line;
    if (args.length > 0) {
      const text = `Found ${args.length} unexpected arguments on the command line [${args.join(', ')}]`;
      return sys.fail(1, `${text}\n${HELP}`);
    }
    if (!line.has('help') && !line.has('info')) return line;
    sys.stdout.write(USAGE);
    return 0;
  } catch (error) {
    if (!isParseException(error)) throw error;
    log.error(LOG, error.message);
    sys.stdout.write(USAGE);
    return sys.fail(1, HELP);
  }
}

function notModelled(sys: System, line: CommandLine): string | undefined {
  if (line.has('background')) return 'the option -background';

  for (const name of CLASSES) {
    const value = line.values(name).find((className) => !MODELLED_CLASS.test(className));
    if (value !== undefined) return `-${name} ${value}`;
  }

  for (const name of ['mapper', 'reducer']) {
    const command = line.get(name);
    if (command === undefined) continue;
    if (command === 'aggregate' || command.startsWith('org.apache.')) return `the class ${command}`;
    const language = languageOf(sys, command);
    if (language) {
      return `programs in ${language}; use commands of the host, such as \`awk\`, or a script for bash`;
    }
  }

  return undefined;
}

function configure({ conf, log }: JobTool, line: CommandLine): void {
  const deprecated = { file: 'generic option -files', jobconf: '-D' };
  for (const [name, other] of Object.entries(deprecated)) {
    const text = `-${name} option is deprecated, please use ${other} instead.`;
    if (line.has(name)) log.warn(LOG, text);
  }
  const isMapOnly = line.get('reducer') === 'NONE';
  const reduces = isMapOnly ? '0' : line.get('numReduceTasks');
  if (reduces !== undefined) conf.set('mapreduce.job.reduces', reduces);
  for (const pair of ['cmdenv', 'jobconf'].flatMap((name) => line.values(name))) {
    const [name = '', value = ''] = pair.split(/=(.*)/s);
    conf.set(name, value);
  }
}

const LANGUAGE = /\b(?:python|perl|ruby|php|node|Rscript)(?=[\d.]*\b)/;

/** Detects a script language that simulated hosts lack, from the command or its file's `#!` line. */
function languageOf(sys: System, command: string): string | undefined {
  const [program = ''] = command.trim().split(/\s+/);
  const path = resolvePath(sys.cwd, program);
  const head = sys.disk.exists(path) ? sys.disk.readText(path).split('\n', 1)[0]! : '';
  return LANGUAGE.exec(head.startsWith('#!') ? head : program)?.[0];
}
