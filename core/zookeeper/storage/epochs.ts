/**
 * The two epochs that a server keeps on disk. `acceptedEpoch` is the lowest leader epoch that the server may follow.
 * `currentEpoch` is the epoch of the last leader that it synchronized with.
 */

import type { Disk, SystemError } from '../../simulator/host/system.ts';
import { assert } from '../../simulator/kernel/assert.ts';
import { replaceFile, StorageError } from './files.ts';

const ACCEPTED = 'acceptedEpoch';
const CURRENT = 'currentEpoch';

export class Epochs {
  accepted = 0;
  current = 0;
  /** True if an epoch was derived from the last zxid and is not on disk yet. */
  private isStale = false;

  constructor(
    private readonly disk: Disk,
    private readonly directory: string,
  ) {}

  /**
   * Reads both epochs, deriving a missing epoch from the last zxid. The last zxid's epoch may exceed currentEpoch
   * only after a crash before {@link commitCurrent}. @throws StorageError
   */
  load(lastZxid: bigint): void {
    const epochOfZxid = Number(lastZxid >> 32n);
    this.current = this.readOr(CURRENT, epochOfZxid);

    if (epochOfZxid > this.current) {
      const prepared = this.read(`${CURRENT}.tmp`);
      if (prepared === undefined || prepared < epochOfZxid) {
        throw new StorageError(
          `The current epoch, ${this.current.toString(16)}, is older than the last zxid, ${lastZxid}`,
        );
      }
      this.current = epochOfZxid;
      this.isStale = true;
    }
    this.accepted = this.readOr(ACCEPTED, epochOfZxid);

    if (this.accepted < this.current) {
      throw new StorageError(
        `The accepted epoch, ${this.accepted.toString(16)} is less than the current epoch, ${this.current.toString(16)}`,
      );
    }
  }

  get areStored(): boolean {
    return [CURRENT, ACCEPTED].every((name) => this.read(name) !== undefined);
  }

  /** Whether the previous process died between {@link prepareCurrent} and {@link commitCurrent}. */
  get wasChanging(): boolean {
    return (this.read(`${CURRENT}.tmp`) ?? -1) > (this.read(CURRENT) ?? 0);
  }

  persist(done: (error?: SystemError) => void): void {
    if (!this.isStale) return done();
    this.isStale = false;
    this.setCurrent(this.current, (error) => {
      if (error === undefined) this.setAccepted(this.accepted, done);
      else done(error);
    });
  }

  /** Stores the accepted epoch, which is durable when `done` is called. */
  setAccepted(epoch: number, done: (error?: SystemError) => void): void {
    assert(epoch >= this.accepted, 'the accepted epoch never decreases');
    replaceFile(this.disk, `${this.directory}/${ACCEPTED}`, `${epoch}`, (error) => {
      if (error === undefined) this.accepted = epoch;
      done(error);
    });
  }

  /** Writes the new current epoch to a temporary file, which {@link commitCurrent} renames into place. */
  prepareCurrent(epoch: number, done: (error?: SystemError) => void): void {
    const path = `${this.directory}/${CURRENT}.tmp`;
    this.disk.write(path, `${epoch}`);
    this.disk.fsync(path, done);
  }

  commitCurrent(epoch: number, done: (error?: SystemError) => void): void {
    const path = `${this.directory}/${CURRENT}`;
    this.disk.rename(`${path}.tmp`, path, (error) => {
      if (error === undefined) this.current = epoch;
      done(error);
    });
  }

  setCurrent(epoch: number, done: (error?: SystemError) => void): void {
    this.prepareCurrent(epoch, (error) => {
      if (error === undefined) this.commitCurrent(epoch, done);
      else done(error);
    });
  }

  private read(name: string): number | undefined {
    const path = `${this.directory}/${name}`;
    return this.disk.exists(path) ? parseEpoch(this.firstLine(path)) : undefined;
  }

  private readOr(name: string, otherwise: number): number {
    const path = `${this.directory}/${name}`;
    if (!this.disk.exists(path)) {
      this.isStale = true;
      return otherwise;
    }
    const value = this.read(name);
    if (value === undefined) {
      throw new StorageError(`Found ${this.firstLine(path) ?? 'null'} in ${path}`);
    }
    return value;
  }

  private firstLine(path: string): string | undefined {
    const text = this.disk.readText(path);
    return text === '' ? undefined : text.split(/\r\n|\r|\n/, 1)[0];
  }
}

/** Parses a 64-bit integer. Undefined where Java's `Long.parseLong` throws. */
function parseEpoch(line: string | undefined): number | undefined {
  if (line === undefined || !/^[+-]?\d+$/.test(line)) return undefined;
  const value = BigInt(line.replace('+', ''));
  return BigInt.asIntN(64, value) === value ? Number(value) : undefined;
}
