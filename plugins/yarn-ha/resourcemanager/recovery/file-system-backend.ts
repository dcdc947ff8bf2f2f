/**
 * `FileSystemRMStateStore`: files in HDFS or on the local disk. It cannot fence, so two active
 * ResourceManagers overwrite each other's records.
 */

import type { System } from '../../../../core/plugin/index.ts';
import type { HadoopProcess } from '../../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../../hdfs-ha/api.ts';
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

function localFiles({ disk }: System): Files {
  return {
    read: async (path) => (disk.exists(path) ? disk.read(path) : undefined),
    async write(path, data) {
      disk.mkdir(folderOf(path), { parents: true });
      disk.write(`${path}.tmp`, data);
      await disk.fsync(`${path}.tmp`);
      await disk.rename(`${path}.tmp`, path);
    },
    list: async (path) => (disk.exists(path) ? disk.list(path) : []),
    remove: async (path) => {
      if (disk.exists(path)) disk.remove(path, { recursive: true });
    },
  };
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
