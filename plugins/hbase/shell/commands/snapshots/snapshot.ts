/** `snapshot`: takes a snapshot of a table. */

import { argumentError, integer, isTrue, tableName } from '../../arguments.ts';
import { ANY_NUMBER, type ShellCommand } from '../../command.ts';
import { isHash, textOf, type Value } from '../../ruby/values.ts';

export const snapshot: ShellCommand = {
  takes: [2, ANY_NUMBER],
  about:
    'Take a snapshot of a table. SKIP_FLUSH leaves out what is only in memory, and the master\ndeletes the snapshot after TTL seconds.',
  examples: [
    "snapshot 'sourceTable', 'snapshotName'",
    "snapshot 'namespace:sourceTable', 'snapshotName', {SKIP_FLUSH => true, TTL => 86400}",
  ],
  async run(shell, table, name, ...given): Promise<Value | void> {
    if (typeof name !== 'string') throw argumentError('Snapshot name must be of type String');
    const { snapshots } = await shell.admin();
    const options = given.find(isHash);
    const ttl = options?.get('TTL');
    await snapshots.take(textOf(name), tableName(table), {
      isFlushed: !isTrue(options?.get('SKIP_FLUSH')),
      ...(ttl !== undefined && { ttlSeconds: integer(ttl, 'TTL') }),
    });
    return given.length > 0 ? given : undefined;
  },
};
