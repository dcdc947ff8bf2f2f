/** The balancer: what it says, as recorded from Hadoop 3.3.6, what it plans, and what it moves. */

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  BalancerParameters,
  USAGE,
} from '../../../plugins/hdfs-ha/commands/balancer/parameters.ts';
import { MovePlan } from '../../../plugins/hdfs-ha/commands/balancer/plan.ts';
import { apartFromHelp } from '../../support/help.ts';
import { play } from '../../support/play.ts';
import { on, onPair } from './pair.ts';

interface Recorded {
  readonly run: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/** Without times and the names of block pools. */
function cleaned(text: string): string {
  return text
    .replace(/^[\d-]{10} [\d:,]{12} /gm, '')
    .replace(/[A-Z][a-z]{2} \d+, \d{4} [\d:]+ [AP]M +/g, '<date> ')
    .replace(/took [\d.]+ \w+/g, 'took <time>')
    .replace(/BP-\d+-[\d.]+-\d+/g, '<pool>')
    .replace(/^\n+|\n+$/g, '');
}

test('options, mistakes and bandwidths are answered as by the real one', async () => {
  const file = new URL('./golden/balancer.json', import.meta.url);
  const recorded: readonly Recorded[] = JSON.parse(readFileSync(file, 'utf8'));
  const steps = recorded.flatMap(({ run, exit }) => {
    const step = { host: 'm1', run, exit };
    // The DataNodes hear of a new bandwidth in the answer to a heartbeat.
    return run.endsWith('Bandwidth 5m') ? [step, { wait: '3s' }] : [step];
  });
  const played = await onPair(steps, {
    hdfs: { 'dfs.datanode.balance.bandwidthPerSec': '10m' },
  });
  const commands = played.steps.filter(({ setup }) => !setup).flatMap((step) => step.commands);
  const seen = commands.map(({ output, exit }, at) => {
    const said = (wanted: string) =>
      output.map(({ stream, text }) => (stream === wanted ? text : '')).join('');
    const stderr = cleaned(said('stderr')).replace(USAGE, '<usage>');
    return { run: recorded[at]!.run, stdout: cleaned(said('stdout')), stderr, exit };
  });
  expect(apartFromHelp(seen, recorded)).toEqual(recorded);
});

test('a plan moves blocks only from fuller DataNodes, and never more than their excess', async () => {
  const node = fc.record({ capacity: fc.integer({ min: 1, max: 1e6 }), share: fc.nat(100) });
  const nodes = fc.array(fc.tuple(node, fc.integer({ max: 2, min: 0 })), { minLength: 1 });
  const conf = { read: ({ name }: { name: string }) => (name === 'dfs.blocksize' ? 1 : 1e12) };
  const log = { info: () => undefined };
  const check = (all: [{ capacity: number; share: number }, number][], threshold: number) => {
    const reports = all.map(([{ capacity, share }, rack], at) => {
      const dfsUsed = Math.floor((capacity * share) / 100);
      const storage = { capacity, dfsUsed, remaining: capacity - dfsUsed };
      return { datanode: { uuid: `${at}`, rack: `/${rack}` }, storages: [storage] };
    });
    const parameters = Object.assign(new BalancerParameters(), { threshold });
    const plan = new MovePlan(log as never, conf as never, parameters, reports as never);
    const bytes = plan.choose();
    const { capacity, used } = reports.reduce(
      (sum, { storages: [one] }) => ({
        capacity: sum.capacity + one!.capacity,
        used: sum.used + one!.dfsUsed,
      }),
      { capacity: 0, used: 0 },
    );
    const surplus = (uuid: string) => {
      const [one] = reports[Number(uuid)]!.storages;
      return one!.dfsUsed - (used * one!.capacity) / capacity;
    };
    const taken = new Map<string, number>();
    for (const source of plan.sources) {
      expect(source.scheduledBytes).toBeLessThanOrEqual(surplus(source.datanode.uuid) + 1);
      for (const { target, bytes: size } of source.tasks) {
        const { uuid } = target.datanode;
        taken.set(uuid, (taken.get(uuid) ?? 0) + size);
      }
    }
    for (const [uuid, size] of taken) expect(size).toBeLessThanOrEqual(1 - surplus(uuid));
    if (plan.bytesLeftToMove > all.length) expect(bytes).toBeGreaterThan(0);
  };
  await fc.assert(fc.property(nodes, fc.integer({ min: 1, max: 100 }), check), {
    seed: 1,
    numRuns: 300,
  });
});

const RACKS = `#!/bin/bash
for address in "$@"; do
  case $address in
    *.[23]) echo /one ;;
    *) echo /two ;;
  esac
done
`;

test('racks keep their replicas, one balancer runs at a time, and a failover stops it', async () => {
  const report = 'for host in m{1..4}; do hdfs dfsadmin -triggerBlockReport $host:9867; done';
  const played = await play({
    cluster: {
      extends: 'clusters/ha-hdfs/cluster.yaml',
      hosts: { m4: { ip: '192.168.0.5' } },
      disk: { capacity: '200MB' },
      conf: {
        workers: 'm1\nm2\nm3\nm4\n',
        '/root/racks.sh': RACKS,
        'core-site.xml': { 'net.topology.script.file.name': '/root/racks.sh' },
        'hdfs-site.xml': {
          'dfs.replication': 2,
          'dfs.blocksize': '16k',
          'dfs.namenode.fs-limits.min-block-size': '16k',
          'dfs.balancer.getBlocks.min-block-size': '1k',
          'dfs.datanode.du.reserved': '199600000',
          'dfs.datanode.balance.bandwidthPerSec': '20k',
        },
      },
    },
    start: 'running',
    timeline: [
      on('m1', `seq 1 40000 | hdfs dfs -put - /numbers; ${report}`),
      // m1 has a replica of each block, and the other rack has the other one.
      {
        ...on('m1', 'hdfs balancer -threshold 5 -exclude m2 -idleiterations 1', {
          stdout: { contains: 'No block has been moved for 1 iterations. Exiting...' },
        }),
        exit: 253,
      },
      on('m1', 'hdfs --daemon start balancer -threshold 2; hdfs dfs -cat /system/balancer.id', {
        stdout: 'm1',
      }),
      {
        ...on('m2', 'hdfs balancer', {
          stdout: { contains: 'java.io.IOException: Another Balancer is running..  Exiting ...' },
        }),
        exit: 252,
      },
      on('m1', 'hdfs --daemon stop balancer; hdfs dfs -ls /system', { stdout: '' }),
      on('m1', 'hdfs balancer -threshold 5; hdfs fsck /numbers', {
        stdout: {
          contains: [
            'The cluster is balanced. Exiting...',
            'Over-replicated blocks:\t0',
            'Mis-replicated blocks:\t\t0',
            'Average block replication:\t2.0',
          ],
        },
      }),
      // The new active NameNode trusts no replica until the DataNodes have listed all of them again.
      on('m1', 'hdfs haadmin -failover nn1 nn2; seq 1 20000 | hdfs dfs -put - /more'),
      {
        ...on('m1', 'hdfs balancer -threshold 1 -idleiterations 2', {
          stdout: { contains: 'No block has been moved for 2 iterations. Exiting...' },
        }),
        exit: 253,
      },
      on('m1', `${report}; hdfs balancer -threshold 8`),
    ],
  } as never);
  played.expectPassed();
});

test('all nameservices are balanced, each with its own lock', async () => {
  const played = await play({
    cluster: {
      plugins: ['hadoop-common', 'hdfs-ha'],
      hosts: ['m1', 'm2'],
      conf: {
        'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
        'hdfs-site.xml': {
          'dfs.nameservices': 'sales,stock',
          'dfs.namenode.rpc-address.sales': 'm1:9000',
          'dfs.namenode.rpc-address.stock': 'm2:9000',
        },
      },
    },
    start: 'running',
    timeline: [
      on('m1', 'timeout 60 hdfs balancer', {
        stdout: { contains: ['  hdfs://m1:9000\n', '  hdfs://m2:9000\n'] },
      }),
    ],
  } as never);
  played.expectPassed();
});
