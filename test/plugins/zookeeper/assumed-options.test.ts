/** TLS options that no file sets are assumed, so a run that relies on them proves nothing about the real servers. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const NETTY = { serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory' };

test.each([
  [{ secureClientPort: 2281 }, 'unknown'],
  [{ sslQuorum: true }, 'unknown'],
  [{ secureClientPort: 2281, ...NETTY }, 'pass'],
])('an ensemble with %j has the verdict %s', async (zooCfg, verdict) => {
  const run = await play(
    {
      cluster: { extends: 'quorate/zookeeper', conf: { 'zoo.cfg': zooCfg } },
      timeline: [{ expect: { cluster: 'led' } }],
    },
    { strict: true },
  );
  expect(run.verdict).toBe(verdict);
});
