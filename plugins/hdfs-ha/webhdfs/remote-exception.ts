/** `ExceptionHandler`: converts an exception to an HTTP status and a JSON body. */

import { json } from '../../../core/stdlib/java/index.ts';
import { JAVA, JavaException } from '../../hadoop-common/api.ts';
import { HDFS_EXCEPTION } from '../namenode/namesystem/exceptions.ts';

const STATUS: Readonly<Record<string, number>> = {
  [JAVA.fileNotFound]: 404,
  [JAVA.illegalArgument]: 400,
  [JAVA.unsupported]: 400,
  [HDFS_EXCEPTION.illegalArgument]: 400,
};
const FORBIDDEN = 403;

export function fileNotFound(message: string): JavaException {
  return new JavaException(JAVA.fileNotFound, message);
}

export function statusOfError({ javaClass }: JavaException): number {
  return STATUS[javaClass] ?? FORBIDDEN;
}

export function remoteException({ javaClass, message }: JavaException): string {
  // Like Java's `getSimpleName`: strips the package and any enclosing class.
  const [exception] = javaClass.split(/[.$]/).slice(-1);
  return json({ RemoteException: { exception, javaClassName: javaClass, message } });
}
