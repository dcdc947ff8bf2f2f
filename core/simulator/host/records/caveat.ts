/** Caveats: points at which a run may differ from the real software, so that a pass proves less. */

import { english, msg, type Text } from '../../../base/errors/message.ts';

/** A bug in the modelled release that Quorate does not reproduce, or whose effect is easy to miss. */
export interface KnownBug {
  /** The issue ID, such as `HDFS-16689`, or a short name if the bug has no issue. */
  readonly bug: string;
  /** The release that has the bug. */
  readonly release: string;
  /** The behaviour of the real software, as a clause: `the NameNode stays standby`. */
  readonly what: Text;
  /** True if the bug may or may not occur here, for example because it depends on a race. */
  readonly isPossible?: boolean;
}

/**
 * A feature that has an effect in the real software but none in the simulation. The real software may then refuse or fail
 * what the simulation lets pass, so a run that meets the feature is UNKNOWN, unless it `isMinor`.
 */
export interface NotModelled {
  /** The key, option or feature: `-refreshServiceAcl`. */
  readonly notModelled: Text;
  /** What the simulation does instead, or cannot determine, as a clause. */
  readonly what: Text;
  /**
   * True if the program fails because the feature is missing. Such a failure does not satisfy a step that accepts any
   * failure.
   */
  readonly isRefused?: boolean;
  /** With `isRefused`: the name of the command, if it would have disrupted a host or the network. */
  readonly harm?: string;
  /** True if the cluster's configuration asks for the feature. Its doubt has a rule, and so a waiver, of its own. */
  readonly isProperty?: boolean;
  /**
   * True if a claim is proved despite the difference, which therefore only informs: the real software would accept and
   * survive the same, and differs only in its output, or in a choice that it is free to make.
   */
  readonly isMinor?: boolean;
  /**
   * True if the difference cannot explain a failure: the command still did its job, or the real software is only
   * stricter, slower or more random. `grade` asks for no review because of it.
   */
  readonly isLenient?: boolean;
}

/** A place where the real software may act differently from the simulation. */
export type Caveat = KnownBug | NotModelled;

/** Tags a known-bug annotation when the real release would certainly, not just possibly, hit the bug. */
export const CERTAIN_BUG = 'certain';

/** Tags the annotation of a caveat that has `isLenient`. */
export const LENIENT = 'lenient';

/** A refusal raises no doubt here, because the step or the program that gets it is judged. */
export function doubtOfCaveat({
  isMinor,
  isRefused,
  isProperty,
}: NotModelled): 'property' | 'behaviour' | undefined {
  if (isMinor || isRefused) return undefined;
  return isProperty ? 'property' : 'behaviour';
}

/** The words of an annotation that follow the caveat's program. */
export function qualifiersOf(caveat: Caveat): string[] {
  if ('bug' in caveat) return caveat.isPossible ? [] : [CERTAIN_BUG];
  return [caveat.isLenient ? LENIENT : '', doubtOfCaveat(caveat) ?? ''];
}

export function describeCaveat(caveat: Caveat): readonly [string, string, Text] {
  if ('notModelled' in caveat) {
    const { notModelled: name, what } = caveat;
    return ['not-modelled', english(name), msg`[not-modelled] ${name} is not modelled: ${what}`];
  }
  const { bug, release, what, isPossible } = caveat;
  return [
    'known-bug',
    bug,
    isPossible
      ? msg`[can-fail] ${release} can fail here (${bug}): ${what}`
      : msg`[would-fail] ${release} would fail here (${bug}): ${what}`,
  ];
}

/** Part of every error message about an unmodelled feature. A step that expects such an error must match this text. */
export const NOT_MODELLED = 'not modelled';

const REFUSED_EXIT_CODE = 2;

interface RefusingSystem {
  caveat(caveat: Caveat): void;
  fail(code: number, text: string): number;
}

/**
 * Records that the simulated `tool` rejected a feature of the real software that is not modelled.
 * @param harm the disruptive command that was not carried out
 * @returns the message, for an exception, a response or standard error
 */
export function recordRefusal(
  sys: Pick<RefusingSystem, 'caveat'>,
  tool: string,
  feature: string,
  hint?: string,
  harm?: string,
): string {
  const name = feature.includes(' ')
    ? msg`[feature-of-tool] ${tool} (${feature})`
    : `${tool} ${feature}`;
  const what = msg`[refused] it was refused`;
  sys.caveat({ notModelled: name, what, isRefused: true, ...(harm && { harm }) });
  return `${tool}: ${NOT_MODELLED}: ${feature}${hint === undefined ? '' : `; ${hint}`}`;
}

/** Rejects an unmodelled feature: records the caveat and prints the error. @returns the exit code */
export function refuse(sys: RefusingSystem, tool: string, feature: string, hint?: string): number {
  return sys.fail(REFUSED_EXIT_CODE, recordRefusal(sys, tool, feature, hint));
}
