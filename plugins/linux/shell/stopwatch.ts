/** The keyword `time`. Programs take no CPU time here, so that `user` and `sys` are 0. */

import type { Pipeline } from './ast.ts';
import type { Shell } from './shell.ts';

const FORMATS = {
  usual: '\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS',
  posix: 'real %2R\nuser %2U\nsys %2S',
};

/** Starts to measure. @returns a function that tells the time since then */
export function stopwatch(
  { sys, variables }: Shell,
  kind: NonNullable<Pipeline['timed']>,
): () => string {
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

/** `61.250`, or `1m1.250s` if it is long. The rest is cut off, as bash does. */
function secondsText(ms: number, digits: number, isLong: boolean): string {
  const whole = Math.floor(ms / 1_000);
  const rest = String(Math.floor(ms) % 1_000)
    .padStart(3, '0')
    .slice(0, digits);
  const fraction = rest === '' ? '' : `.${rest}`;
  return isLong ? `${Math.floor(whole / 60)}m${whole % 60}${fraction}s` : `${whole}${fraction}`;
}
