/** With Kerberos, NameNodes and DataNodes refuse to start unless block access tokens are enabled. */

import { ioError } from '../../core/stdlib/java/index.ts';
import { type DaemonProcess, kerberosUserOf } from '../hadoop-common/api.ts';
import { hdfsKeys } from './keys/index.ts';

/** @throws JavaException */
export function checkBlockTokens({ sys, conf }: DaemonProcess, daemon: string): void {
  if (!kerberosUserOf(sys, conf) || conf.read(hdfsKeys['dfs.block.access.token.enable'])) return;
  const what = `Security is enabled but block access tokens (via dfs.block.access.token.enable) aren't enabled.`;
  const effect = 'This may cause issues when clients attempt to connect to a DataNode.';
  throw ioError(`${what} ${effect} Aborting ${daemon}`);
}
