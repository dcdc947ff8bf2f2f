/** `ApplicationCLI` takes generic options after the name of its subcommand. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test('`yarn application` applies `-D`, and `yarn logs` rejects it', async () => {
  const options =
    '-Dyarn.resourcemanager.address=m1:1234 -D yarn.resourcemanager.connect.max-wait.ms=1';
  const run = await play({
    cluster: {
      hosts: { m1: { roles: ['NameNode', 'DataNode', 'ResourceManager', 'NodeManager'] } },
    },
    timeline: [
      { host: 'm1', run: 'yarn app -Dyarn.resourcemanager.connect.max-wait.ms=10000 -list' },
      {
        host: 'm1',
        run: `timeout 5 yarn application ${options} -list`,
        exit: 'nonzero',
        expect: { stderr: { matches: 'Connecting to ResourceManager at .*:1234' } },
      },
      {
        host: 'm1',
        run: 'yarn logs -Da=b -applicationId application_1_0001',
        exit: 255,
        expect: { stderr: 'options parsing failed: Unrecognized option: -Da=b' },
      },
    ],
  });
  run.expectPassed();
});
