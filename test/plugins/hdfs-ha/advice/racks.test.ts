/** Racks: where replicas go, and what a NameNode of Hadoop 3.3.6 logs when it cannot find a rack. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { DatanodeDescriptor } from '../../../../plugins/hdfs-ha/namenode/blocks/block-info.ts';
import {
  chooseReplicaToDelete,
  chooseTargets,
} from '../../../../plugins/hdfs-ha/namenode/blocks/placement.ts';
import { play } from '../../../support/play.ts';

/** DataNodes with these racks. Their addresses end with their numbers. */
function nodesIn(racks: readonly number[]): DatanodeDescriptor[] {
  return racks.map((rack, at) => {
    const id = { uuid: `${at}`, hostName: `d${at}`, address: `10.0.0.${at}`, xferPort: 9866 };
    const node = new DatanodeDescriptor({ ...id, infoPort: 0, ipcPort: 0 } as never);
    node.rack = `/rack${rack}`;
    const report = { storageId: 's', capacity: 9, dfsUsed: 0, remaining: 9, blockPoolUsed: 0 };
    node.recordHeartbeat([{ ...report, failed: false }], 0, 0, 0);
    return node;
  });
}

test('a new block is on the writer, in two racks, and in no rack with all its replicas', async () => {
  const racks = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 2, maxLength: 12 });
  const cases = fc.record({ racks, replicas: fc.integer({ min: 1, max: 5 }), seed: fc.nat() });
  const check = (each: { racks: number[]; replicas: number; seed: number }) => {
    const nodes = nodesIn(each.racks);
    // Load counts only for the others.
    nodes[0]!.xceivers = 9;
    const request = { replicas: each.replicas, writer: '10.0.0.0', blockSize: 1 };
    const random = new RandomStream(each.seed, 'placement');
    const more = { excluded: new Set<string>(), chosen: [] };
    const targets = chooseTargets({ writable: nodes, preferred: nodes }, random, {
      ...request,
      ...more,
    }).map(({ node }) => node);
    expect(new Set(targets).size).toBe(targets.length);
    expect(targets[0]).toBe(nodes[0]);
    const used = new Set(targets.map(({ rack }) => rack)).size;
    expect(used).toBeGreaterThanOrEqual(Math.min(2, each.replicas, new Set(each.racks).size));
    const hasRoom = nodes.every((node) =>
      nodes.some((descriptor) => descriptor !== node && descriptor.rack === node.rack),
    );
    if (each.replicas === 3 && hasRoom && used > 1) {
      expect(targets[1]!.rack).toBe(targets[2]!.rack);
    }
    if (targets.length > 2) {
      const excess = chooseReplicaToDelete(targets, undefined);
      const left = targets.filter((node) => node !== excess);
      const leftIn = new Set(left.map(({ rack }) => rack)).size;
      expect(leftIn).toBeGreaterThanOrEqual(Math.min(2, used));
    }
  };
  await fc.assert(fc.property(cases, check), { seed: 1, numRuns: 300 });
});

test('internal blocks of a group are spread evenly over the racks that have room', async () => {
  const racks = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 5, maxLength: 16 });
  const check = ({ racks, seed }: { racks: number[]; seed: number }) => {
    const nodes = nodesIn(racks);
    const request = { writer: '10.0.0.0', blockSize: 1, excluded: new Set<string>(), chosen: [] };
    const random = new RandomStream(seed, 'placement');
    const group = { ...request, replicas: 5, siblings: [] };
    const targets = chooseTargets({ writable: nodes, preferred: nodes }, random, group).map(
      ({ node }) => node,
    );
    expect(new Set(targets).size).toBe(5);
    const isIn = (rack: string) => (node: DatanodeDescriptor) => node.rack === rack;
    const counts = targets.map(({ rack }) => targets.filter(isIn(rack)).length);
    for (const { rack } of nodes.filter((node) => !targets.includes(node))) {
      expect(targets.filter(isIn(rack)).length).toBeGreaterThanOrEqual(Math.max(...counts) - 1);
    }
  };
  await fc.assert(fc.property(fc.record({ racks, seed: fc.nat() }), check), {
    seed: 1,
    numRuns: 100,
  });
});

test('a script that fails leaves its host in the default rack, and a bad rack keeps it out', async () => {
  const script = `#!/bin/bash
case $1 in
  *.2) echo oops >&2; exit 3 ;;
  *.3) echo /a /b ;;
  *.4) echo /row1/rack1 ;;
esac
`;
  const played = await play({
    cluster: {
      extends: 'clusters/ha-hdfs/cluster.yaml',
      conf: {
        '/root/racks.sh': script,
        'core-site.xml': { 'net.topology.script.file.name': '/root/racks.sh' },
      },
    },
    start: 'formatted',
    timeline: [
      { host: 'm1', run: 'zkServer.sh start && hdfs --daemon start journalnode' },
      { host: 'm2', run: 'zkServer.sh start && hdfs --daemon start journalnode' },
      { host: 'm1', run: 'hdfs --daemon start namenode' },
      ...['m1', 'm2', 'm3'].map((host) => ({ host, run: 'hdfs --daemon start datanode' })),
      {
        host: 'm1',
        run: 'cat hadoop-3.3.6/logs/*namenode*.log',
        expect: {
          stdout: {
            contains: [
              'WARN net.ScriptBasedMapping: Exception running /root/racks.sh 192.168.0.2 \nExitCodeException: exitCode=3: oops\n',
              'ERROR blockmanagement.DatanodeManager: Unresolved topology mapping. Using /default-rack for host m1\n',
              'ERROR net.ScriptBasedMapping: Script /root/racks.sh returned 2 values when 1 were expected.\n',
              "ERROR net.NetworkTopology: Error: can't add leaf node /row1/rack1/192.168.0.4:9866 at depth 3 to topology:Number of racks: 1\nExpected number of leaves:2\n",
            ],
          },
        },
        within: '20s',
      },
    ],
  });
  played.expectPassed();
});
