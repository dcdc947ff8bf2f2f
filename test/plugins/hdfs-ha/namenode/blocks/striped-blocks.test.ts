/** Block groups of erasure-coded files, as a NameNode keeps them. */

import { expect, test } from 'vitest';
import type { System } from '../../../../../core/simulator/host/system.ts';
import { Client, Datanode, inNameNode, Node, refusal } from '../../namesystem-stage.ts';

const CELL_BYTES = 1024 ** 2;
const POLICY = 'RS-3-2-1024k';
const client = new Client('DFSClient_NONMAPREDUCE_1_1');

async function withPolicy(sys: System): Promise<Node> {
  const active = new Node(sys, 'active');
  active.start();
  await client.call(active, 'enableErasureCodingPolicy', { policy: POLICY });
  await client.call(active, 'mkdirs', { src: '/ec', permission: 0o755, createParent: true });
  await client.call(active, 'setErasureCodingPolicy', { src: '/ec', policy: POLICY });
  return active;
}

async function beat(sys: System, node: Node, living: readonly Datanode[], ms: number) {
  for (let left = ms; left > 0; left -= 3_000) {
    for (const datanode of living) await datanode.heartbeat(node);
    await sys.sleep(3_000);
  }
}

test('lost internal blocks are restored on any storage as soon as enough others are there', () =>
  inNameNode(async (sys) => {
    const active = await withPolicy(sys);
    const disks = [1, 2, 3, 4, 5].map((number) => new Datanode(number));
    const archives = [6, 7].map((number) => new Datanode(number, 'ARCHIVE'));
    for (const datanode of [...disks, ...archives]) await datanode.join(active);
    const src = '/ec/f';
    const { fileId } = await client.create(active, src);
    const request = { src, clientName: client.name, previous: null, excluded: [], fileId };
    const { block: group, locations, striped } = await client.call(active, 'addBlock', request);
    const units = disks.map((datanode) => {
      const at = locations.findIndex(({ uuid }) => uuid === datanode.registration.uuid);
      return { id: group.id + striped!.units[at]!, stamp: group.stamp, bytes: CELL_BYTES };
    });
    for (const [at, unit] of units.entries()) await disks[at]!.received(active, unit);
    await client.complete(active, src, fileId, { ...group, bytes: 3 * CELL_BYTES });

    const living = [...disks.slice(0, 2), ...archives];
    const tasks = () =>
      living
        .flatMap(({ commands }) => commands)
        .flatMap((command) => (command.action === 'reconstruct' ? command.tasks : []));
    await beat(sys, active, living, 960_000);
    expect((await client.call(active, 'getStats', {})).groups?.missing).toBe(1);
    expect(tasks()).toEqual([]);

    await disks[2]!.join(active, [units[2]!]);
    await beat(sys, active, [disks[2]!, ...living], 12_000);
    const restored = new Set(tasks().map(({ block }) => block.id));
    expect(restored).toEqual(new Set(units.slice(3).map(({ id }) => id)));
    for (const { group: sources, storageType } of tasks()) {
      expect(storageType).toBe('ARCHIVE');
      expect(sources.locations).toHaveLength(3);
    }
  }));

test('a retry of a call that has changed a coding policy does nothing', () =>
  inNameNode(async (sys) => {
    const active = await withPolicy(sys);
    const unset = (callId: number) =>
      client.call(active, 'unsetErasureCodingPolicy', { src: '/ec' }, callId);
    await unset(1_001);
    await unset(1_001);
    expect(await refusal(unset(1_002))).toContain('NoECPolicySetException');
  }));
