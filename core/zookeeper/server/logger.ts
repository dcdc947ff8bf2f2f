/**
 * The server log, in the pattern of ZooKeeper's `logback.xml`: `%d{ISO8601} [myid:%X{myid}] - %-5p
 * [%t:%C{1}@%L] - %m%n`, without line numbers and stack traces. Only the messages that operators commonly search
 * for are logged.
 */

import { ERRNO_TEXT, type System, type SystemError } from '../../simulator/host/system.ts';
import { logDate } from '../../stdlib/java/index.ts';
import { TlsError } from '../tls/tls-error.ts';

export type LogLevel = 'INFO' | 'WARN' | 'ERROR';

/** Logging classes by package, abbreviated as in logback. Unlisted classes are in `o.a.z.s`. */
const PACKAGES: Readonly<Record<string, string>> = {
  'i.n.c': 'ChannelInitializer',
  'o.a.z': 'ClientCnxn ClientCnxnSocketNetty Login',
  'o.a.z.c': 'StaticHostProvider X509Util ZKTrustManager',
  'o.a.z.u': 'SecurityUtils ServiceUtils',
  'o.a.z.s.u': 'JvmPauseMonitor',
  'o.a.z.s.a':
    'EnsembleAuthenticationProvider SaslServerCallbackHandler X509AuthenticationProvider',
  'o.a.z.s.p': 'FileSnap FileTxnLog FileTxnSnapLog SnapStream',
  'o.a.z.s.q':
    'FastLeaderElection Follower FollowerZooKeeperServer Leader Learner LearnerHandler Observer ' +
    'QuorumCnxManager QuorumCnxManager$Listener$ListenerHandler QuorumPeer QuorumPeerConfig ' +
    'QuorumPeerMain ReadOnlyZooKeeperServer',
};

const PACKAGE_OF = new Map(
  Object.entries(PACKAGES).flatMap(([name, classes]) =>
    classes.split(' ').map((place) => [place, name] as const),
  ),
);

export class Logger {
  thread = 'main';

  constructor(
    private readonly sys: System,
    private readonly myid?: number,
  ) {}

  /** Writes one log entry. `place` is the name of the logging Java class, and `cause` is an exception's text. */
  log(level: LogLevel, place: string, message: string, cause?: string): void {
    const time = logDate(this.sys.clock.wall());
    const head = `${time} [myid:${this.myid ?? ''}] - ${level.padEnd(5)} [${this.thread}:${PACKAGE_OF.get(place) ?? 'o.a.z.s'}.${place}]`;
    this.sys.stdout.write(`${head} - ${message}\n${cause === undefined ? '' : `${cause}\n`}`);
  }

  info(place: string, message: string): void {
    this.log('INFO', place, message);
  }

  warn(place: string, message: string, cause?: string): void {
    this.log('WARN', place, message, cause);
  }

  error(place: string, message: string, cause?: string): void {
    this.log('ERROR', place, message, cause);
  }
}

/** The Java exception, as text, that corresponds to a failed system call. */
export function javaError(error: SystemError): string {
  if (error instanceof TlsError) return error.exception;

  const text = ERRNO_TEXT[error.code];
  const [host = ''] = error.subject.split(':');

  switch (error.code) {
    case 'ENOTFOUND':
      return `java.net.UnknownHostException: ${host}`;
    case 'ECONNREFUSED':
      return `java.net.ConnectException: ${text}`;
    case 'ETIMEDOUT':
      return 'java.net.SocketTimeoutException: connect timed out';
    case 'EHOSTUNREACH':
      return `java.net.NoRouteToHostException: ${text}`;
    case 'EADDRINUSE':
    case 'EADDRNOTAVAIL':
      return `java.net.BindException: ${text}`;
    default:
      return `java.io.IOException: ${text}`;
  }
}

/** The Java exception, as text, for a port that cannot be bound. */
export function bindError(error: SystemError): string {
  if (error.code === 'ENOTFOUND') return 'java.net.SocketException: Unresolved address';
  return javaError(error);
}

/** Formats an address as Java does: `m2/192.168.0.3:3888`, or `m2:3888` if it does not resolve. */
export function javaAddress(
  { net }: System,
  host: string,
  port: number,
  resolved?: string,
): string {
  try {
    const address = resolved ?? net.resolve(host);
    return `${host === address ? '' : host}/${address}:${port}`;
  } catch {
    return `${host}:${port}`;
  }
}
