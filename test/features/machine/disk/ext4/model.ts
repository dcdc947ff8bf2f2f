/** Runs a program on the model of an isolated disk, without FUSE, in memory and on a clock of its own. */

import { constants } from 'node:fs';
import type { ClusterModel } from '../../../../../core/scenario/model.ts';
import type { BlobStore } from '../../../../../features/machine/disk/server/blob-store.ts';
import type { Extent } from '../../../../../features/machine/disk/server/extents.ts';
import { HostDisk } from '../../../../../features/machine/disk/server/host-disk.ts';
import type { Inode } from '../../../../../features/machine/disk/server/inode.ts';
import type { Place } from '../../../../../features/machine/disk/server/name-change.ts';
import { type Call, type DiskState, PAUSE_MS } from './programs.ts';

const MAX_FILE_BYTES = 64 * 1_024;

export class ModelDisk {
  readonly blobs = new Map<number, Uint8Array>();
  readonly disk: HostDisk;
  private nowUs = 1e9;
  private callCount = 0;

  constructor(options: Partial<ClusterModel['disk']> = {}, seed = 1) {
    const disk = { fsync: 0, capacityBytes: 1e9, fileSystem: 'ext4', ...options } as const;
    this.disk = new HostDisk('h', { seed, disk }, storeIn(this.blobs), () => this.nowUs);
  }

  run(...calls: readonly Call[]): this {
    for (const call of calls) {
      this.callCount++;
      this.perform(call);
    }
    return this;
  }

  failSync(path: string, range?: Extent): this {
    this.disk.beginSync(this.inodeAt(path), false, range)(true);
    return this;
  }

  wait(ms: number): this {
    this.nowUs += ms * 1_000;
    return this;
  }

  stateAfterCut(tears = false): DiskState {
    this.disk.cut(tears);
    return this.state();
  }

  /** What reads see. */
  state(): DiskState {
    const entries = [...this.disk.names.paths()]
      .flatMap(([{ entries }, path]) =>
        [...(entries?.keys() ?? [])].map((name) => (path ? `${path}/${name}` : name)),
      )
      .map((path) => [path, describe(this.inodeAt(path))]);
    return Object.fromEntries(entries);
  }

  private perform(call: Call): void {
    const { disk } = this;
    switch (call[0]) {
      case 'write':
      case 'write O_SYNC':
      case 'write O_DSYNC':
        return this.onFile(call[1], (inode) => {
          const start = call[2] === 'end' ? inode.size : call[2];
          this.write(inode, start, call[3]);
          const range = { start, end: start + call[3] };
          if (call[0] !== 'write') disk.beginSync(inode, call[0] === 'write O_DSYNC', range)(false);
        });
      case 'write O_TRUNC':
        return this.onFile(call[1], (inode, isNew) => {
          if (!isNew) this.truncate(inode, 0);
          if (call[3]) this.fallocate(inode, call[3]);
          this.write(inode, 0, call[2]);
        });
      case 'truncate':
        return this.onFile(call[1], (inode) => this.truncate(inode, call[2]));
      case 'fallocate':
        return this.onFile(call[1], (inode) => this.fallocate(inode, call[2]));
      case 'fallocate KEEP_SIZE':
        return this.onFile(call[1], (inode) => disk.allocate(inode, { start: 0, end: call[2] }));
      case 'rename':
        return disk.rename(this.placeOf(call[1]), this.placeOf(call[2]));
      case 'link':
        return void disk.names.link(this.inodeAt(call[1]), this.placeOf(call[2]));
      case 'unlink':
        return disk.names.remove(this.placeOf(call[1]));
      case 'mkdir':
        return void disk.names.link(disk.createInode(constants.S_IFDIR), this.placeOf(call[1]));
      case 'msync':
        if (this.inodeAt(call[1]).size === 0) return;
        return disk.beginSync(this.inodeAt(call[1]), true)(false);
      case 'fsync':
      case 'fdatasync':
        return disk.beginSync(this.inodeAt(call[1]), call[0] === 'fdatasync')(false);
      // A FUSE server sees neither, so the model is told.
      case 'sync':
      case 'syncfs':
        return disk.writeBackNow();
      case 'pause':
        return void this.wait(PAUSE_MS);
      case 'sync_file_range':
        return;
    }
  }

  private onFile(path: string, work: (inode: Inode, isNew: boolean) => void): void {
    const { disk } = this;
    const old = this.find(path);
    const inode = old ?? disk.names.link(disk.createInode(constants.S_IFREG), this.placeOf(path));
    work(inode, !old);
    disk.close(inode);
  }

  private write(inode: Inode, offset: number, length: number): void {
    this.disk.write(inode, offset, new Uint8Array(length).fill(this.callCount));
  }

  private fallocate(inode: Inode, size: number): void {
    this.disk.allocate(inode, { start: 0, end: size });
    if (size > inode.size) this.disk.resize(inode, size);
  }

  private truncate(inode: Inode, size: number): void {
    this.disk.resize(inode, size);
    this.disk.touch(inode);
  }

  private find(path: string): Inode | undefined {
    const { directory, name } = this.placeOf(path);
    return directory.entries!.get(name);
  }

  private inodeAt(path: string): Inode {
    return path === '.' ? this.disk.names.get(1) : this.find(path)!;
  }

  private placeOf(path: string): Place {
    const slash = path.lastIndexOf('/');
    return {
      directory: this.inodeAt(slash < 0 ? '.' : path.slice(0, slash)),
      name: path.slice(slash + 1),
    };
  }
}

function describe({ file }: Inode): string {
  if (!file) return 'directory';

  const bytes = file.read();
  const runs: string[] = [];
  for (let start = 0, end = 1; end <= bytes.length; end++) {
    if (bytes[end] === bytes[start]) continue;
    runs.push(`${bytes[start]}×${end - start}`);
    start = end;
  }
  return runs.join(' ');
}

function storeIn(blobs: Map<number, Uint8Array>): BlobStore {
  let blobCount = 0;
  const open = (blob: number) => {
    if (!blobs.has(blob)) blobs.set(blob, new Uint8Array(MAX_FILE_BYTES));
    return blobs.get(blob)!;
  };

  const store: Pick<BlobStore, keyof BlobStore> = {
    newBlob: () => ++blobCount,
    read: (blob, offset, target) => target.set(open(blob).subarray(offset, offset + target.length)),
    write: (blob, offset, bytes) => open(blob).set(bytes, offset),
    truncate: (blob, size) => void open(blob).fill(0, size),
    remove: (blob) => void blobs.delete(blob),
  };
  return store as BlobStore;
}
