/**
 * Validates the configured numeric keys that a real daemon parses at start-up, including keys that
 * Quorate reads later or never. Records a caveat for a value that the real daemon might reject.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { JAVA, JavaException } from '../../../core/stdlib/java/index.ts';
import type { HadoopProcess } from '../daemon/hadoop-process.ts';
import { readFloat, readLong } from './values.ts';

/** A test for the valid values of a key, and the daemon's error for an invalid one. */
export type NumberConstraint = readonly [
  isGood: (value: number) => boolean,
  say: (name: string, value: string) => string,
  javaClass?: string,
];

export interface NumberChecks {
  /** The keys that the daemon reads when it starts. */
  readonly keys: RegExp;
  /** Those of `keys` that the real daemon may never read, so that a unit which its release rejects is harmless. */
  readonly possiblyUnread?: RegExp;
  readonly ranges?: Readonly<Record<string, NumberConstraint>>;
}

export const isPositive = (value: number): boolean => value > 0;
export const isNotNegative = (value: number): boolean => value >= 0;

/** A handler count must be positive, because the RPC call queue is created with 100 slots per handler. */
export const HANDLER_COUNT: NumberConstraint = [
  isPositive,
  () => 'java.util.concurrent.LinkedBlockingQueue could not be constructed.',
  'java.lang.RuntimeException',
];

const NUMBER_KINDS = ['number', 'float', 'time', 'size'];
const PLAIN_NUMBER = /^-?\d+(\.\d+)?f?$/;
/** Anything that one of Hadoop's parsers accepts: numbers with an optional unit of time or size, or a list. */
const SOME_NUMBER = /^([+-]?[\d.]+(e-?\d+)?([kmgtpefdsh]|[mun]s)?\s*(,\s*|$))+$/i;
/** Keys for which 0 or -1 commonly means "off" or "do not wait". */
const SWITCHES =
  /safemode|accesstime|tail-edits|log-roll|retries|reserved|fs-limits|\.wait\.|-wait|sleep|ttl|port$|majorcompaction|cache\.size|max-completed|max\.exclude|slop/;

/** @throws JavaException for the first number that the daemon refuses */
export function checkNumbers(
  { conf, sys }: Pick<HadoopProcess, 'conf' | 'sys'>,
  { keys, possiblyUnread, ranges = {} }: NumberChecks,
): void {
  for (const [name] of conf.written()) {
    if (!keys.test(name)) continue;
    if (!possiblyUnread?.test(name)) conf.checkUnit(name);

    const { declared, usual = '' } = conf.about(name);
    const isDeclared = declared !== undefined && NUMBER_KINDS.includes(declared.kind);
    const range = ranges[name];
    if (!isDeclared && !range && !PLAIN_NUMBER.test(usual)) continue;

    const text = conf.get(name)?.trim() ?? '';
    const value = isDeclared ? Number(declared.parse(text)) : numberIn(text);

    if (range) {
      const [isGood, say, javaClass = JAVA.illegalArgument] = range;
      if (!isGood(value)) throw new JavaException(javaClass, say(name, text));
    } else if (value <= 0 && Number.parseFloat(usual) > 0 && !isSwitchedOff(name, value)) {
      const what = msg`[real-daemon-may-refuse] the real daemon may reject this value, or malfunction with it`;
      sys.caveat({ notModelled: `${name}=${text}`, what, isProperty: true });
    }
  }
}

function isSwitchedOff(name: string, value: number): boolean {
  return SWITCHES.test(name) || (value === 0 && /timeout/i.test(name));
}

/** Parses the value of a key whose type is unknown. @throws JavaException if no parser accepts it */
function numberIn(text: string): number {
  if (/^0x/i.test(text)) return readLong(text);
  return SOME_NUMBER.test(text) ? Number.parseFloat(text) : readFloat(text);
}
