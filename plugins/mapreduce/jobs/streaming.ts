/** Hadoop Streaming: a job whose mapper and reducer are commands, such as `awk` or a script. */

import { HADOOP_HOME, JavaException } from '../../hadoop-common/api.ts';
import { STREAMING_JAR } from '../client/jars.ts';
import type { Pair } from '../io/i-file.ts';
import { readTextSplit, textOutput } from '../io/text-lines.ts';
import { TEXT } from '../io/writable.ts';
import type { JobType, TaskContext } from './job-type.ts';
import { readStreamingOptions } from './streaming-options.ts';

const LOG = 'streaming.StreamJob';
const STREAMING = 'org.apache.hadoop.streaming';
const NON_ZERO_FAILS = 'stream.non.zero.exit.is.failure';
const NOT_LAUNCHED = 5;
const COMMANDS = { map: 'stream.map.streamprocessor', reduce: 'stream.reduce.streamprocessor' };

export const streaming: JobType<string, string, string> = {
  mapClass: `${STREAMING}.PipeMapper`,
  program: 'streaming',
  isOldApi: true,
  output: { key: TEXT, value: TEXT },

  async run(tool, args) {
    const { conf, log, sys } = tool;
    const options = readStreamingOptions(tool, args);
    if (typeof options === 'number') return options;

    const { input, output, mapper, reducer, files } = options;
    conf.set(COMMANDS.map, encode(mapper));
    if (reducer !== undefined) conf.set(COMMANDS.reduce, encode(reducer));

    if (files.length > 0) {
      conf.set('tmpfiles', [conf.get('tmpfiles'), ...files].filter(Boolean).join(','));
    }

    const jar = `streamjob${sys.random('StreamJob').int(0, 2 ** 47)}.jar`;
    sys.print(
      `packageJobJar: [${files.join(', ')}] [${HADOOP_HOME}/${STREAMING_JAR}] /tmp/${jar} tmpDir=null`,
    );
    const name = conf.get('mapreduce.job.name') ?? jar;

    const fail = (code: number, why: string) => {
      log.error(LOG, why);
      return sys.fail(code, 'Streaming Command Failed!');
    };

    try {
      const { isSuccessful } = await tool.runJob(streaming, { name, input, output });
      if (!isSuccessful) return fail(1, 'Job not successful!');
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return fail(NOT_LAUNCHED, `Error Launching job : ${error.message}`);
    }

    log.info(LOG, `Output directory: ${output}`);
    return 0;
  },

  read: readTextSplit,
  async mapAll(context, lines) {
    return pairsIn(context, 'map', await pipe(context, 'map', lines));
  },
  reducer: (context) => ({
    async reduceAll(groups) {
      const lines = groups.flatMap(([key, values]) => values.map((value) => `${key}\t${value}`));
      return pairsIn(context, 'reduce', await pipe(context, 'reduce', lines));
    },
    encode: textOutput,
  }),
};

type Side = keyof typeof COMMANDS;

/** `URLEncoder.encode`: commands are stored in `job.xml` in this form. */
const encode = (command: string): string => encodeURIComponent(command).replaceAll('%20', '+');

/** `PipeMapRed`: pipes the lines through the command. Without a command, returns them unchanged. */
async function pipe(context: TaskContext, side: Side, lines: readonly string[]) {
  const encoded = context.conf.get(COMMANDS[side]);
  const input = lines.map((line) => `${line}\n`).join('');
  if (encoded === undefined) return input;
  const argv = wordsOf(decodeURIComponent(encoded.replaceAll('+', ' ')));
  const { code, output } = await context.run(argv, input);
  if (code === 0 || context.conf.get(NON_ZERO_FAILS) === 'false') return output;
  const why = `PipeMapRed.waitOutputThreads(): subprocess failed with code ${code}`;
  throw new JavaException('java.lang.RuntimeException', why);
}

/** `PipeMapRed.splitArgs`: splits a command at unquoted whitespace. No other shell syntax is interpreted. */
function wordsOf(command: string): readonly string[] {
  const words = command.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

/** Splits each line into key and value: at the first tab, or after `stream.num.<side>.output.key.fields` fields. */
function pairsIn({ conf }: TaskContext, side: Side, text: string): Pair<string, string>[] {
  const separator = conf.get(`stream.${side}.output.field.separator`) ?? '\t';
  const fields = Number(conf.get(`stream.num.${side}.output.key.fields`) ?? 1);
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines.map((line) => {
    const parts = line.split(separator);
    return [parts.slice(0, fields).join(separator), parts.slice(fields).join(separator)];
  });
}
