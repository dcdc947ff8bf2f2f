/** With Kerberos, a DataNode starts only if its ports cannot be impersonated. */

import {
  type Configuration,
  type DaemonProcess,
  JavaException,
  kerberosUserOf,
  parseAddress,
} from '../../hadoop-common/api.ts';
import { checkBlockTokens } from '../block-tokens.ts';
import { hdfsKeys } from '../keys/index.ts';

const FIRST_PUBLIC_PORT = 1_024;

/** Requires privileged ports, or SASL and HTTPS. Unlike Hadoop, does not require `jsvc`. @throws JavaException */
export function checkSecureDataNode(process: DaemonProcess): void {
  const { sys, conf } = process;
  if (!kerberosUserOf(sys, conf)) return;
  checkBlockTokens(process, 'DataNode');
  if (conf.read(hdfsKeys['ignore.secure.ports.for.testing'])) return;
  const isDataSafe =
    conf.read(hdfsKeys['dfs.data.transfer.protection']) || isPrivileged(conf, 'address');
  const isWebSafe =
    conf.read(hdfsKeys['dfs.http.policy']) === 'HTTPS_ONLY' || isPrivileged(conf, 'http.address');
  if (isDataSafe && isWebSafe) return;
  const page = 'https://cwiki.apache.org/confluence/display/HADOOP/Secure+DataNode';
  const message = `Cannot start secure DataNode due to incorrect config. See ${page} for details.`;
  throw new JavaException('java.lang.RuntimeException', message);
}

function isPrivileged(conf: Configuration, which: 'address' | 'http.address'): boolean {
  return parseAddress(conf.read(hdfsKeys[`dfs.datanode.${which}`])).port < FIRST_PUBLIC_PORT;
}
