/** Helpers for the storage directories of NameNodes, DataNodes and JournalNodes. */

import { ioError, JavaException, javaDate } from '../../core/java/index.ts';
import type { System } from '../../core/plugin/index.ts';
import type { Logger } from '../hadoop-common/api.ts';

export const STORAGE_LOGGER = 'common.Storage';

export type Properties = Readonly<Record<string, string>>;

/** `Storage.writeProperties`: writes and syncs the file. Pass the keys in the order in which JDK 8 writes them. */
export function writeProperties(sys: System, path: string, properties: object): Promise<void> {
  const lines = Object.entries(properties).map(([name, value]) => `${name}=${value}\n`);
  sys.disk.write(path, `#${javaDate(sys.clock.wall())}\n${lines.join('')}`);
  return sys.disk.fsync(path);
}

export function readProperties(sys: System, path: string): Properties {
  const lines = sys.disk.readText(path).split('\n');
  const matches = lines.map((line) => /^([^#=]+)=(.*)$/.exec(line));
  return Object.fromEntries(matches.flatMap((match) => (match ? [[match[1], match[2]]] : [])));
}

/** `StorageDirectory.lock`. The lock of a dead process is ignored. @throws JavaException, SystemError */
export async function lockDirectory(
  sys: System,
  log: Logger,
  dir: string,
  role: 'NameNode' | 'DataNode',
): Promise<void> {
  const { disk } = sys;
  const path = `${dir}/in_use.lock`;
  const owner = disk.exists(path) ? disk.readText(path).trim() : '';
  const holder = sys.processes().find(({ pid }) => pid === Number.parseInt(owner, 10));
  if (holder?.program.endsWith(role) && holder.pid !== sys.pid) {
    const text = `It appears that another node  ${owner} has already locked the storage directory: ${dir}`;
    log.error(STORAGE_LOGGER, text);
    throw ioError(`Cannot lock storage ${dir}. The directory is already locked`);
  }
  const name = `${sys.pid}@${sys.host.name}`;
  disk.write(path, name);
  await disk.fsync(path);
  log.info(STORAGE_LOGGER, `Lock on ${path} acquired by nodename ${name}`);
}

/** `StorageDirectory.hasSomeData`: whether `current` contains files. */
export function hasSomeData({ disk }: System, dir: string): boolean {
  return disk.exists(`${dir}/current`) && disk.list(`${dir}/current`).length > 0;
}

export function describeDirectory(dir: string): string {
  return `Storage Directory root= ${dir}; location= null`;
}

export function inconsistentState(dir: string, why: string): JavaException {
  const javaClass = 'org.apache.hadoop.hdfs.server.common.InconsistentFSStateException';
  return new JavaException(javaClass, `Directory ${dir} is in an inconsistent state: ${why}`);
}

export function unlockDirectory({ disk }: System, dir: string): void {
  const path = `${dir}/in_use.lock`;
  if (disk.exists(path)) disk.remove(path);
}
