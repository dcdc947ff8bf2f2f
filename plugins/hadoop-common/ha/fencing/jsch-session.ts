/** `com.jcraft.jsch.Session`: the ssh client library of Hadoop, with its own error messages. */

import type { System } from '../../../../core/plugin/index.ts';
import { ERRNO_TEXT, SystemError } from '../../../../core/plugin/index.ts';
import { JavaException } from '../../../../core/stdlib/java/index.ts';
import {
  decodeJson,
  type ExecRequest,
  type ExitReply,
  loginWith,
  readPrivateKey,
  resolvePath,
  SshChannel,
  SshFailure,
  type SshKey,
} from '../../../linux/api.ts';
import type { LinePump } from '../../log/line-pump.ts';

export interface SshLogin {
  readonly user: string;
  readonly host: string;
  readonly port: number;
  readonly timeoutMs: number;
  readonly timeoutKey: string;
  readonly keys: readonly SshKey[];
}

/** Reads a private key. Like JSch 0.1.55, accepts only PEM, not the newer OpenSSH format. @throws JavaException */
export function readIdentity(sys: System, path: string): SshKey {
  try {
    const key = readPrivateKey(sys, resolvePath(sys.cwd, path));
    if (key?.format === 'PEM') return key;
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    throw jschException(`java.io.FileNotFoundException: ${path} (${ERRNO_TEXT[error.code]})`);
  }
  // The odd suffix imitates JSch, which prints the key's byte array with Java's default `toString`.
  throw jschException('invalid privatekey: [B@5f2050f6');
}

export class JSchSession {
  private constructor(
    private readonly channel: SshChannel,
    private readonly user: string,
  ) {}

  /** @throws JavaException JSchException */
  static async connect(sys: System, login: SshLogin): Promise<JSchSession> {
    return throwingJSch(async () => {
      const channel = await SshChannel.open(sys, login);
      const usable = login.keys.filter(({ type }) => type !== 'ssh-rsa' || channel.offers('sha1'));
      const open = usable.filter(({ passphrase }) => passphrase === '');
      if (await channel.logIn(loginWith(login.user, open)))
        return new JSchSession(channel, login.user);
      channel.close();
      throw jschException(open.length < usable.length ? 'USERAUTH fail' : 'Auth fail');
    });
  }

  /** Returns the exit code of a command; -1 after a signal. @throws JavaException JSchException */
  execute(command: string, out: LinePump, err: LinePump): Promise<number> {
    const request: ExecRequest = { user: this.user, command, stdin: '' };
    this.channel.send('x', JSON.stringify(request));

    return throwingJSch(async () => {
      for (;;) {
        const frame = await this.channel.receive();
        if (frame.kind === 'o') out.collect(frame.payload);
        else if (frame.kind === 'e') err.collect(frame.payload);
        else {
          out.end();
          err.end();
          const { code, signalled } = decodeJson<ExitReply>(frame);
          return signalled || code === undefined ? -1 : code;
        }
      }
    });
  }

  disconnect(): void {
    this.channel.close();
  }
}

/** Connection errors of ssh and the matching messages of JSch. */
const CAUSES: readonly (readonly [ending: string, jsch: string])[] = [
  ['Connection refused', 'java.net.ConnectException: Connection refused (Connection refused)'],
  ['No route to host', 'java.net.NoRouteToHostException: No route to host (Host unreachable)'],
  ['timed out', 'timeout: socket is not established'],
];

/** Why a connection failed, without Java's wrapping: `No route to host`. */
export function plainCause({ message }: JavaException): string {
  return CAUSES.find(([, jsch]) => jsch === message)?.[0] ?? message;
}

async function throwingJSch<T>(task: () => Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (error) {
    if (!(error instanceof SshFailure)) throw error;
    const { message } = error;
    const known = CAUSES.find(([ending]) => message.endsWith(ending));
    throw jschException(known?.[1] ?? message);
  }
}

function jschException(message: string): JavaException {
  return new JavaException('com.jcraft.jsch.JSchException', message);
}
