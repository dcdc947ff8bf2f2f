/** ViewFS is not modelled, and each way to it says so. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const clusterWith = (keys: Record<string, string>) => ({
  hosts: { m1: { roles: ['NameNode'] } },
  conf: { 'core-site.xml': keys },
});

test('each client refuses ViewFS by name, and the refusal does not count as a missing file', async () => {
  const refused = ['dfs -ls /', 'dfs -ls viewfs://all/a', 'fsck /', 'dfsadmin -report'].map(
    (words) => ({
      host: 'm1',
      run: `hdfs ${words}`,
      exit: 'any',
      expect: { output: { contains: 'not modelled: ViewFS' } },
    }),
  );
  const { result } = await play({
    cluster: clusterWith({ 'fs.defaultFS': 'viewfs://all' }),
    timeline: [...refused, { host: 'm1', run: 'hdfs dfs -test -e /a', exit: 1 }],
  });
  expect(result.failure?.message).toContain(
    'ViewFS is not modelled, so the exit status proves nothing',
  );
});

test('a mount table behind the scheme hdfs gets a note', async () => {
  const { result } = await play({
    cluster: clusterWith({ 'fs.hdfs.impl': 'org.apache.hadoop.hdfs.ViewDistributedFileSystem' }),
    timeline: [{ host: 'm1', run: 'hdfs dfs -ls /' }],
  });
  expect(result.caveats?.map(({ name }) => name)).toContain('ViewFS');
});
