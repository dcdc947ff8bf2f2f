/** The pages of a SecondaryNameNode, at `dfs.namenode.secondary.http-address`. */

import {
  addDefaultPages,
  checkWebKeytab,
  type DaemonProcess,
  HttpServer,
  parseAddress,
  TLS_SETTINGS,
} from '../../hadoop-common/api.ts';
import { ABSENT_ROUTES } from '../absent.ts';
import { formerWebPort } from '../former-ports.ts';
import { hdfsKeys } from '../keys/index.ts';
import { spnegoKeytabOf } from '../namenode/startup/kerberos-login.ts';

/** @throws JavaException BindException */
export function startSecondaryWeb({ sys, conf, log }: DaemonProcess, nameserviceId?: string): void {
  const suffixes = nameserviceId === undefined ? [] : [nameserviceId];
  const address = conf.read(hdfsKeys['dfs.namenode.secondary.http-address'], ...suffixes);
  const { host, port } = parseAddress(address);
  log.info('hdfs.DFSUtil', `Starting Web-server for secondary at: http://${host}:${port}`);
  const keytab = checkWebKeytab({ sys, conf, log }, spnegoKeytabOf(conf));

  const server = new HttpServer(sys, {
    port,
    bind: host,
    extraPort: formerWebPort(sys, conf, port),
    keytab,
    daemon: 'SecondaryNameNode',
    absent: ABSENT_ROUTES.SecondaryNameNode,
    policy: {
      ...TLS_SETTINGS.SecondaryNameNode,
      policyKey: 'dfs.http.policy',
      conf,
      ids: suffixes,
    },
  });
  addDefaultPages(server, sys, {
    conf,
    beans: () => [],
    home: 'status.html',
    title: 'SecondaryNamenode information',
  });
  server.start();
  log.info('http.HttpServer2', `Jetty bound to port ${port}`);
}
