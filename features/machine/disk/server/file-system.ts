/**
 * Answers the kernel's requests for one disk. The numbers are the offsets of fields in `<linux/fuse.h>`.
 *
 * The kernel turns `O_SYNC`, `O_DSYNC` and `msync` into an fsync request, and sends pages that were changed through
 * `mmap` as writes. It handles locks, sockets and pipes itself. For requests that are answered with ENOSYS, such as
 * `lseek` and `copy_file_range`, it has a fallback of its own.
 */

import { constants } from 'node:fs';
import type { CutOutcome } from '../protocol.ts';
import { CallError } from './call-error.ts';
import type { FuseChannel, Replies } from './fuse-channel.ts';
import {
  attributesReply,
  directoryReply,
  EMPTY,
  entryReply,
  type FuseRequest,
  initReply,
  isMappedWrite,
  OPCODE,
  openReply,
  staleAttributesNotice,
  staleNameNotice,
  statfsReply,
  writeReply,
} from './fuse-format.ts';
import type { HostDisk } from './host-disk.ts';
import { type Inode, nowNs } from './inode.ts';
import type { Place } from './name-change.ts';
import { OpenFiles } from './open-files.ts';

const { S_IFMT, S_IFDIR, S_IFLNK } = constants;
const SET_GROUP_ID = 0o2000;
const SETS = { mode: 1, uid: 2, gid: 4, size: 8, accessed: 16, modified: 32 };
const RENAME = { noReplace: 1, exchange: 2 };
const FALLOCATE = { keepSize: 1, punchHole: 2, zeroRange: 16 };
const DATA_ONLY = 1;
/** Half the limit of ext4, on which the blobs may be. */
const MAX_FILE_BYTES = 2 ** 43;

/** The body of the reply. Undefined if there is no reply, or if it is sent later. */
type Reply = Uint8Array | undefined;

export class FileSystem {
  /** How many writes of mapped pages the kernel has sent. */
  mappedWriteCount = 0;
  private readonly openFiles = new OpenFiles();
  /** By handle: the entries of an open directory, as they were when it was read from its start. */
  private readonly listings = new Map<number, [string, Inode][]>();
  private lastDirectoryHandle = 0;

  constructor(
    private readonly disk: HostDisk,
    private readonly channel: FuseChannel,
    private readonly replies: Replies,
    private readonly onUnsupported: (call: string) => void,
  ) {}

  handle(request: FuseRequest): void {
    this.answer(request.unique, () => this.dispatch(request));
  }

  /** Without an open file, no process has mapped pages. */
  get hasOpenFiles(): boolean {
    return this.openFiles.count > 0;
  }

  /** Completes a power failure, and makes the kernel drop what it has cached of the lost data and names. */
  async cut(tears: boolean, isSynced: boolean): Promise<CutOutcome> {
    const { disk } = this;
    await this.openFiles.endBoot();
    if (isSynced) disk.writeBackNow();

    disk.queue.reset();
    const { changed, changedNames, ...outcome } = disk.cut(tears);
    for (const inode of new Set(changed)) this.invalidate(inode);
    for (const place of changedNames) await this.channel.notifyInBackground(staleNameNotice(place));
    return outcome;
  }

  /** The kernel drops the pages when the file is next opened. */
  private invalidate(inode: Inode): void {
    inode.isCacheStale = true;
    this.channel.notify(staleAttributesNotice(inode));
  }

  private answer(unique: bigint, work: () => Reply): void {
    try {
      const body = work();
      if (body) this.replies.reply(unique, body);
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      this.replies.refuse(unique, error.code);
    }
  }

  private dispatch(request: FuseRequest): Reply {
    const { disk } = this;
    const inode = disk.names.get(request.nodeId);
    const placeAt = (offset: number) => ({ directory: inode, name: request.names(offset)[0]! });

    switch (request.opcode) {
      case OPCODE.init:
        return initReply(request.u32(8));
      case OPCODE.statfs:
        return statfsReply(disk.totalBytes, disk.freeBytes);
      case OPCODE.interrupt:
        return void disk.queue.interrupt(request.body.readBigUInt64LE(0));
      case OPCODE.forget:
        return void disk.names.forget(request.nodeId, request.u64(0));
      case OPCODE.batchForget:
        return void this.forgetAll(request);

      case OPCODE.lookup:
        return handOut(disk.names.find(placeAt(0)));
      case OPCODE.getattr:
        return attributesReply(inode);
      case OPCODE.setattr:
        return this.setAttributes(inode, request);
      case OPCODE.readlink:
        return inode.target;

      case OPCODE.mknod:
        return handOut(this.create(request, request.u32(0), placeAt(16)));
      case OPCODE.mkdir:
        return handOut(this.create(request, S_IFDIR | request.u32(0), placeAt(8)));
      case OPCODE.symlink:
        return handOut(this.createSymbolicLink(request, placeAt(0)));
      case OPCODE.link:
        return handOut(disk.names.link(disk.names.get(request.u64(0)), placeAt(8)));
      case OPCODE.unlink:
      case OPCODE.rmdir:
        disk.names.remove(placeAt(0));
        return EMPTY;
      case OPCODE.rename:
        return this.rename(inode, request, { flags: 0, namesOffset: 8 });
      case OPCODE.rename2:
        return this.rename(inode, request, { flags: request.u32(8), namesOffset: 16 });

      case OPCODE.create:
        return this.openNew(this.create(request, request.u32(4), placeAt(16)));
      case OPCODE.tmpfile:
        return this.openNew(this.createOwned(request, request.u32(4), inode));
      case OPCODE.open:
        return this.open(inode);
      case OPCODE.read:
        return inode.file!.read(request.u64(8), request.u32(16));
      case OPCODE.write:
        return this.write(inode, request);
      case OPCODE.fallocate:
        return this.fallocate(inode, request);
      case OPCODE.fsync:
      case OPCODE.fsyncdir:
        return this.sync(inode, request);
      case OPCODE.release:
        disk.close(inode);
        this.openFiles.close(request.u64(0));
        return EMPTY;

      case OPCODE.opendir:
        return openReply(++this.lastDirectoryHandle, false);
      case OPCODE.readdir:
        return this.list(inode, request);
      case OPCODE.releasedir:
        this.listings.delete(request.u64(0));
        return EMPTY;

      case OPCODE.ioctl:
        throw new CallError('ENOTTY');
      case OPCODE.setxattr:
        throw this.unsupported('setxattr');
      default:
        throw new CallError('ENOSYS');
    }
  }

  private unsupported(call: string): CallError {
    this.onUnsupported(call);
    return new CallError('EOPNOTSUPP');
  }

  private forgetAll(request: FuseRequest): void {
    for (let index = 0; index < request.u32(0); index++) {
      const offset = 8 + index * 16;
      this.disk.names.forget(request.u64(offset), request.u64(offset + 8));
    }
  }

  private setAttributes(inode: Inode, request: FuseRequest): Reply {
    const fields = request.u32(0);
    if (fields & SETS.size) {
      this.disk.resize(inode, checkedSize(request.u64(16)));
      inode.markModified();
    }
    if (fields & SETS.mode) inode.mode = (inode.mode & S_IFMT) | (request.u32(68) & ~S_IFMT);
    if (fields & SETS.uid) inode.uid = request.u32(76);
    if (fields & SETS.gid) inode.gid = request.u32(80);
    if (fields & SETS.accessed) inode.accessedNs = request.timeNs(32, 56);
    if (fields & SETS.modified) inode.modifiedNs = request.timeNs(40, 60);

    inode.changedNs = nowNs();
    this.disk.touch(inode);
    return attributesReply(inode);
  }

  private create(request: FuseRequest, mode: number, place: Place): Inode {
    return this.disk.names.link(this.createOwned(request, mode, place.directory), place);
  }

  /** A directory with the setgid bit passes on its group, and to a subdirectory the bit too. */
  private createOwned({ uid, gid }: FuseRequest, mode: number, parent: Inode): Inode {
    const inheritedBit = parent.mode & SET_GROUP_ID;
    const inode = this.disk.createInode((mode & S_IFMT) === S_IFDIR ? mode | inheritedBit : mode);
    inode.uid = uid;
    inode.gid = inheritedBit ? parent.gid : gid;
    return inode;
  }

  private createSymbolicLink(request: FuseRequest, place: Place): Inode {
    const link = this.create(request, S_IFLNK | 0o777, place);
    link.target = Buffer.from(request.names(0)[1]!, 'latin1');
    return link;
  }

  private rename(
    directory: Inode,
    request: FuseRequest,
    { flags, namesOffset }: { flags: number; namesOffset: number },
  ): Reply {
    if (flags & ~(RENAME.noReplace | RENAME.exchange))
      throw this.unsupported('renameat2 with RENAME_WHITEOUT');

    const { names } = this.disk;
    const [oldName = '', newName = ''] = request.names(namesOffset);
    const from = { directory, name: oldName };
    const to = { directory: names.get(request.u64(0)), name: newName };

    return this.afterDevice(request, (hasFailed) => {
      if (hasFailed) throw new CallError('EIO');
      if (flags & RENAME.exchange) names.exchange(from, to);
      else this.disk.rename(from, to);
    });
  }

  private open(inode: Inode): Buffer {
    return openReply(this.openFiles.open(), !inode.isCacheStale);
  }

  private openNew(inode: Inode): Reply {
    return Buffer.concat([handOut(inode), this.open(inode)]);
  }

  private write(inode: Inode, request: FuseRequest): Reply {
    const [handle, offset, length] = [request.u64(0), request.u64(8), request.u32(16)];
    checkedSize(offset + length);

    // These are the last mapped pages of a killed process. An error would reach the next process that syncs the file.
    if (this.openFiles.isFromEarlierBoot(handle)) {
      this.invalidate(inode);
      return writeReply(length);
    }

    // The kernel would take a short write of mapped pages for a whole one. It keeps the pages after an error too.
    const isMapped = isMappedWrite(request);
    if (isMapped) this.mappedWriteCount++;
    if (isMapped && !this.disk.hasRoomFor(inode, { start: offset, end: offset + length })) {
      inode.isCacheStale = true;
      throw new CallError('ENOSPC');
    }

    const bytes = Buffer.from(request.body.subarray(40, 40 + length));
    const writtenBytes = this.disk.write(inode, offset, bytes);
    if (!isMapped && request.u32(32) & constants.O_DSYNC)
      this.openFiles.noteSyncedWrite(handle, request.threadId, {
        start: offset,
        end: offset + writtenBytes,
      });
    return writeReply(writtenBytes);
  }

  private fallocate(inode: Inode, request: FuseRequest): Reply {
    const { disk } = this;
    const [start, length, mode] = [request.u64(8), request.u64(16), request.u32(24)];
    const range = { start, end: checkedSize(start + length) };

    if (mode & (FALLOCATE.punchHole | FALLOCATE.zeroRange)) disk.zero(inode, range);
    if (!(mode & FALLOCATE.punchHole)) disk.allocate(inode, range);
    if (!(mode & FALLOCATE.keepSize) && range.end > inode.size) disk.resize(inode, range.end);
    return EMPTY;
  }

  private sync(inode: Inode, request: FuseRequest): Reply {
    const { faults, queue } = this.disk;
    const isDataOnly = (request.u32(8) & DATA_ONLY) !== 0;
    const range = inode.file && this.openFiles.takeSyncedRange(request.u64(0), request.threadId);
    const endSync = this.disk.beginSync(inode, isDataOnly, range);

    const isHealthy = faults.isEmpty && !queue.isHalted;
    if (isHealthy && !inode.file?.dirtyCount) {
      endSync(false);
      return EMPTY;
    }

    return this.afterDevice(request, (hasFailed) => {
      endSync(hasFailed);
      if (hasFailed) throw new CallError('EIO');
    });
  }

  private afterDevice(
    { unique, threadId }: FuseRequest,
    work: (hasFailed: boolean) => void,
  ): Reply {
    const complete = (hasFailed: boolean) =>
      this.answer(unique, () => {
        work(hasFailed);
        return EMPTY;
      });
    const abandon = () => this.replies.refuse(unique, 'EIO');

    this.disk.queue.add({ unique, threadId, complete, abandon });
    return undefined;
  }

  private list(directory: Inode, request: FuseRequest): Reply {
    const [handle, first, maxBytes] = [request.u64(0), request.u64(8), request.u32(16)];
    if (first === 0 || !this.listings.has(handle)) {
      const { parent = directory, entries } = directory;
      this.listings.set(handle, [['.', directory], ['..', parent], ...entries!]);
    }
    return directoryReply(this.listings.get(handle)!, first, maxBytes);
  }
}

/** The kernel counts each entry that it gets, until it forgets the inode. */
function handOut(inode: Inode | undefined): Buffer {
  if (inode) inode.lookups++;
  return entryReply(inode);
}

function checkedSize(size: number): number {
  if (size > MAX_FILE_BYTES) throw new CallError('EFBIG');
  return size;
}
