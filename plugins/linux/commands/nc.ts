/** nc: checks whether a TCP port of a host is open (`-z`), or exchanges data with it. */

import { command } from '../lib/command.ts';
import { parseOptions } from '../lib/options.ts';
import { type Connection, ERRNO_TEXT, type System } from '../lib/system.ts';

export const nc = command({
  name: 'nc',
  summary: 'Tests a TCP port, or sends data to it',
  usage: 'nc [-z] [-v] [-w SECONDS] [-q SECONDS] HOST PORT',
  async main(sys, args) {
    const options = parseOptions(args, { flags: 'zvN', values: 'wq' });
    const [host, port] = options.operands;
    if (host === undefined || port === undefined) {
      sys.stderr.write('usage: nc -z [-v] [-w timeout] [destination] [port]\n');
      return 1;
    }
    const seconds = options.value('w');
    if (!/^\d+$/.test(port)) return sys.fail(1, `nc: port number invalid: ${port}`);
    if (Number(port) < 1 || Number(port) > 65_535)
      return sys.fail(1, `nc: port number too ${Number(port) < 1 ? 'small' : 'large'}: ${port}`);
    const quitMs = Number(options.value('q') ?? -1) * 1_000;
    const reached = {
      host,
      port: Number(port),
      timeoutMs: seconds && Number(seconds) * 1_000,
      quitMs,
    };
    const failure = await (options.has('z') ? failureOf : talk)(sys, reached);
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

interface Reached {
  readonly host: string;
  readonly port: number;
  /** For the connection, and for each silence. */
  readonly timeoutMs: number | '' | undefined;
  /** The wait after the end of the input; negative: no limit. */
  readonly quitMs: number;
}

/** @returns the error, or undefined if the port is open */
function failureOf(sys: System, { host, port, timeoutMs }: Reached): Promise<string | undefined> {
  return sys.promise((resolve) => {
    const connection = sys.net.connect(host, port, timeoutMs ? { timeoutMs } : {});
    connection.onOpen = () => {
      connection.close();
      resolve(undefined);
    };
    connection.onError = ({ code }) => resolve(ERRNO_TEXT[code]);
  });
}

/** Sends standard input and prints the received data until the other side closes. */
function talk(
  sys: System,
  { host, port, timeoutMs, quitMs }: Reached,
): Promise<string | undefined> {
  return sys.promise((resolve) => {
    const connection = sys.net.connect(host, port, timeoutMs ? { timeoutMs } : {});
    const end = () => {
      connection.close();
      resolve(undefined);
    };
    let silence: { cancel(): void } | undefined;
    const heard = () => {
      silence?.cancel();
      if (timeoutMs) silence = sys.timer(timeoutMs, end);
    };
    connection.onOpen = () => {
      heard();
      // With -q 0, an answer that comes at once is still read.
      void send(sys, connection).then(() => quitMs >= 0 && sys.timer(Math.max(quitMs, 10), end));
    };
    connection.onData = (bytes) => {
      heard();
      sys.stdout.write(bytes);
    };
    connection.onEnd = end;
    connection.onError = ({ code }) => resolve(ERRNO_TEXT[code]);
  });
}

/** The end of standard input does not close the connection: a reply may still follow. */
async function send(sys: System, connection: Connection): Promise<void> {
  if (!sys.stdin.interactive) {
    const bytes = await sys.stdin.readAll();
    if (connection.state === 'open') connection.write(bytes);
    return;
  }
  for (;;) {
    const line = await sys.stdin.readLine();
    if (line === undefined || connection.state !== 'open') return;
    connection.write(new TextEncoder().encode(`${line}\n`));
  }
}
