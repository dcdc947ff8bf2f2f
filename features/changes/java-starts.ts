/** Predicts whether the JVM still starts after a change, given that it starts today. */

import {
  type JavaDoubt,
  javaStart,
  logDirectoryOf,
  recordedJavas,
} from '../../core/stdlib/java/index.ts';
import type { Variables } from './scripts.ts';

export interface JavaOfSide {
  /** The version under `software:`. */
  readonly named?: string | undefined;
  /** `JAVA_HOME` or an image, whose name may hint at the release. */
  readonly place?: string | undefined;
}

interface StartContext {
  readonly java: Readonly<Record<'old' | 'next', JavaOfSide>>;
  /** True for the options of a single variable. Another variable may hold `UNLOCKS`, so they are assumed. */
  readonly isPartial: boolean;
  readonly variables: Variables;
}

const UNEXPANDED_SYNTAX = /[$`{]/;
/** Captures the closing quote, if any. */
const OPTION_VALUE = /=.*?('?)$/;
const UNLOCKS = ['-XX:+UnlockDiagnosticVMOptions', '-XX:+UnlockExperimentalVMOptions'];
/** Captures the major release: 8 in `java-1.8.0-openjdk`, 17 in `temurin-17`. */
const RELEASE_IN_NAME = /(?:java|jdk|jre|temurin|zulu|corretto)[-_]?(?:1\.)?(8|[12]\d)(?!\d)/i;

/** Returns the startup problems that `next` has and `old` does not. `refusal` is the first line of the JVM's error. */
export function compareStarts(
  old: readonly string[],
  next: readonly string[],
  context: StartContext,
): { readonly refusal?: string | undefined; readonly doubts: readonly JavaDoubt[] } {
  const oldStart = predictStart(old, context.java.old, old, context);
  const newStart = predictStart(next, context.java.next, old, context);

  // If even the old options are predicted to fail, the prediction says nothing about the change.
  if (oldStart.starts === false || newStart.starts === true) return { doubts: [] };
  if (newStart.starts === false) return { refusal: refusalMessage(newStart.output), doubts: [] };

  const oldDoubts = oldStart.starts === true ? [] : oldStart.doubts;
  const isNew = ({ word, kind }: JavaDoubt) =>
    !oldDoubts.some((doubt) => doubt.word === word && doubt.kind === kind);
  return { doubts: newStart.doubts.filter(isNew) };
}

/** Predicts whether the Java of `side` starts with `options`, given that OLD starts with `oldOptions`. */
function predictStart(
  options: readonly string[],
  side: JavaOfSide,
  oldOptions: readonly string[],
  { java, isPartial, variables }: StartContext,
): ReturnType<typeof javaStart> {
  const directories = [
    ...oldOptions.flatMap((word) => logDirectoryOf(word) ?? []),
    ...logDirectories(variables),
  ];
  const assumedOptions = isPartial ? UNLOCKS : [];
  const start = (words: readonly string[], releases: readonly number[]) =>
    javaStart([...assumedOptions, ...withKnownHeap(words)], releases, directories);

  // The old options work today. So unless Java changes too, rule out the releases that would reject them.
  const isSameJava = likelyVersion(side) === likelyVersion(java.old);
  const likelyReleases = recordedJavas(likelyVersion(side)).filter(
    (release) => !isSameJava || start(oldOptions, [release]).starts !== false,
  );

  // A release guessed from a path or image name can make the start uncertain, but cannot prove that it fails.
  if (likelyReleases.length > 0) {
    const prediction = start(options, likelyReleases);
    if (prediction.starts !== false) return prediction;
  }

  return start(options, recordedJavas(side.named));
}

function likelyVersion({ named, place = '' }: JavaOfSide): string | undefined {
  return named ?? RELEASE_IN_NAME.exec(place)?.[1];
}

/** The directories of the daemons' logs, as values and as variables. */
function logDirectories(variables: Variables): string[] {
  const logVariables = Object.entries(variables).filter(([name]) => name.endsWith('_LOG_DIR'));
  return ['/tmp', ...logVariables.flatMap(([name, value]) => [value, `$${name}`])];
}

/** Drops the heap options if one has an unexpanded variable or command, which would look like an invalid size. */
function withKnownHeap(words: readonly string[]): readonly string[] {
  const isHeap = (word: string) => /^-Xm[sx]/.test(word);
  const isKnown = words.filter(isHeap).every((word) => !UNEXPANDED_SYNTAX.test(word));
  return isKnown ? words : words.filter((word) => !isHeap(word));
}

function refusalMessage(output: string): string | undefined {
  return (
    output
      .split('\n')
      .find((line) => !line.startsWith('Error occurred'))
      ?.replace(/^Error: |\.$/g, '')
      // The value of an option may be a secret.
      ?.replace(OPTION_VALUE, '=…$1')
  );
}
