/** `hdfs debug recoverLease`: closes a file whose writer has died. */

import { isJava, JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { parsePath } from '../fs/path.ts';
import { takeOption } from '../hdfs-tool.ts';
import type { DebugCommand } from './debug-command.ts';

const PAUSE_MS = 5_000;

export const recoverLease: DebugCommand = {
  usage: 'recoverLease -path <path> [-retries <num-retries>]',
  help: '  Closes a file whose writer is gone.',
  async run(sys, args, conf) {
    const typed = takeOption('-path', args);
    const retries = takeOption('-retries', args) ?? '1';

    if (typed === undefined) {
      return sys.fail(1, 'You must supply a -path argument to recoverLease.');
    }
    if (!/^[+-]?\d+$/.test(retries)) {
      const why = `java.lang.NumberFormatException: For input string: "${retries}"\n`;
      return sys.fail(1, `Failed to parse the argument to -retries: ${why}`);
    }

    const { scheme, authority, path: src } = parsePath(typed);
    if (scheme !== undefined && scheme !== 'hdfs') {
      const needed = `needed scheme hdfs, but got: ${scheme}`;
      return sys.fail(1, `Invalid filesystem for path ${typed}: ${needed}`);
    }

    const { client } = DistributedFileSystem.of(sys, conf, authority && `hdfs://${authority}`);
    const most = Number(retries);
    for (let tries = 1; ; tries++) {
      try {
        if (await client.namenode.recoverLease({ src, clientName: client.clientName })) {
          sys.print(`recoverLease SUCCEEDED on ${typed}`);
          return 0;
        }
        sys.fail(1, 'recoverLease returned false.');
      } catch (error) {
        if (!(error instanceof JavaException)) throw error;
        // Hadoop prints a remote stack trace here. Only its leading newline is reproduced.
        sys.fail(1, `recoverLease got exception: ${error.message}${error.remote ? '\n' : ''}`);
        if (isJava(error, JAVA.fileNotFound)) {
          return sys.fail(1, `Giving up on recoverLease for ${typed} after 1 try`);
        }
      }
      if (tries >= most) break;

      sys.fail(1, `Retrying in ${PAUSE_MS} ms...`);
      await sys.sleep(PAUSE_MS);
      sys.fail(1, `Retry #${tries}`);
    }

    const after = most === 1 ? '1 try.' : `${most} tries.`;
    return sys.fail(1, `Giving up on recoverLease for ${typed} after ${after}`);
  },
};
