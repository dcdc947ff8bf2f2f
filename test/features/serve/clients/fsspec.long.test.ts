/** fsspec, with which Python programs use WebHDFS. */

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { serve } from '../../../../features/test-api/index.ts';
import { runClient } from './client-program.ts';
import { missing } from './missing.ts';

const PYTHON = '/usr/bin/python3';
const reason = missing('python3-fsspec', PYTHON, '-c', 'import fsspec, requests');
const title = `fsspec${reason === undefined ? '' : `: ${reason}`}`;

describe.skipIf(reason !== undefined)(title, () => {
  test('writes and reads HDFS, and fails over to the other NameNode', async () => {
    await using cluster = await serve('clusters/ha-hdfs/cluster.yaml', { web: true });
    const urls = Object.values(cluster.web.NameNode!);
    const program = join(import.meta.dirname, 'fsspec', 'files.py');
    expect(await runClient(cluster, PYTHON, [program, ...urls])).toMatchInlineSnapshot(`
      [
        "written b'first\\nsecond\\n'",
        "part b'second'",
        "big is whole True",
        "found ['/data/a.txt', '/data/deep/big']",
        "size 2097165",
        "? kill active NameNode",
        "still there b'first\\nsecond\\n'",
        "renamed ['/data/b.txt', '/data/deep']",
        "gone File does not exist: /data/a.txt",
        "left []",
      ]
    `);
  });
});
