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

const UNLOCKS = ['-XX:+UnlockDiagnosticVMOptions', '-XX:+UnlockExperimentalVMOptions'];
/** Captures the major release: 8 in `java-1.8.0-openjdk`, 17 in `temurin-17`. */
const RELEASE_IN_NAME = /(?:java|jdk|jre|temurin|zulu|corretto)[-_]?(?:1\.)?(8|[12]\d)(?!\d)/i;

/** Returns the startup problems that `next` has and `old` does not. `refusal` is the first line of the JVM's error. */
export function compareStarts(
  old: readonly string[],
  next: readonly string[],
  { java, isPartial, variables }: StartContext,
): { readonly refusal?: string | undefined; readonly doubts: readonly JavaDoubt[] } {
  const directories = [
    ...old.flatMap((word) => logDirectoryOf(word) ?? []),
    ...logDirectories(variables),
  ];
  const start = (words: readonly string[], releases: readonly number[]) =>
    javaStart([...(isPartial ? UNLOCKS : []), ...withKnownHeap(words)], releases, directories);

  const startOn = (words: readonly string[], side: JavaOfSide) => {
    const isSameJava = likelyVersion(side) === likelyVersion(java.old);
    // The old options work today. So unless Java changes too, rule out the releases that would reject them.
    const likely = recordedJavas(likelyVersion(side)).filter(
      (release) => !isSameJava || start(old, [release]).starts !== false,
    );
    const found = start(words, likely.length > 0 ? likely : recordedJavas(side.named));
    // A release guessed from a path or image name can make the start uncertain, but cannot prove that it fails.
    return found.starts === false ? start(words, recordedJavas(side.named)) : found;
  };

  const [was, is] = [startOn(old, java.old), startOn(next, java.next)];
  // If even the old options are predicted to fail, the prediction says nothing about the change.
  if (was.starts === false || is.starts === true) return { doubts: [] };
  if (is.starts === false) return { refusal: firstLine(is.output), doubts: [] };

  const known = was.starts === true ? [] : was.doubts;
  return {
    doubts: is.doubts.filter(
      ({ word, kind }) => !known.some((other) => other.word === word && other.kind === kind),
    ),
  };
}

function likelyVersion({ named, place = '' }: JavaOfSide): string | undefined {
  return named ?? RELEASE_IN_NAME.exec(place)?.[1];
}

/** The directories of the daemons' logs, as values and as variables. */
function logDirectories(variables: Variables): string[] {
  const own = Object.entries(variables).filter(([name]) => name.endsWith('_LOG_DIR'));
  return ['/tmp', ...own.flatMap(([name, value]) => [value, `$${name}`])];
}

/** Drops the heap options if one has an unexpanded variable or command, which would look like an invalid size. */
function withKnownHeap(words: readonly string[]): readonly string[] {
  const isHeap = (word: string) => /^-Xm[sx]/.test(word);
  const isKnown = words.filter(isHeap).every((word) => !/[$`{]/.test(word));
  return isKnown ? words : words.filter((word) => !isHeap(word));
}

function firstLine(output: string): string | undefined {
  return (
    output
      .split('\n')
      .find((line) => !line.startsWith('Error occurred'))
      ?.replace(/^Error: |\.$/g, '')
      // The value of an option may be a secret.
      ?.replace(/=.*?('?)$/, '=…$1')
  );
}
