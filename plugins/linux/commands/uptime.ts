/** uptime: how long the host has been running. The load is not modelled, and is 0. */

import { formatTime } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';

export const uptime = command({
  name: 'uptime',
  summary: 'Prints how long this host has been running',
  usage: 'uptime [-ps]',
  options: { flags: 'ps', long: { pretty: 'p', since: 's' } },
  main(sys, options) {
    const now = sys.clock.wall();
    const upMs = sys.clock.monotonic();
    const minutes = Math.floor(upMs / 60_000);
    if (options.has('s'))
      return sys.print(formatTime(Math.round((now - upMs) / 1_000) * 1_000, '%F %T'));
    if (options.has('p')) return sys.print(`up ${inWords(minutes)}`);
    const [days, hours, rest] = split(minutes);
    const day = days === 0 ? '' : `${days} ${days === 1 ? 'day' : 'days'}, `;
    const time = hours === 0 ? `${rest} min` : `${pad(hours, ' ')}:${pad(rest, '0')}`;
    const load = 'load average: 0.00, 0.00, 0.00';
    return sys.print(` ${formatTime(now, '%T')} up ${day}${time},  1 user,  ${load}`);
  },
});

function split(minutes: number): readonly [days: number, hours: number, minutes: number] {
  return [Math.floor(minutes / 1_440), Math.floor(minutes / 60) % 24, minutes % 60];
}

const pad = (value: number, fill: string): string => String(value).padStart(2, fill);

/** `1 day, 2 hours, 5 minutes` */
function inWords(minutes: number): string {
  const units = ['day', 'hour', 'minute'];
  const parts = split(minutes).flatMap((count, at) =>
    count === 0 ? [] : `${count} ${units[at]}${count === 1 ? '' : 's'}`,
  );
  return parts.length === 0 ? '0 minutes' : parts.join(', ');
}
