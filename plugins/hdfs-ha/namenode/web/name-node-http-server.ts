/** `NameNodeHttpServer`: serves images to other NameNodes, `fsck`, WebHDFS, and the status pages. */

import {
  ALL_METHODS,
  addDefaultPages,
  checkWebKeytab,
  FRAMES,
  HttpServer,
  hasIsActivePage,
  isActivePage,
  type RpcCall,
  TLS_SETTINGS,
} from '../../../hadoop-common/api.ts';
import { ABSENT_ROUTES } from '../../absent.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { formerWebPort } from '../../former-ports.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { serveWebHdfs } from '../../webhdfs/namenode-web-hdfs.ts';
import { WEBHDFS } from '../../webhdfs/parameters.ts';
import { serveFsck } from '../fsck/namenode-fsck.ts';
import { ImageServlet } from '../image/image-servlet.ts';
import { serveClients } from '../namesystem/client-protocol.ts';
import { blocksForFsck } from '../namesystem/reads.ts';
import type { NameNodeParts } from '../server/parts.ts';
import { spnegoKeytabOf } from '../startup/kerberos-login.ts';
import { nameNodeBeans } from './beans.ts';
import { EXPLORER, explorerPage } from './explorer-page.ts';
import { healthPage } from './health-page.ts';
import { withoutLaterMetrics } from './later-metrics.ts';

/** @throws JavaException BindException */
export function startHttpServer(parts: NameNodeParts): void {
  const { core, context } = parts;
  const { sys, log, node, image, namesystem } = core;
  const { host, port } = node.http;
  log.info('hdfs.DFSUtil', `Starting Web-server for hdfs at: http://${host}:${port}`);
  const keytab = checkWebKeytab({ sys, log, conf: node.conf }, spnegoKeytabOf(node.conf));

  const server = new HttpServer(sys, {
    port,
    bind: node.httpBind,
    extraPort: formerWebPort(sys, node.conf, port),
    keytab,
    daemon: 'NameNode',
    absent: ABSENT_ROUTES.NameNode,
    policy: {
      ...TLS_SETTINGS.NameNode,
      policyKey: 'dfs.http.policy',
      conf: node.conf,
      ids: [node.nameserviceId, node.nameNodeId],
    },
  });
  const servlet = new ImageServlet(sys, log, node.conf, image, () => context.state);
  server.handle('/imagetransfer', (request) => servlet.handle(request), ['GET', 'PUT']);

  const clientProtocol = serveClients(namesystem);
  const minReplication = node.conf.read(hdfsKeys['dfs.namenode.replication.min']);
  const { blocks } = parts.namesystem;
  const fileSystem = () => DistributedFileSystem.of(sys, node.conf);
  const blocksOf = (call: RpcCall, path: string) => blocksForFsck(namesystem, call, path);
  const checked = { clientProtocol, minReplication, blocks, blocksOf, fileSystem };

  server.handle('/fsck', (request) => serveFsck(sys, checked, request));
  server.handle(`${WEBHDFS}/*`, (request) => serveWebHdfs(parts, request), ALL_METHODS);
  server.handle(EXPLORER, () => explorerPage(sys));
  server.handle('/stacks', () => ({ status: 200, body: 'Process Thread Dump: \n' }));
  if (hasIsActivePage(sys)) {
    server.handle('/isActive', (request) =>
      isActivePage(sys, request, context.state === 'active', FRAMES),
    );
  }

  addDefaultPages(server, sys, {
    conf: node.conf,
    beans: () => withoutLaterMetrics(sys, nameNodeBeans(parts)),
    home: 'dfshealth.html',
    title: 'Namenode information',
    body: () => healthPage(parts),
    links: [{ text: 'Browse the file system', path: EXPLORER }],
    headers: FRAMES,
  });
  server.start();
  log.info('http.HttpServer2', `Jetty bound to port ${port}`);
}
