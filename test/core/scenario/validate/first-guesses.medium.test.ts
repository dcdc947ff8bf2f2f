/** The error for a plausible wrong guess shows what to write instead. */

import { expect, test } from 'vitest';
import { play } from '../../../../features/test-api/index.ts';

test.each([
  ['fault: kill, process: meta HRegionServer', '`HRegionServer of hbase:meta`'],
  ['fault: kill, process: HRegionServer hosting meta', '`HRegionServer of hbase:meta`'],
  ['fault: kill, process: all DataNode', '`each DataNode`'],
  ['fault: kill, process: NameNode active', 'did you mean `active NameNode`?'],
  ['fault: reboot, host: active-namenode', 'did you mean `active NameNode`?'],
  ['fault: kill, process: DataNode on m3', 'add `host: m3`'],
  ['fault: kill, process: nn1', 'available roles:'],
  ['fault: kill, process: zkCli', 'did you mean `zkCli.sh`?'],
  ['fault: kill, process: ZooKeeperMian', 'did you mean `ZooKeeperMain`?'],
  ['fault: kill, process: ZooKeeperMain on c1', 'write `process: ZooKeeperMain`'],
  ['fault: reboot, host: ZooKeeperMain', 'is a client'],
  ['fault: start, process: DataNode', '`{ heal: daemons }`'],
  ['fault: partition, between: [m1, others]', 'did you mean `rest`?'],
  ['fault: pause, process: alice, duration: 5s', 'did you mean `for`?'],
  ['expect: { count: alice, is: 0 }', '`alice` is a terminal'],
  ['expect: { process: alice, is: gone }', '`alice` is a terminal'],
  ['expect: { hdfs: /a, replicas: 3 }', '`live-replicas`'],
  ['expect: { metric: users.errors, is: 0 }', 'did you mean `measure`?'],
  ['expect: { measure: error-rate, is: 0 }', 'did you mean `users.error-rate`?'],
  ['expect: { measure: users.error-rate, is: below 1% }', 'use `less than 1%`'],
])('the error for { %s } says: %s', async (step, hint) => {
  const scenario = `cluster: quorate/hbase-tuned
workloads: { users: { workload: hbase/rows, host: c1 } }
timeline:
  - { host: c1, terminal: alice, run: zkCli.sh }
  - { ${step} }
`;
  await expect(play(scenario)).rejects.toThrow(hint);
});
