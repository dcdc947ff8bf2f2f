/** `hdfs debug verifyEC`: checks that the parity of an erasure-coded file matches its data. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { exceptionOf } from '../../../hadoop-common/api.ts';
import type { DFSClient } from '../../client/dfs-client.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { readBlockRange } from '../../client/streams/block-reader-remote.ts';
import { restoreUnits } from '../../erasure/codec.ts';
import { ecPolicyById, unitLength, usedUnits } from '../../erasure/policies.ts';
import { blockIdText } from '../../protocols/block-names.ts';
import type { LocatedBlock } from '../../protocols/blocks.ts';
import { takeOption } from '../hdfs-tool.ts';
import type { DebugCommand } from './debug-command.ts';

export const verifyEC: DebugCommand = {
  usage: 'verifyEC -file <file>',
  help: '  Compares the parity blocks of a file with its data.',
  async run(sys, args, conf) {
    const src = takeOption('-file', args);
    if (src === undefined) return sys.fail(1, 'Missing -file option');

    const { client } = DistributedFileSystem.of(sys, conf);
    const status = await client.namenode.getFileInfo({ src });
    if (!status) return sys.fail(1, `File ${src} does not exist.`);
    if (status.isDirectory) return sys.fail(1, `File ${src} is not a regular file.`);
    if (!status.ecPolicy) return sys.fail(1, `File ${src} is not erasure coded.`);

    const located = await client.locateBlocks(src);
    if (located?.underConstruction) return sys.fail(1, `File ${src} is not closed.`);

    for (const group of located?.blocks ?? []) {
      sys.print(`Checking EC block group: blk_${blockIdText(group.block.id)}`);
      const error = await exceptionOf(() => verify(client, src, group));
      if (error) return sys.fail(1, `Status: ERROR, message: ${error.message}`);
      sys.print('Status: OK');
    }

    sys.print('\nAll EC block group status: OK');
    return 0;
  },
};

/** Recomputes the parity of a block group and compares it with the stored one. @throws JavaException */
async function verify(
  client: DFSClient,
  src: string,
  { block: group, locations, striped }: LocatedBlock,
): Promise<void> {
  const policy = ecPolicyById(striped!.policy)!;
  const used = usedUnits(policy, group.bytes);
  if (locations.length < used.length) {
    throw ioError('Block group is under-erasure-coded.');
  }

  const units = new Map<number, Uint8Array>();
  for (let unit = 0; unit < policy.dataUnits; unit += 1) units.set(unit, new Uint8Array(0));

  for (const unit of used) {
    const node = locations[striped!.units.indexOf(unit)]!;
    const block = { ...group, id: group.id + unit };
    const length = unitLength(policy, group.bytes, unit);
    units.set(unit, await readBlockRange(client, node, { src, block, offset: 0, length }));
  }

  const parity = used.filter((unit) => unit >= policy.dataUnits);
  const data = new Map([...units].filter(([unit]) => unit < policy.dataUnits));
  for (const [at, computed] of restoreUnits(policy, data, parity).entries()) {
    const stored = units.get(parity[at]!)!;
    if (!computed.every((byte, index) => byte === stored[index])) {
      throw ioError('EC compute result not match.');
    }
  }
}
