/** reboot, poweroff, halt and shutdown, as systemd has them. They only ask: the timeline takes the host down. */

import { formatTime, type System } from '../../../core/plugin/index.ts';
import { type Command, command } from '../lib/command.ts';
import { BareError } from '../lib/errors.ts';
import { traceOf } from '../trace.ts';

type PowerAction = 'reboot' | 'poweroff' | 'halt';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** The methods of logind, which its refusals name. */
const METHODS: Readonly<Record<PowerAction, string>> = {
  reboot: 'Reboot',
  poweroff: 'PowerOff',
  halt: 'Halt',
};

export function isPowerAction(word: string): word is PowerAction {
  return Object.hasOwn(METHODS, word);
}

/** @throws BareError for any user but root */
export function askForShutdown(sys: System, action: PowerAction, ms = 0, force = false): void {
  if (sys.user !== 'root') throw new BareError(`Call to ${METHODS[action]} failed: Access denied`);
  traceOf(sys).observe('shutdown-asked', {
    action: action === 'halt' ? 'poweroff' : action,
    ms,
    force,
  });
}

function powerCommand(name: PowerAction, summary: string): Command {
  return command({
    name,
    summary,
    usage: `${name} [-f] [-p] [--reboot]`,
    options: {
      flags: 'fpdhi',
      long: { force: 'f', poweroff: 'p', reboot: 'R', 'no-wtmp': 'd', 'no-wall': 'd' },
    },
    main(sys, options) {
      // `reboot` passes one word, often `now`, on to the kernel.
      if (options.operands.length > (name === 'reboot' ? 1 : 0))
        throw new BareError('Too many arguments.');
      askForShutdown(sys, options.has('R') ? 'reboot' : name, 0, options.has('f'));
      return options.has('f') ? sys.forever() : 0;
    },
  });
}

export const reboot = powerCommand(
  'reboot',
  'Reboots the host, like the `reboot` fault; with `-f`, daemons are not stopped first',
);
export const poweroff = powerCommand('poweroff', 'Shuts down the host until `heal: all`');
export const halt = powerCommand('halt', 'Shuts down the host, like poweroff');

export const shutdown = command({
  name: 'shutdown',
  summary: 'Shuts down or reboots the host, after one minute by default',
  usage: 'shutdown [-r | -h | -P | -H] [now | +MINUTES | HH:MM] [MESSAGE...] | -c',
  options: {
    flags: 'rhPHcafF',
    values: 't',
    long: { reboot: 'r', poweroff: 'P', halt: 'H', 'no-wall': 'a' },
  },
  main(sys, options) {
    if (options.has('c')) {
      if (sys.user === 'root')
        traceOf(sys).observe('shutdown-asked', { action: 'cancel', ms: 0, force: false });
      return;
    }

    const [time = '+1'] = options.operands;
    const nowMs = sys.clock.wall();
    const delayMs = delayMsOf(time, nowMs);
    const isReboot = options.has('r') && !options.has('h', 'P', 'H');
    askForShutdown(sys, isReboot ? 'reboot' : 'poweroff', delayMs);
    if (delayMs === 0) return;

    const date = formatTime(nowMs + delayMs, '%a %Y-%m-%d %H:%M:%S %Z');
    const what = isReboot ? 'Reboot' : 'Shutdown';
    sys.stderr.write(`${what} scheduled for ${date}, use 'shutdown -c' to cancel.\n`);
  },
});

/** @throws BareError */
function delayMsOf(time: string, nowMs: number): number {
  if (time === 'now') return 0;
  if (/^\+?\d+$/.test(time)) return Number(time) * MINUTE_MS;
  const [, hours, minutes] = /^([01]?\d|2[0-3]):([0-5]?\d)$/.exec(time) ?? [];
  if (hours === undefined) throw new BareError(`Failed to parse time specification: ${time}`);
  const todayMs = (Number(hours) * 60 + Number(minutes)) * MINUTE_MS - (Math.floor(nowMs) % DAY_MS);
  return todayMs > 0 ? todayMs : todayMs + DAY_MS;
}
