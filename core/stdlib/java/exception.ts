/**
 * A Java exception, thrown locally or received over RPC.
 * If it is not caught, the process exits with code 1.
 */

import { ProgramError } from '../../simulator/host/system.ts';

export const JAVA = {
  io: 'java.io.IOException',
  eof: 'java.io.EOFException',
  fileNotFound: 'java.io.FileNotFoundException',
  illegalArgument: 'java.lang.IllegalArgumentException',
  hadoopIllegalArgument: 'org.apache.hadoop.HadoopIllegalArgumentException',
  numberFormat: 'java.lang.NumberFormatException',
  illegalState: 'java.lang.IllegalStateException',
  unsupported: 'java.lang.UnsupportedOperationException',
  connect: 'java.net.ConnectException',
  noRoute: 'java.net.NoRouteToHostException',
  socketTimeout: 'java.net.SocketTimeoutException',
  connectTimeout: 'org.apache.hadoop.net.ConnectTimeoutException',
  unknownHost: 'java.net.UnknownHostException',
  bind: 'java.net.BindException',
  socket: 'java.net.SocketException',
  accessControl: 'org.apache.hadoop.security.AccessControlException',
  standby: 'org.apache.hadoop.ipc.StandbyException',
  retriable: 'org.apache.hadoop.ipc.RetriableException',
  serviceFailed: 'org.apache.hadoop.ha.ServiceFailedException',
  healthCheckFailed: 'org.apache.hadoop.ha.HealthCheckFailedException',
} as const;

export class JavaException extends ProgramError {
  /** True if a server threw the exception and returned it over RPC (`RemoteException`). */
  readonly remote: boolean;
  /** The class of the wrapped exception, or this exception's own class. */
  readonly rootClass: string;
  /** False if the Java message is null, which prints differently from an empty message. */
  readonly hasMessage: boolean;

  constructor(
    readonly javaClass: string,
    message?: string,
    options: { readonly remote?: boolean; readonly rootClass?: string } = {},
  ) {
    super(message ?? '');
    this.hasMessage = message !== undefined;
    this.name = javaClass.slice(javaClass.lastIndexOf('.') + 1);
    this.remote = options.remote ?? false;
    this.rootClass = options.rootClass ?? javaClass;
  }

  /** `Throwable.toString`: `java.io.IOException: the message`. */
  get text(): string {
    return this.hasMessage ? `${this.javaClass}: ${this.message}` : this.javaClass;
  }
}

export function isJava(error: unknown, javaClass: string): error is JavaException {
  return error instanceof JavaException && error.javaClass === javaClass;
}

export function illegalArgument(message: string): JavaException {
  return new JavaException(JAVA.illegalArgument, message);
}

/** Hadoop's own subclass of `IllegalArgumentException`. */
export function hadoopIllegalArgument(message: string): JavaException {
  return new JavaException(JAVA.hadoopIllegalArgument, message);
}

export function illegalState(message: string): JavaException {
  return new JavaException(JAVA.illegalState, message);
}

export function ioError(message: string): JavaException {
  return new JavaException(JAVA.io, message);
}
