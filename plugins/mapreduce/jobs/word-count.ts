/** `wordcount`: counts the words in files. */

import { readTextSplit, textOutput } from '../io/text-lines.ts';
import { INT, TEXT } from '../io/writable.ts';
import type { JobType } from './job-type.ts';

/** The separators of `StringTokenizer`. */
const SEPARATORS = /[ \t\n\r\f]+/;
const EXAMPLES = 'org.apache.hadoop.examples';

export const wordCount: JobType<string, string, number> = {
  mapClass: `${EXAMPLES}.WordCount$TokenizerMapper`,
  program: 'wordcount',
  output: { key: TEXT, value: INT },

  async run(tool, args) {
    if (args.length < 2) return tool.sys.fail(2, 'Usage: wordcount <in> [<in>...] <out>');
    const job = { name: 'word count', input: args.slice(0, -1), output: args.at(-1) as string };
    return (await tool.runJob(wordCount, job)).isSuccessful ? 0 : 1;
  },

  read: readTextSplit,
  map(_context, line, emit) {
    for (const word of line.split(SEPARATORS)) if (word !== '') emit(word, 1);
  },
  combine: total,
  reducer: () => ({ reduce: total, encode: textOutput }),
};

function total(_word: string, counts: readonly number[]): number {
  return counts.reduce((sum, count) => sum + count, 0);
}
