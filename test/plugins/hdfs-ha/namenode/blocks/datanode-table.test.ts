/** A table of DataNodes that is kept up to date row by row always equals one that is computed anew. */

import { expect, test } from 'vitest';
import type { DatanodeDescriptor } from '../../../../../plugins/hdfs-ha/namenode/blocks/block-info.ts';
import { DatanodeTable } from '../../../../../plugins/hdfs-ha/namenode/blocks/datanode-table.ts';
import { Datanode, inNameNode, Node } from '../../namesystem-stage.ts';

test('through heartbeats, silence, moves, decommissioning and a new expiry', () =>
  inNameNode(async (sys) => {
    const node = new Node(sys, 'active', { staleIntervalMs: 9_000, heartbeatRecheckMs: 5_000 });
    node.start();
    const { datanodes } = node.ns.blocks;
    const rowOf = (one: DatanodeDescriptor) => {
      const liveness = datanodes.isDead(one) ? 'dead' : datanodes.stale(one) ? 'stale' : 'live';
      return `${liveness} ${one.alive} ${one.name} ${one.adminState} ${one.storages.size}`;
    };
    const nodes = () => datanodes.report('ALL');
    const table = new DatanodeTable(datanodes, {
      nodes,
      rowOf,
      nowMs: () => sys.clock.monotonic(),
    });
    const workers = [1, 2, 3, 4].map((number) => new Datanode(number));
    const random = sys.random('changes');
    const changes: ((worker: Datanode, known: DatanodeDescriptor) => unknown)[] = [
      (worker) => worker.heartbeat(node),
      (worker) => worker.join(node),
      () => sys.sleep(random.pick([1_000, 3_000, 9_000, 20_000])),
      (_, known) => node.ns.blocks.removeUnreportedStorages(known, []),
      (_, known) => node.ns.blocks.retire(known),
      (_, known) => Object.assign(known, { adminState: random.pick(['Normal', 'Decommissioned']) }),
      () => Object.assign(node.ns.settings, { heartbeatIntervalMs: random.pick([100, 3_000]) }),
      (worker) => {
        const registration = { ...worker.registration, xferPort: random.pick([9866, 9966]) };
        return Object.assign(worker, { registration }).join(node);
      },
    ];
    const seen = new Set<string>();
    for (let round = 0; round < 600; round++) {
      const worker = random.pick(workers);
      const known = datanodes.get(worker.registration.uuid);
      await (known ? random.pick(changes)(worker, known) : worker.join(node));
      const { rows } = table;
      expect(rows).toEqual(nodes().map(rowOf));
      expect(table.rows).toBe(rows);
      for (const row of rows) seen.add(row.split(' ')[0]!);
    }
    expect([...seen].sort()).toEqual(['dead', 'live', 'stale']);
  }));
