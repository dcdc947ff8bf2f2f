/** Tells workloads whether an operation that threw counts as `failed` or as `unknown`. */

import { JAVA, type JavaException } from '../../core/stdlib/java/index.ts';

const NOT_CONNECTED: readonly string[] = [
  JAVA.connect,
  JAVA.connectTimeout,
  JAVA.noRoute,
  JAVA.unknownHost,
];

/** Whether a server has answered the call with an error, or the call has reached none. */
export function isRefusal({ remote, rootClass }: JavaException): boolean {
  return remote || NOT_CONNECTED.includes(rootClass);
}
