/** `hdfs dfsadmin -allowSnapshot` and `-disallowSnapshot`. */

import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { absolutePath } from '../fs/path-data.ts';
import type { AdminCommand } from './admin.ts';

export const snapshotCommands: Readonly<Record<string, AdminCommand>> = {
  allowSnapshot: {
    min: 1,
    max: 1,
    async run({ sys, client }, [directory = '']) {
      const src = absolutePath(new DistributedFileSystem(client), directory);
      await client.namenode.allowSnapshot({ src });
      sys.print(`Allowing snapshot on ${directory} succeeded`);
    },
  },
  disallowSnapshot: {
    min: 1,
    max: 1,
    async run({ sys, client }, [directory = '']) {
      const src = absolutePath(new DistributedFileSystem(client), directory);
      await client.namenode.disallowSnapshot({ src });
      sys.print(`Disallowing snapshot on ${directory} succeeded`);
    },
  },
};
