/** The client side of a connection to sshd, for `ssh` and `scp`, with ssh's error messages. */

import {
  type Connection,
  ERRNO_TEXT,
  type System,
  type SystemError,
} from '../../../core/plugin/index.ts';
import { msg, reportGap, reportMissingRemotely } from '../../../core/plugin/internal.ts';
import {
  decodeJson,
  type ExecRequest,
  type ExitReply,
  encodeFrame,
  type FileReply,
  type Frame,
  type FrameKind,
  FrameReader,
  type Login,
  sessionName,
} from './frames.ts';
import { INSTALLED_KEY } from './keys.ts';

/** The connection failed or was lost. ssh prints the message and exits with 255. */
export class SshFailure extends Error {
  override readonly name = 'SshFailure';
}

export interface Destination {
  readonly user: string;
  readonly host: string;
  readonly port: number;
  /** `ConnectTimeout`, for the connection and the greeting together. */
  readonly timeoutMs: number | undefined;
  /** The key that sets `timeoutMs`, if the client is not OpenSSH. */
  readonly timeoutKey?: string;
}

/** Parses `user@host`. The user defaults to the caller. */
export function parseDestination(sys: System, text: string): Pick<Destination, 'user' | 'host'> {
  const at = text.lastIndexOf('@');
  return at < 0
    ? { user: sys.user, host: text }
    : { user: text.slice(0, at), host: text.slice(at + 1) };
}

export function loginWith(user: string, keys: readonly { readonly id: string }[]): Login {
  const isUsual = keys.length === 1 && keys[0]?.id === INSTALLED_KEY.id;
  return isUsual ? { user } : { user, keys: keys.map(({ id }) => id) };
}

export class SshChannel {
  /** As in the last {@link ExitReply}. */
  wantedCommands = false;
  private readonly frames: Frame[] = [];
  /** After a refused login: whether the user exists, in which case a password may still work. */
  mayRetry = false;
  private greeting: readonly string[] = [];
  private failure: SshFailure | undefined;
  private wake: (() => void) | undefined;

  private constructor(
    private readonly sys: System,
    private readonly connection: Connection,
  ) {}

  /** Connects and waits for the greeting. @throws SshFailure */
  static async open(sys: System, destination: Destination): Promise<SshChannel> {
    const { host, port, timeoutMs, timeoutKey = 'ConnectTimeout' } = destination;
    const limit = timeoutMs === undefined ? {} : { timeoutMs, timeoutKey };
    const connection = sys.net.connect(host, port, limit);
    const channel = new SshChannel(sys, connection);
    const reader = new FrameReader();

    let isOpen = false;
    connection.onOpen = () => {
      isOpen = true;
    };
    connection.onData = (bytes) => {
      channel.frames.push(...reader.push(bytes));
      channel.wake?.();
    };

    connection.onEnd = () => channel.fail(`Connection to ${host} closed by remote host.`);
    connection.onError = (error) => {
      const lost = `Read from remote host ${host}: ${ERRNO_TEXT[error.code]}`;
      channel.fail(isOpen ? lost : connectFailure(host, port, error));
    };

    const origin = {
      label: 'no answer from sshd',
      description: msg`[awaits-sshd] sshd`,
      key: timeoutKey,
      awaits: connection,
    };

    const timeOut = () => channel.timeOut(port);
    const timer = timeoutMs === undefined ? undefined : sys.timer(timeoutMs, timeOut, origin);
    try {
      channel.greeting = new TextDecoder().decode((await channel.receive()).payload).split(' ');
    } finally {
      timer?.cancel();
    }
    return channel;
  }

  /**
   * Runs a command and passes its output on. Undefined if the login is refused. @throws SshFailure
   * @param hasTerminal a remote terminal merges both streams, and ends lines with CR LF
   */
  async run(request: ExecRequest, hasTerminal = false): Promise<number | undefined> {
    reportGap(this.sys, { kind: 'session', session: sessionName(this.connection.local) });
    this.send('x', JSON.stringify(request));

    for (;;) {
      const frame = await this.receive();
      if (frame.kind === 'q') {
        const {
          code,
          signalled,
          mayRetry = false,
          missing = [],
          wantedCommands = false,
        } = decodeJson<ExitReply>(frame);
        this.wantedCommands = wantedCommands;
        for (const name of missing) reportMissingRemotely(this.sys, name);
        this.mayRetry = mayRetry;
        return signalled ? 255 : code;
      }

      if (hasTerminal)
        this.sys.stdout.write(new TextDecoder().decode(frame.payload).replaceAll('\n', '\r\n'));
      else this.sys[frame.kind === 'o' ? 'stdout' : 'stderr'].write(frame.payload);
    }
  }

  /** Whether the server accepts a method. `sha1` means RSA signatures with SHA-1. */
  offers(what: 'publickey' | 'password' | 'sha1'): boolean {
    return !this.greeting.includes(`no-${what}`);
  }

  /** Logs in without a command. @returns whether the server accepts it. @throws SshFailure */
  async logIn(login: Login): Promise<boolean> {
    this.send('f', JSON.stringify({ op: 'login', ...login }));
    const { error, mayRetry = false } = decodeJson<FileReply>(await this.receive());
    this.mayRetry = mayRetry;
    return error === undefined;
  }

  send(kind: FrameKind, payload: Uint8Array | string): void {
    this.connection.write(encodeFrame(kind, payload));
  }

  /** Receives the next frame. @throws SshFailure if the connection is lost */
  async receive(): Promise<Frame> {
    while (this.frames.length === 0) {
      if (this.failure) throw this.failure;
      await this.sys.promise<void>((resolve) => {
        this.wake = () => resolve();
      });
    }
    return this.frames.shift()!;
  }

  close(): void {
    this.connection.close();
  }

  private timeOut(port: number): void {
    this.connection.close();
    const address = this.connection.remote.address;
    this.fail(
      `Connection timed out during banner exchange\nConnection to ${address} port ${port} timed out`,
    );
  }

  private fail(message: string): void {
    this.failure ??= new SshFailure(message);
    this.wake?.();
  }
}

function connectFailure(host: string, port: number, error: SystemError): string {
  const reason = ERRNO_TEXT[error.code];
  if (error.code === 'ENOTFOUND') return `ssh: Could not resolve hostname ${host}: ${reason}`;
  return `ssh: connect to host ${host} port ${port}: ${reason}`;
}
