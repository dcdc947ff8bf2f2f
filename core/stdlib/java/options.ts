/** Says whether Java starts with its options. A refusal has the words of OpenJDK 17. */

import { compact, uniqueBy } from '../../base/util/lists.ts';
import { findJavaFlag } from './flags.ts';
import { bytesOf, heapFlagError } from './heap.ts';
import { isAboveRange, isUsualOption, logDirectoryOf } from './usual-options.ts';
import { recordedJavas } from './version.ts';

export type JavaStart =
  | { readonly starts: true }
  | { readonly starts: false; readonly output: string }
  | { readonly starts: 'unknown'; readonly doubts: readonly JavaDoubt[] };

export interface JavaDoubt {
  readonly word: string;
  /** Some of the releases refuse it, it needs a folder that may be missing, or nothing is known of it. */
  readonly kind: 'release' | 'folder' | 'unusual';
}

interface Refusal {
  readonly word: string;
  readonly output: string;
}

const NOT_CREATED =
  'Error: Could not create the Java Virtual Machine.\nError: A fatal exception has occurred. Program will exit.';
/** The flags that select a collector. Those of one list go together. */
const COLLECTORS = [
  ['Serial'],
  ['Parallel', 'ParallelOld'],
  ['ConcMarkSweep', 'ParNew'],
  ['G1'],
  ['Z'],
  ['Shenandoah'],
  ['Epsilon'],
].map((names) => names.map((name) => `Use${name}GC`));
const SIZE_FLAGS = new Map([
  ['-Xmn', 'initial young generation'],
  ['-Xss', 'thread stack'],
]);
/** The real minimum depends on the release and the platform, so only sizes far below it are refused. */
const MIN_STACK_BYTES = 64 * 1_024;
/** Such as `1gb` or `1.5g`. Other text may be a placeholder for a value that is not known. */
const BAD_NUMBER = /^(?!0x)\d+([a-z]{2,}|[^\dkmgt]|\.\d+[a-z]*)$/i;
/** Such as `-xmx1g` or `-XX+UseG1GC`. */
const BAD_PREFIX = /^-(x|XM|X:|Xx|XX[^:])/;
const AFTER_JAVA_8 = /^(-Xlog(:|$)|--(add-(opens|exports|modules|reads)|illegal-access)\b)/;

/**
 * @param releases the recorded ones that the hosts may have
 * @param directories those to which Java is known to be able to write
 */
export function javaStart(
  words: readonly string[],
  releases: readonly number[],
  directories: readonly string[] = [],
): JavaStart {
  const refusals = releases.map((release) => refusalsOf(words, release));
  if (refusals.every((errors) => errors.length > 0)) {
    const isShared = ({ output }: Refusal) =>
      refusals.every((errors) => errors.some((other) => other.output === output));
    return { starts: false, output: (refusals.flat().find(isShared) ?? refusals[0]![0]!).output };
  }

  const doubts = [
    ...refusals.flat().map(({ word }): JavaDoubt => ({ word, kind: 'release' })),
    ...releases.flatMap((release) => doubtsOf(words, release, directories)),
  ];
  if (doubts.length === 0) return { starts: true };
  return { starts: 'unknown', doubts: uniqueBy(doubts, ({ word }) => word) };
}

/**
 * For simulated programs, which start unless Java is known not to.
 * @param version that of `java` under `software:`
 * @param minimum the oldest Java that the program runs on
 * @returns what Java prints if it does not start with the space-separated `options`
 */
export function javaStartError(
  options: string,
  version?: string,
  minimum?: number,
): string | undefined {
  const start = javaStart(options.match(/\S+/g) ?? [], recordedJavas(version, minimum));
  return start.starts === false ? start.output : undefined;
}

function refusalsOf(words: readonly string[], release: number): Refusal[] {
  const isLenient = isOn('IgnoreUnrecognizedVMOptions', words);
  const wordErrors = words.flatMap((word, at) => {
    const error =
      sizeError(word) ?? (isLenient ? undefined : flagError(word, words.slice(0, at), release));
    return error ? { word, output: `${error}\n${NOT_CREATED}` } : [];
  });

  const stack = words.findLast((word) => word.startsWith('-Xss')) ?? '';
  const collectors = COLLECTORS.flatMap(
    (names) =>
      names.find((name) => isOn(name, words) && findJavaFlag(name)?.releases.includes(release)) ??
      [],
  );
  const heapError = heapFlagError(words.join(' '));

  return compact([
    ...wordErrors,
    (bytesOf(stack) || MIN_STACK_BYTES) < MIN_STACK_BYTES && {
      word: stack,
      output: `The Java thread stack size specified is too small. Specify at least 136k\n${NOT_CREATED}`,
    },
    collectors.length > 1 && {
      word: `-XX:+${collectors[1]}`,
      output: 'Error occurred during initialization of VM\nMultiple garbage collectors selected',
    },
    heapError !== undefined && { word: '-Xmx', output: heapError },
  ]);
}

function doubtsOf(
  words: readonly string[],
  release: number,
  directories: readonly string[],
): JavaDoubt[] {
  return words.flatMap((word): JavaDoubt[] => {
    if (!isUsualOption(word, release, words)) return [{ word, kind: 'unusual' }];
    // Java 8 only warns of a log that it cannot open.
    const directory = release > 8 && logDirectoryOf(word);
    return directory && !directories.includes(directory) ? [{ word, kind: 'folder' }] : [];
  });
}

function isOn(name: string, words: readonly string[]): boolean {
  return words.lastIndexOf(`-XX:+${name}`) > words.lastIndexOf(`-XX:-${name}`);
}

function sizeError(word: string): string | undefined {
  const what = SIZE_FLAGS.get(word.slice(0, 4));
  return what && BAD_NUMBER.test(word.slice(4)) ? `Invalid ${what} size: ${word}` : undefined;
}

function flagError(word: string, earlier: readonly string[], release: number): string | undefined {
  if (BAD_PREFIX.test(word) || (release === 8 && AFTER_JAVA_8.test(word)))
    return `Unrecognized option: ${word}`;

  // A name with `{` or `$` is that of a template.
  const [, sign, option, name, value] = /^-XX:([+-]?)(([^={$]+)(?:=(.*))?)$/.exec(word) ?? [];
  if (name === undefined) return undefined;

  const flag = findJavaFlag(name);
  if (!flag?.releases.includes(release)) return `Unrecognized VM option '${option}'`;

  const { type, lock } = flag;
  const unlock = `Unlock${lock === 'diagnostic' ? 'Diagnostic' : 'Experimental'}VMOptions`;
  if (lock && !isOn(unlock, earlier))
    return `Error: VM option '${name}' is ${lock} and must be enabled via -XX:+${unlock}.\nError: The unlock option must precede '${name}'.`;
  if (type === undefined) return undefined;
  if (sign && type !== 'switch') return `Unexpected +/- setting in VM option '${option}'`;
  if (!sign && type === 'switch') return `Missing +/- setting for VM option '${option}'`;

  const isProper = sign
    ? value === undefined
    : value !== undefined &&
      !(type === 'integer' && BAD_NUMBER.test(value)) &&
      !isAboveRange(name, word, release);
  return isProper ? undefined : `Improperly specified VM option '${option}'`;
}
