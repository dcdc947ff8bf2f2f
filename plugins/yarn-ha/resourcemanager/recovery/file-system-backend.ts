/**
 * `FileSystemRMStateStore`: files in HDFS or on the local disk. It cannot fence, so two active
 * ResourceManagers overwrite each other's records.
 */

import type { System } from '../../../../core/plugin/index.ts';
import { msg } from '../../../../core/plugin/internal.ts';
import type { HadoopProcess } from '../../../hadoop-common/api.ts';
import { crc32c, DistributedFileSystem } from '../../../hdfs-ha/api.ts';
import { yarnKeys } from '../../keys/index.ts';
import type { StateBackend } from './state-backend.ts';

const ROOT = 'FSRMStateRoot';
const APPLICATION = /^(RMAppRoot\/(application_\w+))$/;
const AMRM_KEY = /^AMRMTokenSecretManagerRoot$/;
const MASTER_KEYS = '/RMDTMasterKeysRoot';

/** The few operations that the store needs of a file system. */
interface Files {
  read(path: string): Promise<Uint8Array | undefined>;
  /** Replaces the file atomically: a crash leaves the old or the new content. */
  write(path: string, data: Uint8Array): Promise<void>;
  list(path: string): Promise<readonly string[]>;
  remove(path: string): Promise<void>;
}

export class FileSystemBackend implements StateBackend {
  readonly isFileSystem = true;
  private readonly root: string;
  private readonly files: Files;

  constructor({ conf, sys }: HadoopProcess) {
    const uri = conf.read(yarnKeys['yarn.resourcemanager.fs.state-store.uri']);
    const [, scheme, authority, path = uri] = /^(\w+):\/\/([^/]*)(\/.*)$/.exec(uri) ?? [];
    this.root = `${path}/${ROOT}`;
    const usual = conf.get('fs.defaultFS')?.split(':')[0];
    this.files =
      (scheme ?? usual) === 'hdfs'
        ? hdfsFiles(DistributedFileSystem.of(sys, conf, authority ? uri : undefined))
        : localFiles(sys);
  }

  async open(): Promise<void> {}

  read(path: string): Promise<Uint8Array | undefined> {
    return this.files.read(this.at(path));
  }

  async list(path: string): Promise<readonly string[]> {
    const own = path.slice(path.lastIndexOf('/') + 1);
    const names = await this.files.list(`${this.root}/${path.replace(MASTER_KEYS, '')}`);
    const records = new Set(names.map((name) => name.replace(/\.new$/, '')));
    return [...records].filter((name) => name !== own && !name.endsWith('.tmp'));
  }

  write(path: string, data: Uint8Array): Promise<void> {
    return this.files.write(this.at(path), data);
  }

  remove(path: string): Promise<void> {
    return this.files.remove(`${this.root}/${path}`);
  }

  async close(): Promise<void> {}

  /** Maps a record to its file. An application's record is `ID/ID`, in the same directory as its attempts. */
  private at(path: string): string {
    const file = path
      .replace(APPLICATION, '$1/$2')
      .replace(AMRM_KEY, '$&/AMRMTokenSecretManagerNode')
      .replace(MASTER_KEYS, '');
    return `${this.root}/${file}`;
  }
}

function hdfsFiles(fs: DistributedFileSystem): Files {
  const replace = async (path: string) => {
    await fs.delete(path, false);
    await fs.rename(`${path}.new`, path);
  };

  return {
    async read(path) {
      // A ResourceManager may have ended in the middle of a replacement.
      if (await fs.status(`${path}.new`)) await replace(path);
      return (await fs.status(path)) ? (await fs.open(path)).read() : undefined;
    },
    async write(path, data) {
      const part = `${path}.tmp`;
      await fs.mkdirs(folderOf(path));

      const stream = await fs.create(part);
      await stream.write(data);
      await stream.close();

      const isUpdate = Boolean(await fs.status(path));
      await fs.rename(part, isUpdate ? `${path}.new` : path);
      if (isUpdate) await replace(path);
    },
    list: async (path) =>
      (await fs.status(path)) ? (await fs.list(path)).map(({ name }) => name).sort() : [],
    remove: async (path) => {
      await fs.delete(path, true);
    },
  };
}

function localFiles(sys: System): Files {
  const { disk } = sys;
  return {
    async read(path) {
      if (!disk.exists(path)) return undefined;

      const data = disk.read(path);
      noteIfChanged(sys, path, data);
      return data;
    },
    async write(path, data) {
      disk.mkdir(folderOf(path), { parents: true });
      disk.write(`${path}.tmp`, data);
      await disk.fsync(`${path}.tmp`);

      // A crash must not leave the new file with the old checksum.
      disk.write(checksumPathOf(path), '');
      await disk.rename(`${path}.tmp`, path);
      disk.write(checksumPathOf(path), String(crc32c(data)));
    },
    list: async (path) =>
      disk.exists(path) ? disk.list(path).filter((name) => !name.endsWith('.crc')) : [],
    remove: async (path) => {
      if (disk.exists(path)) disk.remove(path, { recursive: true });
    },
  };
}

function noteIfChanged(sys: System, path: string, data: Uint8Array): void {
  const checksumPath = checksumPathOf(path);
  const stored = sys.disk.exists(checksumPath) ? sys.disk.readText(checksumPath) : '';
  if (stored === '' || stored === String(crc32c(data))) return;

  sys.caveat({
    notModelled: msg`[store-checksum] the checksum error of a local state store`,
    what: msg`[store-file-changed] ${path} does not match its .crc file, so the real ResourceManager may refuse it`,
    isLenient: true,
  });
}

const checksumPathOf = (path: string): string => path.replace(/[^/]+$/, '.$&.crc');

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
