/** Says which system call is behind a request of the kernel, and which files it concerns. */

import { type FuseRequest, isMappedWrite, OPCODE } from './fuse-format.ts';
import { joinName, type NameTree } from './name-tree.ts';

/** Undefined unless it is a call that can trigger a fault. */
export function callNameOf(request: FuseRequest): string | undefined {
  switch (request.opcode) {
    case OPCODE.write:
      // The kernel sends mapped pages when it likes, and no process waits for them.
      return isMappedWrite(request) ? undefined : 'write';
    case OPCODE.fsync:
    case OPCODE.fsyncdir:
      return 'fsync';
    case OPCODE.rename:
    case OPCODE.rename2:
      return 'rename';
    case OPCODE.unlink:
      return 'unlink';
    default:
      return undefined;
  }
}

export function pathsOf(request: FuseRequest, names: NameTree): string[] {
  const pathIn = (directoryId: number, name = '') =>
    joinName(names.pathOf(directoryId) ?? '', name);

  switch (request.opcode) {
    case OPCODE.unlink:
      return [pathIn(request.nodeId, request.names(0)[0])];
    case OPCODE.rename:
    case OPCODE.rename2: {
      const [oldName, newName] = request.names(request.opcode === OPCODE.rename ? 8 : 16);
      return [pathIn(request.nodeId, oldName), pathIn(request.u64(0), newName)];
    }
    default: {
      const path = names.pathOf(request.nodeId);
      return path === undefined ? [] : [path || '.'];
    }
  }
}
