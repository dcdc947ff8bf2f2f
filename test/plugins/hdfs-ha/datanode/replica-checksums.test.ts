import { expect, test } from 'vitest';
import { ReplicaChecksums } from '../../../../plugins/hdfs-ha/datanode/replica-checksums.ts';
import { crc32c } from '../../../../plugins/hdfs-ha/transfer/crc32c.ts';

test('the checksum of a replica follows appends, truncation and damage to its old bytes', () => {
  const checksums = new ReplicaChecksums();
  for (const text of ['one', 'one two', 'One two three', 'One', `One${'\0'.repeat(9_000)}`, '']) {
    const bytes = new TextEncoder().encode(text);
    expect(checksums.of(bytes)).toBe(crc32c(bytes));
  }
});
