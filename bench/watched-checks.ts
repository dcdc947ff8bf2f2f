/**
 * Measures how the cost of each kind of continuous check grows when a run is ten times as long. A linear check costs
 * ten times as much.
 */

import type { Figure } from './figure.ts';
import { load, play } from './play.ts';

const SHORT_SECONDS = 100;
const SHORT_RUNS = 3;

const ZOOKEEPER = `cluster: quorate/zookeeper
workloads: { load: { workload: zookeeper/counters, host: c1, every: 1s } }
timeline:
  - { host: c1, run: "while true; do seq 50 >>/tmp/out; echo srvr | nc m1 2181 >/dev/null; sleep 1; done &" }`;
/** Fast clients, so that the cost of reading their history shows. */
const CLIENTS = `cluster: quorate/zookeeper
workloads: { load: { workload: zookeeper/counters, host: c1, every: 300ms } }
timeline:
  - { fault: delay, from: c1, to: m1, by: 1ms, for: 20s, as: slow }`;
const HDFS = `cluster: quorate/hdfs-ha-tuned
workloads: { load: { workload: hdfs-ha/names, host: c1, every: 1s } }
timeline:`;
const YARN = `cluster: quorate/yarn-ha-tuned
timeline:`;
const HBASE = `cluster: quorate/hbase-tuned
timeline:
  - { host: c1, run: "echo \\"create 't', 'f'\\" | hbase shell -n" }`;

/** Each standard measure, and a value that it never has. */
const MEASURES = {
  ops: '1000000',
  'acknowledged-writes': '1000000',
  errors: '1000000',
  'error-rate': '99%',
  unserved: '1000000',
  rate: '1000000',
  p99: '1h',
  'longest-gap': '1h',
  'longest-outage': '1h',
};

const MEASURE_CHECKS = Object.entries(MEASURES).flatMap(([name, value]) =>
  ['', 'since', 'outside'].map((part) => [
    `measure ${name} ${part}`.trim(),
    [CLIENTS, `{ measure: load.${name}, ${part && `${part}: slow, `}is: at least ${value} }`],
  ]),
);

/** A busy cluster, and a check that never holds there. */
const CHECKS: Readonly<Record<string, readonly [scenario: string, check: string]>> = {
  log: [HDFS, '{ log: NameNode, host: m1, contains: OutOfMemoryError }'],
  file: [ZOOKEEPER, '{ file: /tmp/out, host: c1, contains: OutOfMemoryError }'],
  event: [ZOOKEEPER, '{ event: workload/ended, times: at least 1000000 }'],
  ...Object.fromEntries(MEASURE_CHECKS),
  process: [ZOOKEEPER, '{ process: QuorumPeerMain, host: m1, is: gone }'],
  role: [ZOOKEEPER, '{ role: QuorumPeerMain, host: m1, is: looking }'],
  count: [ZOOKEEPER, '{ count: leader QuorumPeerMain, is: 2 }'],
  cluster: [ZOOKEEPER, '{ not: { cluster: whole } }'],
  znode: [ZOOKEEPER, '{ znode: /none, exists: true }'],
  hdfs: [HDFS, '{ hdfs: /none, exists: true }'],
  datanode: [HDFS, '{ datanode: m3, is: dead }'],
  application: [YARN, '{ application: none, is: FAILED }'],
  row: [HBASE, '{ row: none, table: t, column: "f:c", is: x }'],
  regions: [HBASE, '{ regions: t, open: 5 }'],
};

export const WATCHED_CHECKS: readonly Figure[] = Object.entries(CHECKS).map(
  ([kind, [scenario, check]]) => ({
    name: `a watched check of ${kind}, CPU time at ten times the length`,
    unit: 'x',
    more: false,
    repeats: 1,
    async measure() {
      const cpuFor = (seconds: number) =>
        cpuOfWait(`${scenario}\n  - { steps: [wait: ${seconds}s], never: ${check} }\n`);

      // The first run pays for the compiler, and a single short one is too brief to measure well.
      await cpuFor(10 * SHORT_SECONDS);
      let shortUs = 0;
      for (let run = 0; run < SHORT_RUNS; run++) shortUs += await cpuFor(SHORT_SECONDS);
      return (await cpuFor(10 * SHORT_SECONDS)) / (shortUs / SHORT_RUNS);
    },
  }),
);

async function cpuOfWait(yaml: string): Promise<number> {
  let before = process.cpuUsage();
  let usedUs = 0;
  await play(await load(yaml), 'inline', {
    onStep({ verb }) {
      if (verb === 'wait') usedUs = process.cpuUsage(before).user;
      before = process.cpuUsage();
    },
  });
  return usedUs;
}
