/** telnet: talks to a TCP port line by line. It negotiates nothing, and has no command mode. */

import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/not-modelled.ts';
import { parseOptions } from '../lib/options.ts';
import { type Connection, ERRNO_TEXT, type System, SystemError } from '../lib/system.ts';

export const telnet = command({
  name: 'telnet',
  summary: 'Tests a TCP port, or types lines to it',
  usage: 'telnet HOST [PORT]',
  main(sys, args) {
    const [host, port = '23'] = parseOptions(args, { flags: '4' }).operands;
    if (host === undefined) throw new NotModelled('the command mode');
    const unknown = (why: string) => sys.fail(1, `Server lookup failure:  ${host}:${port}, ${why}`);
    if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535) {
      return unknown('Servname not supported for ai_socktype');
    }
    try {
      sys.print(`Trying ${sys.net.resolve(host)}...`);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      return unknown(ERRNO_TEXT.ENOTFOUND);
    }
    return sys.promise<number>((resolve) => {
      const connection = sys.net.connect(host, Number(port));
      const end = () => {
        connection.close();
        resolve(sys.fail(0, 'Connection closed by foreign host.'));
      };
      connection.onError = ({ code }) =>
        resolve(sys.fail(1, `telnet: Unable to connect to remote host: ${ERRNO_TEXT[code]}`));
      connection.onOpen = () => {
        sys.print(`Connected to ${host}.\nEscape character is '^]'.`);
        connection.onData = (bytes) => sys.stdout.write(bytes);
        connection.onEnd = end;
        connection.onError = end;
        void typeLines(sys, connection, end);
      };
    });
  },
});

/** Unlike `nc`, telnet ends with its input: `echo ruok | telnet …` shows no answer. */
async function typeLines(sys: System, connection: Connection, end: () => void): Promise<void> {
  for (;;) {
    const line = await sys.stdin.readLine();
    if (connection.state !== 'open') return;
    if (line === undefined) return end();
    connection.write(new TextEncoder().encode(`${line}\r\n`));
  }
}
