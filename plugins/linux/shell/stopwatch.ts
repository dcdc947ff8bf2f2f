/** The keyword `time`. Programs take no CPU time here, so `user` and `sys` are 0. */

import type { Shell } from './shell.ts';

const FORMATS = {
  usual: '\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS',
  posix: 'real %2R\nuser %2U\nsys %2S',
};

/** Starts a stopwatch. @returns a function that formats the elapsed time */
export function stopwatch({ sys, variables }: Shell, kind: keyof typeof FORMATS): () => string {
  const startedMs = sys.clock.monotonic();
  return () => {
    const realMs = sys.clock.monotonic() - startedMs;
    const format = (kind === 'usual' && variables.get('TIMEFORMAT')) || FORMATS[kind];
    const text = format.replace(/%(\d?)(l?)([RUSP%])/g, (_, digits, long, letter: string) => {
      if (letter === '%') return '%';
      const ms = letter === 'R' ? realMs : 0;
      return secondsText(ms, Math.min(3, Number(digits || 3)), long !== '');
    });
    return `${text}\n`;
  };
}

/** `61.250`, or `1m1.250s` if `isLong`. Further digits are truncated, as in bash. */
function secondsText(ms: number, digits: number, isLong: boolean): string {
  const whole = Math.floor(ms / 1_000);
  const rest = String(Math.floor(ms) % 1_000)
    .padStart(3, '0')
    .slice(0, digits);
  const fraction = rest === '' ? '' : `.${rest}`;
  return isLong ? `${Math.floor(whole / 60)}m${whole % 60}${fraction}s` : `${whole}${fraction}`;
}
