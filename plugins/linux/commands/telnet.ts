/** telnet: talks to a TCP port line by line. It negotiates no options, and its only command is `quit`. */

import { type Connection, ERRNO_TEXT, type System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { tryResolve } from '../lib/network.ts';

/** How long to wait for a reply before reading the next line, since virtual time stops while the user types. */
const ANSWER_MS = 200;
/** The escape character Ctrl-], and its printed form `^]`, which tutorials use. */
const ESCAPES = ['\x1d', '^]'];

export const telnet = command({
  name: 'telnet',
  summary: 'Tests a TCP port, or sends lines to it',
  usage: 'telnet HOST [PORT]',
  options: { flags: '4' },
  main(sys, { operands }) {
    const [host, port = '23'] = operands;
    if (host === undefined) throw new NotModelled('the command mode');

    const unknown = (why: string) => sys.fail(1, `Server lookup failure:  ${host}:${port}, ${why}`);
    if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535) {
      return unknown('Servname not supported for ai_socktype');
    }

    const address = tryResolve(sys, host);
    if (address === undefined) return unknown(ERRNO_TEXT.ENOTFOUND);

    sys.print(`Trying ${address}...`);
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
        connection.onData = (bytes) => sys.stdout.write(shown(bytes));
        connection.onEnd = end;
        connection.onError = end;
        void typeLines(sys, connection).then((how) => {
          if (how === 'input ended') end();
          else if (how === 'quit') {
            connection.close();
            sys.print('Connection closed.');
            resolve(0);
          }
        });
      };
    });
  },
});

/** Converts the simulated sshd's binary greeting frame to the text banner that OpenSSH sends. */
function shown(bytes: Uint8Array): Uint8Array | string {
  const greeting = /^h.{4}(SSH-2\.0-\S+)/s.exec(new TextDecoder().decode(bytes))?.[1];
  return greeting === undefined ? bytes : `${greeting}\r\n`;
}

/** Sends input lines. Unlike `nc`, telnet exits at EOF, so `echo ruok | telnet …` shows no reply. */
async function typeLines(sys: System, connection: Connection) {
  const read = async () => {
    if (sys.stdin.interactive) await sys.sleep(ANSWER_MS);
    return connection.state === 'open' ? sys.stdin.readLine() : undefined;
  };

  for (let line = await read(); connection.state === 'open'; line = await read()) {
    if (line === undefined) return 'input ended';
    if (ESCAPES.includes(line.trim())) {
      sys.stdout.write('\ntelnet> ');
      const word = (await sys.stdin.readLine())?.trim() ?? 'quit';
      if (/^(q|quit|c|close)$/.test(word)) return 'quit';
      if (word !== '') sys.print('?Invalid command');
    } else connection.write(new TextEncoder().encode(`${line}\r\n`));
  }

  return 'closed';
}
