/** `hbase snapshot create`: takes a snapshot as the shell does. */

import { JavaException } from '../../hadoop-common/api.ts';
import { HBaseConnection } from '../client/connection.ts';
import { defineTool } from './options.ts';

export const createSnapshot = defineTool({
  summary: 'Takes a snapshot of an HBase table',
  usage: 'hbase snapshot create -t TABLE -n NAME',
  synopsis: 'hbase snapshot create <options>',
  options: {
    '-t <arg>': 'the table',
    '-n <arg>': 'the name of the new snapshot',
    '-s <arg>': 'FLUSH, or SKIPFLUSH to leave out what is only in memory',
  },
  required: ['t', 'n'],
  async run({ sys, conf, options }) {
    const connection = new HBaseConnection(sys, conf);
    const type = (options.get('s') ?? 'FLUSH').toUpperCase();
    try {
      const isFlushed = type !== 'SKIPFLUSH';
      const { snapshots } = connection.admin;
      await snapshots.take(options.get('n') ?? '', options.get('t') ?? '', { isFlushed });
      return 0;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return sys.fail(255, `failed to take the snapshot: ${error.text}`);
    } finally {
      await connection.close();
    }
  },
});
