/** Checks shared by several operations: leases, paths and inode ids. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { blockName, extendedName } from '../../protocols/block-names.ts';
import type { Block, ExtendedBlock } from '../../protocols/blocks.ts';
import type { BlockInfo, INodeFile } from '../blocks/block-info.ts';
import { HDFS_EXCEPTION } from './exceptions.ts';
import { describeLease } from './lease-manager.ts';
import type { Namesystem } from './namesystem.ts';

/** Returns the open file if this client holds its lease. @throws LeaseExpiredException, FileNotFoundException */
export function checkLease(
  ns: Namesystem,
  src: string,
  clientName: string,
  fileId: number,
): INodeFile {
  const inode = ns.dir.inode(fileId) ?? (fileId > 0 ? null : ns.dir.lookup(src));
  const lease = ns.leases.get(clientName);
  const who = lease ? describeLease(lease) : `Holder ${clientName} does not have any open files.`;
  const where = `${src} (inode ${fileId}) ${who}`;
  if (!inode) throw new JavaException(JAVA.fileNotFound, `File does not exist: ${where}`);
  if (inode.kind === 'directory') throw leaseExpired(`INode is not a regular file: ${where}`);
  if (!inode.writer) throw leaseExpired(`File is not open for writing: ${where}`);

  const owner = inode.writer.clientName;
  if (owner === clientName) return inode;
  throw leaseExpired(`Client (=${clientName}) is not the lease owner (=${owner}: ${where}`);
}

/** Returns the block if it is under construction by this client. @throws IOException */
export function checkPipeline(
  ns: Namesystem,
  block: ExtendedBlock,
  clientName: string,
): { readonly file: INodeFile; readonly stored: BlockInfo } {
  const stored = ns.blocks.ofFile(block.id);
  if (!stored) throw ioError(`${extendedName(block)} does not exist.`);
  if (stored.state !== 'UNDER_CONSTRUCTION') {
    throw ioError(
      `Unexpected BlockUCState: ${extendedName(block)} is ${stored.state} but not UNDER_CONSTRUCTION`,
    );
  }

  const { file } = stored;
  if (!file?.writer) {
    throw ioError(
      `The file ${blockName(stored)} belonged to does not exist or it is not under construction.`,
    );
  }
  if (file.writer.clientName === clientName) return { file, stored };

  throw leaseExpired(
    `Lease mismatch: ${extendedName(block)} is accessed by a non lease holder ${clientName}`,
  );
}

function leaseExpired(message: string): JavaException {
  return new JavaException(HDFS_EXCEPTION.leaseExpired, message);
}

/** @throws IOException for a block of another block pool */
export function checkPool(ns: Namesystem, block: ExtendedBlock | null): void {
  if (block === null || block.poolId === ns.poolId) return;
  throw ioError(`Unexpected BlockPoolId ${block.poolId} - expected ${ns.poolId}`);
}

/** Compares id and generation stamp. */
export function sameBlock(a: Block | null | undefined, b: Block | null | undefined): boolean {
  return a?.id === b?.id && a?.stamp === b?.stamp;
}
