/** `MasterFileSystem`: creates the directories and the cluster id of a new cluster. */

import { JAVA, JavaException, randomUuid } from '../../hadoop-common/api.ts';
import { bytesOf, rawBytes } from '../protocols/bytes.ts';
import { META_REGION } from '../protocols/names.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { encodeTextZnode, readTextContent } from '../zookeeper/znode-contents.ts';

/** The version of the layout in `hbase.version`. */
const LAYOUT_VERSION = '8';

/** `hbase.server.versionfile.writeattempts` */
const VERSION_RETRIES = 3;

/** @returns the id of the cluster. @throws JavaException if `hbase.version` is missing or wrong, or `hbase.id` damaged */
export async function createLayout(server: HBaseServer): Promise<string> {
  const { fs, zk } = server;
  const { layout } = fs;
  await fs.waitOnSafeMode(server.read('hbase.server.thread.wakefrequency'));

  if (await fs.isFile(fs.root)) {
    const text = `Configured 'hbase.rootdir' ${fs.qualify(fs.root)} is not a directory.`;
    throw new JavaException(JAVA.illegalArgument, text);
  }

  await checkVersion(server);
  if (!(await fs.exists(layout.clusterId))) {
    await publish(server, 'hbase.id', randomUuid(server.sys, 'cluster id'), Infinity);
    for (const folder of layout.folders) await fs.makeFolder(folder);
  }
  await fs.makeFolder(layout.oldWals);

  const content = bytesOf(await fs.readBytes(layout.clusterId));
  const id = readTextContent(content);
  // The real master accepts an empty file, but not a message that is cut short.
  if (id === '' && content.startsWith('PBUF'))
    throw new JavaException(JAVA.io, `content=${content}`);

  await zk.create(zk.paths.clusterId, encodeTextZnode(id));
  return id;
}

async function checkVersion(server: HBaseServer): Promise<void> {
  const { fs } = server;
  const { version: path } = fs.layout;
  const content = (await fs.exists(path)) ? bytesOf(await fs.readBytes(path)) : '';
  const version = readTextContent(content) || content;
  if (version === LAYOUT_VERSION) return;
  if (version === '' && !(await fs.exists(fs.layout.region(META_REGION)))) {
    return publish(server, 'hbase.version', LAYOUT_VERSION, VERSION_RETRIES);
  }

  const text =
    version === ''
      ? "hbase.version file is missing. Is your hbase.rootdir valid? You can restore hbase.version file by running 'HBCK2 filesystem -fix'."
      : `HBase file layout needs to be upgraded. Current filesystem version is ${version} but software requires version ${LAYOUT_VERSION}.`;
  throw new JavaException('org.apache.hadoop.hbase.util.FileSystemVersionException', text);
}

/** Writes a small file into the root folder, with retries because DataNodes may not be up yet. */
async function publish(
  server: HBaseServer,
  name: string,
  text: string,
  retries: number,
): Promise<void> {
  const { fs, sys } = server;
  const [draft, path] = [`${fs.layout.temporary}/${name}`, `${fs.root}/${name}`];
  try {
    await fs.write(draft, rawBytes(encodeTextZnode(text)));
    if (await fs.move(draft, path)) return;
    throw new JavaException(JAVA.io, `Unable to move temp version file to ${fs.qualify(path)}`);
  } catch (error) {
    if (!(error instanceof JavaException) || retries === 0) throw error;
    await fs.delete(path);
    await sys.sleep(server.read('hbase.server.thread.wakefrequency'));
    return publish(server, name, text, retries - 1);
  }
}
