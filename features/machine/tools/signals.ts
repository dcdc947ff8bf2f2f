/** The signals of Linux, as Docker names them. */

import { constants } from 'node:os';

const FIRST_REAL_TIME_SIGNAL = 34;

/** Reads `SIGINT`, `int`, `2` or `SIGRTMIN+3`. */
export function signalNumber(text = ''): number | undefined {
  const name = text.toUpperCase().replace(/^SIG/, '');
  if (/^[1-9]\d?$/.test(name)) return Number(name);

  const realTime = /^RTMIN(?:\+(\d\d?))?$/.exec(name);
  if (realTime) return FIRST_REAL_TIME_SIGNAL + Number(realTime[1] ?? 0);
  return constants.signals[`SIG${name}` as NodeJS.Signals];
}
