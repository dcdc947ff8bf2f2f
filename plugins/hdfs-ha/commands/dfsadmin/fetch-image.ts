/** `hdfs dfsadmin -fetchImage`: saves the newest image of the active NameNode in a local directory. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  exceptionOf,
  HA_SERVICE_PROTOCOL,
  type HAServiceProtocol,
  JavaException,
  type NetAddress,
  resultOrException,
  withJavaIo,
} from '../../../hadoop-common/api.ts';
import { resolvePath } from '../../../zookeeper/api.ts';
import { isLogical } from '../../client/namenode-proxies.ts';
import { downloadLatestImage } from '../../namenode/image/transfer-fs-image.ts';
import {
  nameNodeHttpAddress,
  nameNodeIds,
  nameNodeRpcAddress,
  webAddressAt,
} from '../../nameservices.ts';
import type { AdminCommand, AdminContext } from './admin.ts';

export const fetchImage: AdminCommand = {
  arity: [1, 1],
  async run(context, [target = '']) {
    const { sys, conf, client } = context;
    const { log } = client;
    // Waits for an active NameNode, as every client does.
    await client.namenode.getFileInfo({ src: '/' });

    const address = await webAddress(context);
    const { url, name, image } = await downloadLatestImage(sys, log, conf, address);
    const local = resolvePath(sys.cwd, target);
    const isDirectory = sys.disk.exists(local) && sys.disk.stat(local).kind === 'directory';
    const [path, shown] = isDirectory
      ? [`${local}/${name}`, `${target.replace(/\/+$/, '')}/${name}`]
      : [local, target];
    if (sys.disk.exists(path)) {
      const text = `Overwriting existing file ${shown} with file downloaded from ${url}`;
      log.warn('common.Util', text);
    }

    const error = await exceptionOf(() => withJavaIo(() => sys.disk.write(path, '')));
    if (error) {
      log.warn('common.Util', `Unable to download file ${shown}`, error);
      throw ioError('Unable to download to any storage directory');
    }

    await withJavaIo(() => {
      sys.disk.write(path, image);
      return sys.disk.fsync(path);
    });

    const speed = (image.length >> 10) * 1_000;
    log.info(
      'common.Util',
      `Combined time for file download and fsync to all disks took 0.00s. The file download took 0.00s at ${speed}.00 KB/s. Synchronous (fsync) write to disk of ${path} took 0.00s.`,
    );
  },
};

/** @throws JavaException if no NameNode is active */
async function webAddress({ conf, client }: AdminContext): Promise<NetAddress> {
  const { authority, rpc } = client;
  if (!isLogical(conf, authority)) return webAddressAt(client.sys, conf, authority);
  for (const id of nameNodeIds(conf, authority)) {
    const address = nameNodeRpcAddress(conf, authority, id);
    const service = address && rpc.proxy<HAServiceProtocol>(HA_SERVICE_PROTOCOL, address);
    const status = await resultOrException(async () => service?.getServiceStatus({}));
    if (status instanceof JavaException || status?.state !== 'active') continue;
    return nameNodeHttpAddress(conf, authority, id);
  }
  throw ioError('No active NameNode');
}
