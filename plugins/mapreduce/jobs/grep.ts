/** `grep`: counts the matches of a regular expression, and then sorts the matches by frequency. */

import type { System } from '../../../core/plugin/index.ts';
import { recordRefusal } from '../../../core/plugin/internal.ts';
import { GENERIC_USAGE, JavaException } from '../../hadoop-common/api.ts';
import { readFile } from '../io/files.ts';
import { readSequenceFile, SYNC_BYTES, sequenceFile } from '../io/sequence-file.ts';
import { hdfsUriPath } from '../io/split.ts';
import { readTextSplit, textOutput } from '../io/text-lines.ts';
import { LONG, TEXT } from '../io/writable.ts';
import type { JobType } from './job-type.ts';
import { wordCount } from './word-count.ts';

const PATTERN = 'mapreduce.mapper.regex';
const GROUP = 'mapreduce.mapper.regexmapper..group';
const LIBRARY = 'org.apache.hadoop.mapreduce.lib.map';
const LARGEST_INT = 2 ** 31 - 1;

export const grep: JobType<string, string, number> = {
  mapClass: `${LIBRARY}.RegexMapper`,
  program: 'grep',
  output: { key: TEXT, value: LONG },

  async run(tool, args) {
    const [input, output, pattern, group] = args;
    const { sys, conf } = tool;

    if (input === undefined || output === undefined || pattern === undefined) {
      sys.print(`Grep <inDir> <outDir> <regex> [<group>]\n${GENERIC_USAGE.trimEnd()}\n`);
      return 2;
    }

    const { fs } = tool;
    const found = `${fs.workingDirectory}/grep-temp-${sys.random('Grep').int(0, LARGEST_INT - 1)}`;
    conf.set(PATTERN, pattern);
    if (group !== undefined) conf.set(GROUP, group);

    try {
      await tool.runJob(grep, { name: 'grep-search', input: [input], output: found });
      conf.set('mapreduce.job.reduces', '1');
      await tool.runJob(grepSort, { name: 'grep-sort', input: [found], output });
    } finally {
      await fs.delete(found, true);
    }
    return 0;
  },

  read: readTextSplit,
  map({ conf, fs }, line, emit) {
    const group = Number(conf.get(GROUP) ?? 0);
    for (const match of line.matchAll(javaPattern(fs.client.sys, conf.get(PATTERN) ?? ''))) {
      if (!(group in match)) {
        throw new JavaException('java.lang.IndexOutOfBoundsException', `No group ${group}`);
      }
      emit(match[group] ?? '', 1);
    }
  },
  combine: wordCount.combine,
  reducer: ({ random }) => ({
    reduce: wordCount.combine!,
    encode: (pairs) => sequenceFile(grep.output, pairs, random.bytes(SYNC_BYTES)),
  }),
};

/** The second job of `grep`, which sorts the matches by descending frequency. */
export const grepSort: JobType<readonly [string, number], number, string> = {
  mapClass: `${LIBRARY}.InverseMapper`,
  program: 'grep',
  output: { key: { ...LONG, compare: (a, b) => b - a }, value: TEXT },

  async read({ fs }, file) {
    const bytes = file ? await readFile(fs, hdfsUriPath(file.path)) : new Uint8Array(0);
    return { records: readSequenceFile(grep.output, bytes), bytes: bytes.length };
  },
  map(_context, [match, count], emit) {
    emit(count, match);
  },
  reducer: () => ({
    reduceAll: (groups) =>
      groups.flatMap(([count, matches]) => matches.map((match) => [count, match] as const)),
    encode: textOutput,
  }),
};

/** @throws JavaException PatternSyntaxException */
function javaPattern(sys: System, text: string): RegExp {
  const [, flags = '', rest = ''] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(text)!;
  try {
    return new RegExp(rest, `g${flags}`);
  } catch {
    const message = recordRefusal(sys, 'grep', `the pattern ${text}`);
    throw new JavaException('java.util.regex.PatternSyntaxException', message);
  }
}
