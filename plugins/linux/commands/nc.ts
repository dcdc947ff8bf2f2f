/** nc: checks whether a TCP port of a host is open (`-z`), or exchanges data with it. */

import {
  type Connection,
  ERRNO_TEXT,
  type System,
  type Timer,
} from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { CommandError } from '../lib/errors.ts';
import { integer } from '../lib/numbers.ts';

const MAX_SECONDS = 2_147_483;

/** A peer that has not closed after this time may be waiting for the end of the input. */
const HALF_CLOSE_MATTERS_MS = 1_000;

/** ZooKeeper's four-letter words that only read. What any other request does, only the server knows. */
const KNOWN_QUERY = /^(conf|cons|dirs|dump|envi|isro|mntr|ruok|srvr|stat|wch[cps])?\s*$/;

const numberOf = (what: string, min: number, max: number) =>
  integer((text, why) => new CommandError(`${what} ${why}: ${text}`), min, max);

export const nc = command({
  name: 'nc',
  summary: 'Tests a TCP port, or sends data to it',
  usage: 'nc [-z] [-v] [-w SECONDS] [-q SECONDS] HOST PORT',
  options: {
    flags: 'zvN',
    numbers: {
      w: numberOf('timeout', 0, MAX_SECONDS),
      q: numberOf('quit timer', -Infinity, MAX_SECONDS),
    },
  },
  async main(sys, options) {
    const [host, port] = options.operands;
    if (host === undefined || port === undefined) {
      return sys.fail(1, 'usage: nc -z [-v] [-w timeout] [destination] [port]');
    }

    const number = numberOf('port number', 1, 65_535)(port);
    const timeoutMs = (options.number('w') ?? 0) * 1_000;
    const quitMs = (options.number('q') ?? -1) * 1_000;

    if (options.has('N') && !options.has('z')) {
      const what = msg`[no-half-close] the peer does not see the end of the input`;
      sys.timer(HALF_CLOSE_MATTERS_MS, () => sys.caveat({ notModelled: 'nc -N', what }));
    }

    const failure = await sys.promise<string | undefined>((resolve) => {
      const connection = sys.net.connect(host, number, timeoutMs ? { timeoutMs } : {});

      const close = () => {
        connection.close();
        resolve(undefined);
      };

      connection.onError = ({ code }) => resolve(ERRNO_TEXT[code]);
      if (options.has('z')) connection.onOpen = close;
      else exchangeData(sys, connection, { idleMs: timeoutMs, quitMs }, close);
    });
    if (failure === undefined) {
      if (options.has('v')) {
        sys.stderr.write(`Connection to ${host} ${port} port [tcp/*] succeeded!\n`);
      }
      return 0;
    }

    if (failure === ERRNO_TEXT.ENOTFOUND) {
      sys.stderr.write(`nc: getaddrinfo for host "${host}" port ${port}: ${failure}\n`);
    } else if (options.has('v')) {
      sys.stderr.write(`nc: connect to ${host} port ${port} (tcp) failed: ${failure}\n`);
    }
    return 1;
  },
});

/**
 * Sends standard input and prints the received data. Calls `close` when the peer has closed, after
 * `idleMs` without data (0: never), or `quitMs` after the end of the input (negative: never).
 */
function exchangeData(
  sys: System,
  connection: Connection,
  { idleMs, quitMs }: { readonly idleMs: number; readonly quitMs: number },
  close: () => void,
): void {
  let idleTimer: Timer | undefined;
  const restartIdleTimer = () => {
    idleTimer?.cancel();
    if (idleMs) idleTimer = sys.timer(idleMs, close);
  };

  connection.onOpen = () => {
    restartIdleTimer();
    // Waits at least 10 ms, so that an immediate reply is still read with -q 0.
    void send(sys, connection).then(() => quitMs >= 0 && sys.timer(Math.max(quitMs, 10), close));
  };
  connection.onData = (bytes) => {
    restartIdleTimer();
    sys.stdout.write(bytes);
  };
  connection.onEnd = close;
}

/** Sends standard input. Leaves the connection open at EOF, since a reply may still follow. */
async function send(sys: System, connection: Connection): Promise<void> {
  if (!sys.stdin.interactive) {
    const bytes = await sys.stdin.readAll();
    if (!KNOWN_QUERY.test(new TextDecoder().decode(bytes))) sys.reportChange?.();
    if (connection.state === 'open') connection.write(bytes);
    return;
  }
  sys.reportChange?.();
  for (;;) {
    const line = await sys.stdin.readLine();
    if (line === undefined || connection.state !== 'open') return;
    connection.write(new TextEncoder().encode(`${line}\n`));
  }
}
