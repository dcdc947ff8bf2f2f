/** `hdfs dfsadmin -rollingUpgrade`: prepares, queries and finalizes a rolling upgrade. */

import { illegalArgument, javaDate } from '../../../../core/stdlib/java/index.ts';
import {
  ROLLING_UPGRADE_ACTIONS,
  type RollingUpgradeInfo,
} from '../../protocols/client-protocol.ts';
import type { AdminCommand } from './admin.ts';

const NONE =
  'There is no rolling upgrade in progress or rolling upgrade has already been finalized.';
const PREPARING = `Preparing for upgrade. Data is being saved for rollback.
Run "dfsadmin -rollingUpgrade query" to check the status
for proceeding with rolling upgrade`;

export const rollingUpgrade: AdminCommand = {
  arity: [0, 1],
  async run({ sys, client }, [word = '']) {
    const action = ROLLING_UPGRADE_ACTIONS.find((name) => name === (word.toUpperCase() || 'QUERY'));
    if (!action) throw illegalArgument(`Failed to convert "${word}" to RollingUpgradeAction`);
    sys.print(`${action} rolling upgrade ...`);
    const info = await client.namenode.rollingUpgrade({ action });
    sys.print(info ? describe(info) : NONE);
  },
};

function describe({ poolId, hasRollbackImage, startMs, finalizeMs }: RollingUpgradeInfo): string {
  const time = (ms: number) => `${javaDate(ms)} (=${ms})`;
  const running = hasRollbackImage ? 'Proceed with rolling upgrade:' : PREPARING;
  return [
    finalizeMs === 0 ? running : 'Rolling upgrade is finalized.',
    `  Block Pool ID: ${poolId}`,
    `     Start Time: ${time(startMs)}`,
    `  Finalize Time: ${finalizeMs === 0 ? '<NOT FINALIZED>' : time(finalizeMs)}`,
  ].join('\n');
}
