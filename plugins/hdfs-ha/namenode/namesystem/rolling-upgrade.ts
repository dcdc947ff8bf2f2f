/** `dfsadmin -rollingUpgrade`: its start and its end are edits, and between them the NameNodes keep an image for a rollback. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import type { RollingUpgradeInfo } from '../../protocols/client-protocol.ts';
import type { ClientMethods, Namesystem } from './namesystem.ts';
import { checkSuperuser } from './permission-checker.ts';

export function createRollingUpgradeHandlers(ns: Namesystem) {
  return {
    async rollingUpgrade({ action }, call) {
      ns.log.info('namenode.NameNode', `rollingUpgrade ${action}`);
      checkSuperuser(ns, call);
      ns.checkOperation(action === 'QUERY' ? 'READ' : 'WRITE');
      if (action === 'FINALIZE') return finalize(ns);
      if (action === 'PREPARE' && !ns.upgrade.isRunning) await prepare(ns);
      return rollingUpgradeInfo(ns);
    },
  } satisfies ClientMethods;
}

/** Null unless an upgrade is running. */
export function rollingUpgradeInfo(ns: Namesystem): RollingUpgradeInfo | null {
  if (!ns.upgrade.isRunning) return null;
  const { upgrade, poolId, context } = ns;
  const hasRollbackImage = context.rollbackImage.exists();
  return { poolId, hasRollbackImage, startMs: upgrade.startMs, finalizeMs: 0 };
}

/** With HA, a standby saves the image when it reads the edit. A single NameNode saves its own, and leaves safe mode. */
async function prepare(ns: Namesystem): Promise<void> {
  const { context, upgrade, wall: startMs } = ns;
  if (!context.haEnabled) {
    if (!ns.inSafeMode)
      throw ioError('Safe mode should be turned ON in order to create namespace image.');
    await context.rollbackImage.save();
    ns.log.info(
      'namenode.FSNamesystem',
      'Successfully saved namespace for preparing rolling upgrade.',
    );
    await ns.locked(() => ns.safeMode.leave({ force: false }));
  }

  await ns.mutate('rollingUpgrade', 'Failed to start rolling upgrade', () => {
    if (upgrade.isRunning) return;
    upgrade.start(startMs);
    ns.logEdit({ op: 'OP_ROLLING_UPGRADE_START', timeMs: startMs });
  });
  if (context.haEnabled) await context.rollEditLog();
}

async function finalize(ns: Namesystem): Promise<RollingUpgradeInfo | null> {
  const { context, upgrade, wall: finalizeMs } = ns;
  const info = rollingUpgradeInfo(ns);
  if (!info) return null;
  await ns.mutate('rollingUpgrade', 'Failed to finalize rolling upgrade', () => {
    upgrade.finalize();
    ns.logEdit({ op: 'OP_ROLLING_UPGRADE_FINALIZE', timeMs: finalizeMs });
  });
  if (context.haEnabled) await context.rollEditLog();
  await context.rollbackImage.release();
  return { ...info, finalizeMs };
}
