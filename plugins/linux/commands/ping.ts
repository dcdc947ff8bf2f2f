/**
 * ping: whether a host replies, and how fast. The simulated network has no ICMP, so this times a TCP
 * handshake with the ssh port. A refused connection counts as a reply.
 */

import { ERRNO_TEXT, type System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { CommandError, NotModelled } from '../lib/errors.ts';
import { ignoreKeyboard } from '../lib/keyboard.ts';
import { tryResolve } from '../lib/network.ts';
import { duration, integer } from '../lib/numbers.ts';

const SSH_PORT = 22;
const BYTES = 56;

type Answer = { readonly ms: number } | 'silence' | 'unreachable';

/** The real ping only warns about a time that is no number, and goes on with the digits at its start. */
const seconds = (what: string) =>
  duration(
    (text, why) =>
      why === 'invalid'
        ? new NotModelled(`the ${what} '${text}'`)
        : new CommandError(`bad ${what}: ${text}`, 2),
    '',
    2_147_483,
  );

export const ping = command({
  name: 'ping',
  summary: 'Tests whether a host is reachable',
  usage: 'ping [-q] [-c COUNT] [-i SECONDS] [-W SECONDS] HOST',
  options: {
    flags: 'qn4',
    numbers: {
      c: integer((text) => new CommandError(`invalid argument: '${text}'`), 1),
      i: seconds('timing interval'),
      W: seconds('linger time'),
    },
    usageCode: 2,
  },
  async main(sys, options) {
    const [host] = options.operands;
    if (host === undefined) throw new CommandError('usage error: Destination address required');

    const count = options.number('c') ?? Number.POSITIVE_INFINITY;
    const address = tryResolve(sys, host);
    if (address === undefined) return sys.fail(2, `ping: ${host}: ${ERRNO_TEXT.ENOTFOUND}`);

    const name = host === address ? address : `${host} (${address})`;
    sys.print(`PING ${host} (${address}) ${BYTES}(${BYTES + 28}) bytes of data.`);
    const times: number[] = [];
    const begun = sys.clock.monotonic();

    let sent = 0;
    const end = () => printSummary(sys, host, sent, times, sys.clock.monotonic() - begun);
    sys.onSignal('INT', () => sys.exit(end()));
    if (count === Number.POSITIVE_INFINITY) void ignoreKeyboard(sys);

    while (sent < count) {
      sent++;
      const asked = sys.clock.monotonic();
      const answer = await ask(sys, host, options.number('W') ?? 1_000);
      if (typeof answer === 'object') {
        times.push(answer.ms);
        const reply = `${BYTES + 8} bytes from ${name}: icmp_seq=${sent} ttl=64`;
        if (!options.has('q')) sys.print(`${reply} time=${millis(answer.ms)} ms`);
      } else if (answer === 'unreachable') {
        sys.print(`From ${sys.host.address} icmp_seq=${sent} Destination Host Unreachable`);
      }

      const next = asked + (options.number('i') ?? 1_000) - sys.clock.monotonic();
      if (sent < count) await sys.sleep(Math.max(0, next));
    }

    return end();
  },
});

function ask(sys: System, host: string, timeoutMs: number): Promise<Answer> {
  const begun = sys.clock.monotonic();
  return sys.promise((resolve) => {
    const answered = () => resolve({ ms: sys.clock.monotonic() - begun });
    const connection = sys.net.connect(host, SSH_PORT, { timeoutMs });
    connection.onOpen = () => {
      connection.close();
      answered();
    };
    connection.onError = ({ code }) => {
      if (code === 'ECONNREFUSED') answered();
      else resolve(code === 'EHOSTUNREACH' ? 'unreachable' : 'silence');
    };
  });
}

/** @returns the exit code: 1 if there was no reply */
function printSummary(sys: System, host: string, sent: number, times: number[], tookMs: number) {
  const lost = sent === 0 ? 0 : Math.round((100 * (sent - times.length)) / sent);
  const parts = [`${sent} packets transmitted`, `${times.length} received`, `${lost}% packet loss`];
  sys.print(`\n--- ${host} ping statistics ---`);
  sys.print(`${parts.join(', ')}, time ${Math.round(tookMs)}ms`);
  if (times.length === 0) return 1;
  const mean = times.reduce((sum, time) => sum + time, 0) / times.length;
  const spread = Math.sqrt(times.reduce((sum, time) => sum + (time - mean) ** 2, 0) / times.length);
  const figures = [Math.min(...times), mean, Math.max(...times), spread];
  sys.print(`rtt min/avg/max/mdev = ${figures.map((figure) => figure.toFixed(3)).join('/')} ms`);
  return 0;
}

/** Three significant digits, as ping prints them: `0.512`, `1.05`, `12.3`, `204`. */
function millis(ms: number): string {
  const decimals = [100, 10, 1].filter((limit) => ms < limit).length;
  return ms.toFixed(decimals);
}
