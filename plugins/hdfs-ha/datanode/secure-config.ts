/** With Kerberos, a DataNode starts only if its ports cannot be impersonated. */

import { msg } from '../../../core/plugin/internal.ts';
import {
  type Configuration,
  type DaemonProcess,
  JavaException,
  kerberosUserOf,
  parseAddress,
} from '../../hadoop-common/api.ts';
import { hasAssumedPorts } from '../assumed-ports.ts';
import { checkBlockTokens } from '../block-tokens.ts';
import { hdfsKeys } from '../keys/index.ts';

const FIRST_PUBLIC_PORT = 1_024;
/** The scripts start a DataNode through `jsvc` only if one of these is set. */
const SECURE_USER_VARIABLES = ['HDFS_DATANODE_SECURE_USER', 'HADOOP_SECURE_DN_USER'];

/** Requires privileged ports, or SASL and HTTPS. @throws JavaException */
export function checkSecureDataNode(process: DaemonProcess): void {
  const { sys, conf } = process;
  if (!kerberosUserOf(sys, conf)) return;
  checkBlockTokens(process, 'DataNode');
  if (conf.read(hdfsKeys['ignore.secure.ports.for.testing'])) return;

  const hasSasl = Boolean(conf.read(hdfsKeys['dfs.data.transfer.protection']));
  const hasHttps = conf.read(hdfsKeys['dfs.http.policy']) === 'HTTPS_ONLY';
  if (hasSasl && hasHttps) return;

  const isDataSafe = hasSasl || isPrivileged(conf, 'address');
  const isWebSafe = hasHttps || isPrivileged(conf, 'http.address');
  if (isDataSafe && isWebSafe) return noteMissingJsvc(process);

  const page = 'https://cwiki.apache.org/confluence/display/HADOOP/Secure+DataNode';
  const message = `Cannot start secure DataNode due to incorrect config. See ${page} for details.`;
  throw new JavaException('java.lang.RuntimeException', message);
}

function isPrivileged(conf: Configuration, which: 'address' | 'http.address'): boolean {
  return parseAddress(conf.read(hdfsKeys[`dfs.datanode.${which}`])).port < FIRST_PUBLIC_PORT;
}

/** Only a note, because a cluster manager can set the variable outside of the files that Quorate sees. */
function noteMissingJsvc({ sys, conf }: DaemonProcess): void {
  if (hasAssumedPorts(conf) || SECURE_USER_VARIABLES.some((name) => sys.env.get(name))) return;

  sys.caveat({
    notModelled: 'jsvc',
    what: msg`[needs-jsvc] a real DataNode that relies on privileged ports does not start without HDFS_DATANODE_SECURE_USER (HADOOP_SECURE_DN_USER in Hadoop 2)`,
    isLenient: true,
    isProperty: true,
  });
}
