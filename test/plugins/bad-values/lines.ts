/** Makes command lines with bad values from the synopses of commands, and finds those that end a run. */

import type { CommandResult } from '../../../core/result/step.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { play } from '../../support/play.ts';

const BAD_VALUES = [
  'x',
  '',
  '-1',
  '0',
  '1.5',
  '1e999',
  '99999999999',
  '9'.repeat(400),
  '%9999999999s',
  '(',
  '/',
  'é 1',
];

/** Stands for the bad value in a line. */
export const SLOT = '\0';

/** Valid operands, by the names that synopses give them. The file `/tmp/f` and the folder `/tmp/d` exist. */
const EXAMPLES: readonly (readonly [RegExp, string])[] = [
  [/url/i, 'http://m2:22/'],
  [/host|destination/i, 'm2'],
  [/port|num|count|seconds|duration|rep|length|quota|size|bytes|nodes|^N$/i, '22'],
  [/command/i, 'true'],
  [/dir|target|dst/i, '/tmp/d'],
  [/file|path|source|src|input/i, '/tmp/f'],
  [/application/i, 'application_1_0001'],
  [/./, 't'],
];
const OPTION = /(?<=^|[\s[|(,{])--?[a-zA-Z][\w.-]*/g;
const PLACEHOLDER = /^(<.*>|[A-Z][A-Z_\d]*)$/;

/** Returns the words of the shortest call, with optional operands, and with the first of any alternatives. */
function wordsOf(synopsis: string): string[] {
  let text = synopsis
    .replace(/\.{3}|…/g, '')
    .replace(/<[^>]*>/g, (name) => name.replace(/[\s|]/g, '_'));
  // `-z,--zxid` has two spellings, and `-{a|b}` is `-a` or `-b`.
  text = text.replace(/,\s*--[\w-]+/g, '').replace('-{', '{-');
  for (let before = ''; before !== text;) {
    before = text;
    text = text.replace(/\[([^[\]]*)\]/, (_, inner: string) =>
      /^\s*-|option|arg/i.test(inner) ? '' : inner,
    );
  }
  return text
    .replace(/\s*\|\s*\S+/g, '')
    .split(/[\s{}()[\]]+/)
    .filter((word) => word !== '');
}

/**
 * Returns a line with a slot for each option and operand of `synopsis`, which lists what follows `command`. Tools that
 * do not use getopt get each option both before and after the operands.
 */
export function slotsOf(
  command: string,
  synopsis: string,
  more: readonly string[] = [],
  isGetopt = false,
): string[] {
  const words = wordsOf(synopsis);
  const valid = words.map((word) => {
    if (!PLACEHOLDER.test(word)) return `'${word.replaceAll("'", '')}'`;
    return EXAMPLES.find(([name]) => name.test(word))![1];
  });
  // A leading option, as in `hdfs dfs -setrep`, is the subcommand.
  const start = words[0]?.startsWith('-') && !PLACEHOLDER.test(words[1] ?? '') ? 1 : 0;
  const options = [...(synopsis.match(OPTION) ?? []), ...more];
  return [
    ...options.flatMap((option) =>
      (isGetopt ? [0] : [start, valid.length]).map((at) => valid.toSpliced(at, 0, option, SLOT)),
    ),
    ...words.flatMap((word, at) => (word.startsWith('-') ? [] : [valid.with(at, SLOT)])),
  ].map((line) => [command, ...line].join(' '));
}

/** Fills each slot with a bad value that the seed chooses. `BAD_VALUES=12` tries all of them. */
export function withBadValues(slots: readonly string[]): string[] {
  return [...new Set(slots)].flatMap((line) => {
    const values = new RandomStream(1, line).shuffle(BAD_VALUES);
    const chosen = values.slice(0, Number(process.env.BAD_VALUES ?? 1));
    return chosen.map((value) => line.replace(SLOT, `'${value}'`));
  });
}

export interface Stage {
  readonly cluster: object;
  readonly start?: string;
  readonly host: string;
  /** Runs before the lines. */
  readonly prepare: string;
}

/** Types the lines. Returns their results, and the error of each line that ended the run. */
export async function typeLines({ host, prepare, ...scenario }: Stage, lines: readonly string[]) {
  const results: CommandResult[] = [];
  const errors: string[] = [];
  while (results.length < lines.length) {
    const left = lines.slice(results.length, results.length + 2_000);
    const typed = [prepare, ...left.map((line) => `timeout -s KILL 10 ${line} </dev/null`)];
    const timeline = typed.map((run) => ({ host, run, exit: 'any' }));
    const { result } = await play({ ...scenario, timeline }, { executor: 'inline' });
    const done = result.steps.filter(({ setup, passed }) => passed && !setup).slice(1);
    results.push(...done.map(({ commands }) => commands[0]!));
    if (!result.failure) continue;
    errors.push(`${lines[results.length]?.slice(0, 150)}: ${result.failure.message.slice(0, 200)}`);
    results.push(results[0]!);
  }
  return {
    outputs: results.map((result) => result?.output.map(({ text }) => text).join('')),
    errors,
  };
}
